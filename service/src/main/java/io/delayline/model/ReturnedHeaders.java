package io.delayline.model;

import io.delayline.text.QuotedText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The headers of an earlier delivery that a consumer sent back with its retry. Its framework may
 * have renamed them or encoded their values again, in the ways that {@link HeaderNormalizer}
 * tolerates in control headers.
 */
public final class ReturnedHeaders {
  /**
   * Follows the topic in the trace of a first delivery. It has no due time, so that readers of
   * 0.4.0 and earlier do not mistake the delivery for a retry.
   */
  private static final String FIRST_DELIVERY = "/0";

  private static final Pattern HOP =
      Pattern.compile("[a-zA-Z0-9._-]{1,249}/[0-9]{1,10}@[0-9]{1,18}");

  private final Map<String, Header> byExactName = new HashMap<>();

  public ReturnedHeaders(List<Header> headers) {
    for (Header header : headers) {
      String name = HeaderNormalizer.exactName(header.name());
      if (HeaderNames.ON_DELIVERY.contains(name) || HeaderNames.ON_RETRY.contains(name)) {
        byExactName.merge(name, header, (old, last) -> outranks(old, last, name) ? old : last);
      }
    }
  }

  private static boolean outranks(Header old, Header last, String name) {
    return old.value() != null
        && (last.value() == null || (old.name().equals(name) && !last.name().equals(name)));
  }

  /**
   * Returns the trace header for a first delivery. The header names the topic, so that a copy of
   * the record in another topic can be recognized.
   */
  public static Header firstTrace(String topic) {
    return Header.of(HeaderNames.DELAYED_TRACE, topic + FIRST_DELIVERY);
  }

  /** Returns the text of {@code delayed-until}. */
  public Optional<String> until() {
    return get(HeaderNames.DELAYED_UNTIL).map(HeaderNormalizer::plainTime);
  }

  /** Returns the value of a header with free text, without any JSON encoding. */
  public Optional<String> text(String name) {
    return get(name)
        .filter(header -> header.value() != null)
        .map(header -> QuotedText.parseJson(header.text()).orElseGet(header::text));
  }

  /** Returns the well-formed retries of the trace, oldest first. */
  List<String> hops() {
    return Arrays.stream(trace().split(" ", -1)).filter(HOP.asMatchPredicate()).toList();
  }

  /**
   * Returns the number of retries so far; empty if neither the count nor the trace is readable.
   *
   * <p>The count restarts on a different topic: consumers forward headers downstream, where a
   * failure is a first failure. It goes on under another policy, or two could alternate forever.
   */
  public OptionalLong attempts(String topic) {
    List<String> hops = hops();
    Header count = byExactName.get(HeaderNames.DELAYED_ATTEMPT);
    if (count == null
        || (!hops.isEmpty() && !hops.getLast().startsWith(topic + "/"))
        // On a first delivery, a header with another spelling of this name is the user's own.
        || (isFirstDelivery() && !count.name().equals(HeaderNames.DELAYED_ATTEMPT))) {
      return OptionalLong.of(0);
    }
    OptionalLong number = WholeNumberParser.parse(QuotedText.unquote(count.text()));
    return number.isPresent() || hops.isEmpty()
        ? number
        : WholeNumberParser.parse(hops.getLast().split("[/@]", -1)[1]);
  }

  /** Returns the headers without the earlier delivery's headers that a framework has renamed. */
  public List<Header> withoutRenamed(List<Header> headers) {
    if (!isFirstDelivery() && hops().isEmpty() && get(HeaderNames.DELAYED_ATTEMPT).isEmpty()) {
      return headers;
    }
    return headers.stream()
        .filter(header -> {
          String name = HeaderNormalizer.exactName(header.name());
          return get(name).filter(read -> !read.name().equals(name)).isEmpty();
        })
        .toList();
  }

  private boolean isFirstDelivery() {
    return trace().endsWith(FIRST_DELIVERY);
  }

  private String trace() {
    return QuotedText.unquote(text(HeaderNames.DELAYED_TRACE).orElse(""));
  }

  private Optional<Header> get(String name) {
    return Optional.ofNullable(byExactName.get(name));
  }
}
