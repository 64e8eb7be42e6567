package io.delayline.ops.query.pending;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a listing reads from Kafka. The consumer group's offsets are those from before the listing
 * has read the table, so a record before them is in a row or in SQS.
 */
interface PendingKafka extends AutoCloseable {

  boolean hasReplicas();

  /** Returns the timestamp of the oldest unread record, if that is before the given time. */
  Optional<Instant> unreadSince(Instant before);

  /** Returns the time since which intake has committed no irregular record. */
  Instant regularSince();

  boolean isUnread(RecordOrigin origin);

  /** Returns the delay topics in which a transaction that stays open hides records. */
  List<String> topicsBehindTransactions();

  /**
   * Visits the unread records of the delay topics, and those since a time.
   *
   * @return false if the time limit has ended the reading
   */
  boolean readDelayTopics(Instant since, Duration limit, Consumer<SourceRecord> visitor);

  /** Returns the delay topics whose retention may have deleted records since this time. */
  List<String> topicsDeletedSince(Instant time);

  /** Returns whether a topic is known not to exist. Thread-safe. */
  boolean isMissing(String topic);

  /** Returns whether neither retention nor compaction has removed a later record. Thread-safe. */
  boolean keepsAllSince(String topic, Instant time);

  /** Visits the records of any topic since a time. Thread-safe. */
  void read(String topic, Instant since, Consumer<SourceRecord> visitor);

  @Override
  void close();
}
