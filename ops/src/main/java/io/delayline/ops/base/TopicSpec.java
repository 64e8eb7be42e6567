package io.delayline.ops.base;

import io.delayline.model.PrintableText;
import io.delayline.model.TargetRules;
import io.delayline.model.WholeNumberParser;

/** A target topic to create, written {@code NAME[:PARTITIONS]} on the command line. */
public record TopicSpec(String name, int partitions) {
  public static final int DEFAULT_PARTITIONS = 4;

  /** Catches a port number in place of a count, which would overload a local broker. */
  private static final int MAX_PARTITIONS = 1_000;

  /** Throws {@link IllegalArgumentException} if the name or the partition count is invalid. */
  public static TopicSpec parse(String text) {
    if (text.contains(",")) {
      throw new IllegalArgumentException(
          PrintableText.quoted(text) + " has a comma. Name each topic separately, without commas.");
    }
    String[] parts = text.split(":", 2);
    if (!TargetRules.isLegalName(parts[0]) || parts[0].startsWith("__")) {
      throw new IllegalArgumentException(
          "%s is not a topic name. Use 1 to 249 letters, digits, '.', '_' or '-', and do not begin with '__'."
              .formatted(PrintableText.quoted(parts[0])));
    }
    long partitions =
        parts.length == 1 ? DEFAULT_PARTITIONS : WholeNumberParser.parse(parts[1]).orElse(0);
    if (partitions < 1 || partitions > MAX_PARTITIONS) {
      throw new IllegalArgumentException(
          "%s has an invalid partition count. Write NAME or NAME:PARTITIONS, with 1 to %d partitions."
              .formatted(PrintableText.quoted(text), MAX_PARTITIONS));
    }
    return new TopicSpec(parts[0], (int) partitions);
  }
}
