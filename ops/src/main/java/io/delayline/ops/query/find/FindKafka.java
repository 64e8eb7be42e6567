package io.delayline.ops.query.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;

/**
 * What a search reads from Kafka and from the replicas. A failed call throws {@link
 * ConfigurationException}, {@link ServiceUnavailableException} or a {@link KafkaException}.
 */
public interface FindKafka {
  /**
   * Returns whether the brokers say that there is no such topic. It is false if the caller may not
   * describe the topic. Unlike the other methods, this fails within seconds if Kafka is
   * unreachable.
   */
  boolean isMissing(String topic);

  /** See {@link TopicScanner#scan}. */
  boolean scan(
      Collection<String> topics,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<SourceRecord> visitor);

  /** Returns empty if the topic has no record at this position. */
  Optional<SourceRecord> read(RecordOrigin position);

  boolean hasPartition(RecordOrigin position);

  DeadLetterListing deadLetters(Duration timeLimit, Predicate<DeadLetterMetadata> filter);

  /** Visits the messages that were written in a purge's range. Returns whether it has seen all. */
  boolean scanRange(PurgeRule purge, Duration timeLimit, Consumer<DelayedMessage> visitor);

  /** Queries the replicas' delivery timers. */
  ReplicaQueryResult queryReplicas(String target, MessageId id);

  /** Returns whether a replica reports that the target's messages wait for unread cancels. */
  boolean replicasWaitForCancels(String target);
}
