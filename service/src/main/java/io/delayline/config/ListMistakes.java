package io.delayline.config;

import io.delayline.model.DurationFormat;
import io.delayline.model.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes a trailing comma in a setting, a regular expression in place of a glob, and a duration
 * that could be two.
 */
final class ListMistakes {
  private static final List<ConfigKey<?>> WITH_GLOBS =
      List.of(
          ConfigKeys.TARGETS_ALLOWED,
          ConfigKeys.TOPIC_TARGETS,
          ConfigKeys.PARTITIONERS,
          ConfigKeys.ID_INDEX);
  private static final Pattern REGEX_SYNTAX = Pattern.compile("[\\^$+|(\\[\\\\]");

  /** A valid glob, but topic names rarely have a dot at the start or after another separator. */
  private static final Pattern REGEX_WILDCARD = Pattern.compile("(?<![a-zA-Z0-9*?])\\.\\*");

  private static final Pattern NEXT_AMOUNT = Pattern.compile("(?<=\\p{L})\\s++(?=\\d)");

  private static final String GLOB_ADVICE =
      "The setting takes globs, not regular expressions: a dot matches only a dot. Write * for .*,"
          + " and separate alternatives with commas.";

  private ListMistakes() {}

  /**
   * Returns sentences to append to the error for an invalid value; empty if the cause is unknown.
   */
  static String explain(ConfigKey<?> key, String text) {
    if (key.type().parser().apply(text.replaceAll(",\\s*+(?=;|$)", "")).isPresent()) {
      return " The list ends with a comma. Remove it.";
    }
    Optional<String> ambiguous = ambiguousDuration(text);
    if (ambiguous.isPresent()) {
      return " %s could be one duration or several. Write it without blanks, or with commas."
          .formatted(PrintableText.quoted(ambiguous.get()));
    }
    return WITH_GLOBS.contains(key) && REGEX_SYNTAX.matcher(text).find() ? " " + GLOB_ADVICE : "";
  }

  /** Returns an item between commas such as {@code 1h 30m}, whose blank could separate items. */
  static Optional<String> ambiguousDuration(String list) {
    return Stream.of(list.split("[,;]", -1))
        .map(String::strip)
        .filter(item -> NEXT_AMOUNT.matcher(item).find() && DurationFormat.parse(item).isPresent())
        .findFirst();
  }

  /** Puts commas where releases up to 0.8.0 took a blank for one. */
  static String withCommas(String list) {
    return ambiguousDuration(list).isPresent() ? NEXT_AMOUNT.matcher(list).replaceAll(",") : list;
  }

  static List<String> warnings(Map<String, String> settings) {
    return WITH_GLOBS.stream()
        .map(ConfigKey::variable)
        .filter(name -> REGEX_WILDCARD.matcher(settings.getOrDefault(name, "")).find())
        .map(name ->
            "%s is %s. %s"
                .formatted(
                    name, PrintableText.quoted(settings.getOrDefault(name, "")), GLOB_ADVICE))
        .toList();
  }
}
