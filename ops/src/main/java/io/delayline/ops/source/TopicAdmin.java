package io.delayline.ops.source;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.TopicSpec;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Describes and creates topics. A failed request throws {@link ServiceUnavailableException}. */
public final class TopicAdmin implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final KafkaSettings kafka;
  private final ClusterAdmin admin;

  public TopicAdmin(KafkaSettings kafka) {
    this.kafka = kafka;
    this.admin = new KafkaClientFactory(kafka).admin(TIMEOUT);
  }

  /** Returns empty if the topic does not exist. */
  public OptionalInt partitionCount(String topic) {
    try {
      return OptionalInt.of(admin.partitionCount(topic));
    } catch (UnknownTopicOrPartitionException | InvalidTopicException _) {
      return OptionalInt.empty();
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(kafka, "Describing topic " + topic, e);
    }
  }

  /** Returns an existing topic's configs; none without the DescribeConfigs permission. */
  public Map<String, String> configs(String topic) {
    try {
      return admin.topicConfigs(topic);
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(kafka, "Describing topic " + topic, e);
    }
  }

  /**
   * Creates a topic with the cluster's replication factor, and waits until it is visible.
   *
   * @return false if the topic already exists; it is not changed
   */
  public boolean create(TopicSpec spec, Map<String, String> configs) {
    if (partitionCount(spec.name()).isPresent()) {
      return false; // without needing the permission to create it
    }
    try {
      admin.createTopic(
          new NewTopic(spec.name(), Optional.of(spec.partitions()), Optional.empty())
              .configs(configs));
    } catch (TopicExistsException _) {
      return false;
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(kafka, "Creating topic " + spec.name(), e);
    }
    Deadline deadline = Deadline.after(TIMEOUT);
    while (partitionCount(spec.name()).isEmpty()) {
      if (deadline.hasPassed()) {
        throw new ServiceUnavailableException(
            "Kafka created topic %s, but its brokers do not list it yet. Check the brokers and run the command again."
                .formatted(spec.name()));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }

  /** Returns how far a consumer group has committed each partition. */
  public Map<TopicPartition, PartitionOffsets> committed(String group) {
    return ConsumerGroupLag.committed(kafka, admin, group);
  }

  @Override
  public void close() {
    admin.close();
  }
}
