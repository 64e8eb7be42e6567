package io.delayline.adapter.kafka.producer;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.ClusterPin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.OptionalInt;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Looks up topics with an admin client, which unlike a producer reports a missing topic at once.
 * Loads the producer's metadata only for topics that are not known to be missing.
 */
public final class KafkaTopicMetadata implements TopicMetadataLookup, AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  /**
   * A new client needs four round trips to learn the cluster id. A timeout makes it reconnect, so
   * with a shorter one a slow cluster would always seem unavailable.
   */
  private static final int PROBE_TIMEOUT_MS = 12_000;

  /** Leaves time to connect to another broker before the cluster counts as unavailable. */
  private static final Duration SECOND_PROBE_AFTER = Duration.ofSeconds(1);

  /** Brokers apply a topic change shortly after the controller has acknowledged it. */
  private static final Duration PROPAGATION_DELAY = Duration.ofMillis(200);

  private final ClusterAdmin admin;
  private final RecoveringProducer producers;
  private final ClusterPin cluster;

  KafkaTopicMetadata(ClusterAdmin admin, RecoveringProducer producers, ClusterPin cluster) {
    this.admin = admin;
    this.producers = producers;
    this.cluster = cluster;
  }

  /** Opens an admin client. Lookups load metadata into the sender's producer. */
  public static KafkaTopicMetadata open(KafkaSettings settings, RecordSender sender) {
    return new KafkaTopicMetadata(
        new KafkaClientFactory(settings).admin(REQUEST_TIMEOUT),
        sender.producers(),
        settings.cluster());
  }

  /** The admin client, which start-up shares so that it opens no further connections. */
  public ClusterAdmin admin() {
    return admin;
  }

  @Override
  public int partitions(String topic) {
    try {
      OptionalInt count = partitionCountFromAdmin(topic);
      int prepared = loadProducerMetadata(topic);
      return count.orElse(prepared);
    } catch (UnknownTopicOrPartitionException | InvalidTopicException e) {
      return MISSING;
    } catch (TopicAuthorizationException e) {
      return UNAUTHORIZED;
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Describing Kafka topic " + topic, e);
    }
  }

  @Override
  public int confirmPartitions(String topic) {
    try {
      Sleeper.real().sleep(PROPAGATION_DELAY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServiceUnavailableException("Describing topic " + topic + " was interrupted", e);
    }
    int partitions = partitions(topic);
    if (cluster.hasChanged()) { // A topic that is missing there must not cause dead letters.
      throw new ServiceUnavailableException("Another Kafka cluster has answered");
    }
    return partitions;
  }

  @Override
  public boolean isReachable() {
    try {
      admin.ping(SECOND_PROBE_AFTER, PROBE_TIMEOUT_MS);
      return true;
    } catch (KafkaException e) {
      return false;
    }
  }

  @Override
  public void close() {
    admin.close();
  }

  /** Empty if the admin client is not authorized: the producer may have other credentials. */
  private OptionalInt partitionCountFromAdmin(String topic) {
    try {
      return OptionalInt.of(admin.partitionCount(topic));
    } catch (TopicAuthorizationException e) {
      return OptionalInt.empty();
    }
  }

  private int loadProducerMetadata(String topic) {
    ProducerWithMetadata handle = producers.get();
    try {
      return handle.producer().partitionsFor(topic).size();
    } catch (IllegalStateException e) {
      producers.onError(handle, e);
      throw new KafkaException("the producer is being replaced", e);
    } catch (KafkaException e) {
      producers.onError(handle, e);
      throw e;
    }
  }
}
