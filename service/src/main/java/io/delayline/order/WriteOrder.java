package io.delayline.order;

import java.time.Duration;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Tells which of two records was written later. Within one partition of one {@link DelayTopicLog},
 * offsets decide, whatever the producers' clocks say. Elsewhere, timestamps decide.
 */
public record WriteOrder(List<DelayTopicLog> logs) {

  /** The order while no log is known. */
  public static final WriteOrder BY_TIMESTAMP = new WriteOrder(List.of());

  /**
   * The batches of one producer can reach their partitions this far apart, in either order. In
   * bursts to a slow broker, they were up to 0.8 s apart.
   */
  public static final Duration UNKNOWN_WITHIN = Duration.ofSeconds(2);

  /** Returns whether nothing shows which of two records the application sent first. */
  public static boolean isUnknown(RecordPosition one, RecordPosition other) {
    return !one.sharesPartition(other)
        && Duration.between(one.timestamp(), other.timestamp()).abs().compareTo(UNKNOWN_WITHIN)
            <= 0;
  }

  /** Returns whether the record is known to come from the current log of its topic. */
  public boolean includes(RecordPosition record) {
    for (DelayTopicLog log : logs) {
      if (log.topic().equals(record.origin().topic())) {
        return !record.timestamp().isBefore(log.since());
      }
    }
    return false;
  }

  /**
   * Returns whether one record is known to be written after the other. This is not transitive, so
   * sort with a {@link TotalWriteOrder}.
   */
  public boolean isAfter(RecordPosition one, RecordPosition other) {
    long distance = one.origin().offset() - other.origin().offset();
    return (distance != 0 && one.sharesPartition(other) && includes(one) && includes(other))
        ? distance > 0
        : one.isStampedAfter(other);
  }

  /** Returns the value of the later record, or the first value if the records have no order. */
  public <T> BinaryOperator<T> laterBy(Function<T, RecordPosition> position) {
    return (first, next) -> isAfter(position.apply(next), position.apply(first)) ? next : first;
  }

  /**
   * Returns whether a cancel applies to a message. A mirror or a producer can write a cancel again,
   * and that repeat applies to no more messages than its original.
   *
   * @param cancels all cancels that name the message
   */
  public boolean covers(
      RecordPosition cancel, RecordPosition message, List<RecordPosition> cancels) {
    if (isAfter(message, cancel)) {
      return false;
    }
    return !message.isStampedAfter(cancel)
        || cancels.stream()
            .noneMatch(original ->
                original.timestamp().equals(cancel.timestamp())
                    && original.sharesPartition(cancel)
                    && isAfter(message, original));
  }

  /**
   * Returns whether a limit at the millisecond of one record leaves out the other record, whatever
   * their offsets are. This does not tell which of them was written later.
   */
  public static boolean limitExcludes(RecordPosition limit, RecordPosition record) {
    return limit.timestamp().isBefore(record.timestamp());
  }

  /**
   * Returns whether a message has the same timestamp as a record, as a mirror's copy does, or
   * precedes it by both its timestamp and this order.
   */
  public boolean isUpToMillisecondOf(RecordPosition record, RecordPosition message) {
    return message.timestamp().equals(record.timestamp())
        || (!message.isStampedAfter(record) && !isAfter(message, record));
  }
}
