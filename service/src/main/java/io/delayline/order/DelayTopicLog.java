package io.delayline.order;

import java.time.Instant;
import java.util.Optional;

/**
 * The log that replicas last read under the name of a delay topic. A recreated topic and a mirror
 * in another cluster are other logs, whose offsets say nothing about the records of this one.
 *
 * @param id {@code <cluster id>/<topic id>}, or {@link #UNKNOWN_ID}
 * @param since a record with an earlier timestamp may come from another log
 */
public record DelayTopicLog(String topic, String id, Instant since) {
  /**
   * Written by a recovery, and after a move to another cluster. It stands for the log that a
   * replica reads next.
   */
  public static final String UNKNOWN_ID = "unknown";

  /** Returns the id of the Kafka cluster; empty for {@link #UNKNOWN_ID}. */
  public Optional<String> cluster() {
    return Optional.of(id.indexOf('/')).filter(end -> end >= 0).map(end -> id.substring(0, end));
  }
}
