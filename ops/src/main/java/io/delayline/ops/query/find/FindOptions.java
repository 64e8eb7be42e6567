package io.delayline.ops.query.find;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How much a search reads.
 *
 * @param content whether to reread an indexed message from its delay topic if it is not parked
 * @param payload whether to return keys, values and the values of user headers
 * @param since the start of the history; null for when the message was written. With it, the target
 *     and the dead letters are read to their end.
 * @param scanTime the time limit for reading each Kafka topic
 */
public record FindOptions(
    boolean content, boolean payload, boolean history, @Nullable Instant since, Duration scanTime) {
  /** Reads everything, within limits that suit a web page. */
  public static FindOptions interactive(boolean payload) {
    return new FindOptions(true, payload, true, null, Duration.ofSeconds(1));
  }
}
