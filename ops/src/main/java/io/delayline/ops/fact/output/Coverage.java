package io.delayline.ops.fact.output;

import java.time.Instant;

/** How much of a topic's outputs a reading has seen. */
public sealed interface Coverage {
  /** Whether the reading has seen every output that was written since this time. */
  default boolean hasAllSince(Instant time) {
    return this instanceof Retained(Instant since) && !since.isAfter(time);
  }

  /**
   * The topic was read, and its retention was not checked.
   *
   * @param reachedEnd false if the time limit or the visitor has ended the reading
   */
  record Scanned(boolean reachedEnd) implements Coverage {}

  /**
   * The topic was read to its end.
   *
   * @param since it may have deleted earlier outputs; {@link Instant#MAX} if it is compacted
   */
  record Retained(Instant since) implements Coverage {}

  /** The brokers say that there is no such topic. */
  record NoTopic() implements Coverage {}

  /** A call has failed, perhaps after some outputs were visited. */
  record Failed(String cause) implements Coverage {}
}
