package io.delayline.model;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Globs of topic names: {@code *} stands for any characters, {@code ?} for one. */
public final class TopicPatterns {
  /** Matches no topic. */
  public static final TopicPatterns NONE = new TopicPatterns(List.of());

  /** Matches every topic. */
  public static final TopicPatterns ALL = new TopicPatterns(List.of("*"));

  private final List<String> globs;
  private final List<Pattern> patterns;

  /** Compiles globs that consist of wildcards and the characters of topic names. */
  public TopicPatterns(List<String> globs) {
    this.globs = List.copyOf(globs);
    this.patterns =
        globs.stream()
            .filter(glob -> glob.contains("*") || glob.contains("?"))
            .map(glob -> glob.replace(".", "\\.").replace("*", ".*").replace('?', '.'))
            .map(Pattern::compile)
            .toList();
  }

  /** Shortens a name or a glob to a prefix of this length, which matches at least as much. */
  public static String cut(String glob, int length) {
    return glob.length() <= length ? glob : glob.substring(0, length) + "*";
  }

  public boolean matches(String topic) {
    return globs.contains("*")
        || globs.contains(topic)
        || patterns.stream().anyMatch(pattern -> pattern.matcher(topic).matches());
  }

  /**
   * For a topic that does not match, returns a sentence to append to the error if a glob would
   * match as a regular expression; otherwise an empty string.
   */
  public String regexHint(String topic) {
    return globs.stream()
        .filter(glob -> glob.contains(".*"))
        .filter(glob -> new TopicPatterns(List.of(glob.replace(".*", "*"))).matches(topic))
        .findFirst()
        .map(glob ->
            " %s is a glob, whose dot matches only a dot. To include this target, write %s."
                .formatted(glob, glob.replace(".*", "*")))
        .orElse("");
  }

  public List<String> globs() {
    return globs;
  }

  public boolean isEmpty() {
    return globs.isEmpty();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TopicPatterns that && globs.equals(that.globs);
  }

  @Override
  public int hashCode() {
    return globs.hashCode();
  }

  @Override
  public String toString() {
    return String.join(", ", globs);
  }
}
