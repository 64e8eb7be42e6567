package io.delayline.adapter.kafka.internals;

import java.util.Collection;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.internals.AbstractFetch;
import org.apache.kafka.clients.consumer.internals.ConsumerMetadata;
import org.apache.kafka.clients.consumer.internals.FetchCollector;
import org.apache.kafka.clients.consumer.internals.FetchConfig;
import org.apache.kafka.clients.consumer.internals.Fetcher;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Accesses a consumer with {@code group.protocol=classic} by reflection. A kafka-clients version
 * with other fields fails when the consumer is opened.
 */
public final class ClassicConsumerInternals implements ConsumerInternals {
  private final Fetcher<?, ?> fetcher;
  private final ConsumerMetadata metadata;
  private final SubscriptionState subscriptions;
  private final BoundedFetchCollector collector;
  private final KafkaClient network;
  private final Lock networkLock;
  private final FetchConfig fetchConfig;
  private final PrivateField fetchRack = new PrivateField(FetchConfig.class, "clientRackId");

  private ClassicConsumerInternals(Consumer<byte[], byte[]> consumer, int maxRecordBytes) {
    Object delegate = PrivateField.read(consumer, "delegate", Object.class);
    fetcher = PrivateField.read(delegate, "fetcher", Fetcher.class);
    metadata = PrivateField.read(delegate, "metadata", ConsumerMetadata.class);
    subscriptions = PrivateField.read(delegate, "subscriptions", SubscriptionState.class);
    Object client = PrivateField.read(delegate, "client", Object.class);
    network = PrivateField.read(client, "client", KafkaClient.class);
    networkLock = PrivateField.read(client, "lock", Lock.class);
    fetchConfig =
        new PrivateField(AbstractFetch.class, "fetchConfig").get(fetcher, FetchConfig.class);
    PrivateField field = new PrivateField(Fetcher.class, "fetchCollector");
    collector =
        new BoundedFetchCollector(
            field.get(fetcher, FetchCollector.class), new DecompressionLimits(maxRecordBytes));
    field.set(fetcher, collector);
  }

  /**
   * Makes a newly created consumer enforce {@link DecompressionLimits} and retry transient
   * authentication failures.
   */
  public static ConsumerInternals install(Consumer<byte[], byte[]> consumer, int maxRecordBytes) {
    AuthenticationRetrier.install(consumer);
    return new ClassicConsumerInternals(consumer, maxRecordBytes);
  }

  /** Returns what changes {@code fetch.max.bytes}. A larger batch is still returned. */
  public static IntConsumer fetchMaxBytesSetter(Consumer<byte[], byte[]> consumer) {
    Object delegate = PrivateField.read(consumer, "delegate", Object.class);
    Fetcher<?, ?> fetcher = PrivateField.read(delegate, "fetcher", Fetcher.class);
    FetchConfig config =
        new PrivateField(AbstractFetch.class, "fetchConfig").get(fetcher, FetchConfig.class);
    var maxBytes = new PrivateField(FetchConfig.class, "maxBytes");
    return bytes -> maxBytes.set(config, bytes);
  }

  @Override
  public Cluster cluster() {
    return metadata.fetch();
  }

  @Override
  public void requestMetadataUpdate() {
    metadata.requestUpdate(true);
  }

  @Override
  public OptionalLong position(TopicPartition partition) {
    var position = subscriptions.validPosition(partition);
    return position == null ? OptionalLong.empty() : OptionalLong.of(position.offset);
  }

  @Override
  public void discardFetched(Collection<TopicPartition> partitions) {
    Set<TopicPartition> retained = new HashSet<>(subscriptions.assignedPartitions());
    retained.removeAll(partitions);
    fetcher.clearBufferedDataForUnassignedPartitions(retained);
  }

  @Override
  public void onFailedFetch(BiConsumer<TopicPartition, KafkaException> handler) {
    collector.onFailedFetch(handler);
  }

  @Override
  public void fetchFromRack(String rack) {
    fetchRack.set(fetchConfig, rack);
  }

  @Override
  public void fetchFromLeaders() {
    fetchRack.set(fetchConfig, "");
    subscriptions.assignedPartitions().forEach(subscriptions::clearPreferredReadReplica);
  }

  @Override
  public boolean fetchesFromFollower(TopicPartition partition) {
    // With this time, the call leaves it to the consumer to expire the redirect.
    return subscriptions.preferredReadReplica(partition, 0).isPresent();
  }

  @Override
  public boolean connect(Node broker) {
    return askNetwork(client -> client.ready(broker, System.currentTimeMillis()));
  }

  @Override
  public boolean isDisconnected(Node broker) {
    return askNetwork(client -> client.connectionFailed(broker));
  }

  /** The consumer's heartbeat thread uses the same network client. */
  private boolean askNetwork(Predicate<KafkaClient> question) {
    networkLock.lock();
    try {
      return question.test(network);
    } finally {
      networkLock.unlock();
    }
  }
}
