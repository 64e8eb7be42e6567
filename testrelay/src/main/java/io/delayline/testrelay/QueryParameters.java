package io.delayline.testrelay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses the query of a route. */
final class QueryParameters {
  /** People type the plus of {@code 09:00+01:00} without encoding it, which makes it a space. */
  private static final Pattern OFFSET = Pattern.compile("(:\\d\\d(?:\\.\\d+)?)\\+(?=\\d)");

  private QueryParameters() {}

  /** Throws {@link IllegalArgumentException} unless the query has each of these names once. */
  static Map<String, String> parse(String query, Set<String> names, String example) {
    Map<String, String> values = new HashMap<>();
    String[] pairs = OFFSET.matcher(query).replaceAll("$1%2B").split("&", -1);
    for (String pair : pairs) {
      String[] parts = pair.split("=", 2);
      values.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
    }
    if (!values.keySet().equals(names) || pairs.length != names.size()) {
      throw new IllegalArgumentException(
          "The route needs exactly the parameters of this example: POST " + example + ".");
    }
    return values;
  }
}
