package io.delayline.ops.fact.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.TimeArguments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/** What an operator selects: a target, and record timestamps between two inclusive times. */
public record PurgeRange(String topic, Instant writtenFrom, Instant writtenTo) {
  private static final int ID_LENGTH = 8;

  /**
   * Parses the times, in which a duration counts back from now.
   *
   * @throws IllegalArgumentException if the topic or a time is invalid, or the range is reversed or
   *     ends in the future
   */
  public static PurgeRange parse(String topic, String from, String to, Instant now) {
    if (!topic.matches("[a-zA-Z0-9._-]{1,249}")) {
      throw new IllegalArgumentException(
          PrintableText.quoted(topic)
              + " is not a topic name. Name one target, without wildcards.");
    }
    var range = new PurgeRange(topic, time(from, now), time(to, now));
    if (range.writtenTo.isAfter(now)) {
      throw new IllegalArgumentException(
          "The range ends at %s, which is in the future, so it would drop messages that are not written yet. Stop the faulty producer, and end the range at 'now' or earlier."
              .formatted(range.writtenTo));
    }
    if (range.writtenFrom.isAfter(range.writtenTo)) {
      throw new IllegalArgumentException(
          "The range starts at %s, after its end at %s. Swap the times; a duration such as 2h means two hours ago."
              .formatted(range.writtenFrom, range.writtenTo));
    }
    if (range.writtenFrom.isBefore(Instant.EPOCH)) {
      throw new IllegalArgumentException(
          "The range starts at %s, but no record timestamp is before 1970. Use a later start."
              .formatted(range.writtenFrom));
    }
    return range;
  }

  private static Instant time(String text, Instant now) {
    return (text.equalsIgnoreCase("now") ? now : TimeArguments.past(text, now))
        .truncatedTo(ChronoUnit.MILLIS);
  }

  public static PurgeRange of(PurgeRule rule) {
    return new PurgeRange(rule.target(), rule.writtenFrom(), rule.writtenTo());
  }

  /** Follows from the range, so that repeating a purge adds no second rule. */
  public String id() {
    String text = topic + " " + writtenFrom.toEpochMilli() + " " + writtenTo.toEpochMilli();
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, ID_LENGTH);
  }

  public boolean contains(Instant written) {
    return !written.isBefore(writtenFrom) && !written.isAfter(writtenTo);
  }

  public boolean overlaps(PurgeRange other) {
    return topic.equals(other.topic)
        && (contains(other.writtenFrom) || other.contains(writtenFrom));
  }
}
