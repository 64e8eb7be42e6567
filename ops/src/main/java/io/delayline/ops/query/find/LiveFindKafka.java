package io.delayline.ops.query.find;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.fact.topic.WrittenRangeScan;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The Kafka cluster and the replicas of a deployment. */
record LiveFindKafka(DeploymentClient client) implements FindKafka {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public boolean isMissing(String topic) {
    try (ClusterAdmin admin = new KafkaClientFactory(client.kafka()).admin(TIMEOUT)) {
      admin.describeTopic(topic);
      return false;
    } catch (UnknownTopicOrPartitionException | InvalidTopicException _) {
      return true;
    } catch (AuthorizationException _) {
      return false;
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(client.kafka(), "Connecting to Kafka", e);
    }
  }

  @Override
  public boolean scan(
      Collection<String> topics,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<SourceRecord> visitor) {
    return TopicScanner.scan(client.kafka(), topics, since, limit, visitor);
  }

  @Override
  public Optional<SourceRecord> read(RecordOrigin position) {
    return client.readRecord(position);
  }

  @Override
  public boolean hasPartition(RecordOrigin position) {
    try (var consumer = OperatorClients.consumer(client.kafka())) {
      return new TopicScanner(consumer, position.topic()).hasPartition(position.partition());
    }
  }

  @Override
  public DeadLetterListing deadLetters(Duration timeLimit, Predicate<DeadLetterMetadata> filter) {
    return new DeadLetters(client.ports().cluster(), client::deadLetterTopics)
        .list(scan -> scan.within(timeLimit), filter);
  }

  @Override
  public boolean scanRange(PurgeRule purge, Duration timeLimit, Consumer<DelayedMessage> visitor) {
    var coverage =
        new WrittenRangeScan(
                client.ports().cluster(), client.ports().readSettings(), client.ports().wall())
            .run(PurgeRange.of(purge), timeLimit, visitor);
    return coverage.complete() && !coverage.mayBeDeleted();
  }

  @Override
  public ReplicaQueryResult queryReplicas(String target, MessageId id) {
    return ReplicaQueryResult.query(members(), target, id);
  }

  @Override
  public boolean replicasWaitForCancels(String target) {
    return CancelWaitQuery.anyWaits(members().addresses(), target);
  }

  private ConsumerGroupMembers members() {
    return ConsumerGroupMembers.of(
        client.kafka(), client.groupId(), client.config().service().httpPort(), TIMEOUT);
  }
}
