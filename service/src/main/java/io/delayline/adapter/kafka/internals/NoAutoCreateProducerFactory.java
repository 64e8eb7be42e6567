package io.delayline.adapter.kafka.internals;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Creates producers whose metadata requests never auto-create topics.
 *
 * <p>Brokers auto-create requested topics by default, and a producer keeps requesting the topics it
 * has used. A topic deleted while in use would therefore reappear with default configs. Unlike the
 * consumer, the producer has no setting to prevent this.
 *
 * <p><b>Upgrade risk:</b> this class reflectively calls a non-public {@link KafkaProducer}
 * constructor, meant for tests, that accepts custom metadata. A kafka-clients version with another
 * signature compiles, but fails at start-up.
 */
public final class NoAutoCreateProducerFactory {
  private NoAutoCreateProducerFactory() {}

  /**
   * Opens a producer.
   *
   * @throws KafkaException if the settings are invalid
   */
  public static ProducerWithMetadata open(Map<String, Object> settings) {
    return open(settings, _ -> true);
  }

  /** Opens a producer that sees no topics, and so sends nothing, in a cluster with another id. */
  public static ProducerWithMetadata open(
      Map<String, Object> settings, Predicate<@Nullable String> acceptsCluster) {
    ProducerConfig config = new ProducerConfig(settings);
    ProducerMetadata metadata = new NoAutoCreateMetadata(config, acceptsCluster);
    ClientUtils.maybeBootstrapMetadataSynchronously(
        config, config.getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG), metadata);
    try {
      @SuppressWarnings("unchecked") // the serializers are locked to byte arrays
      Producer<byte[], byte[]> producer =
          (Producer<byte[], byte[]>)
              constructor()
                  .newInstance(
                      config, null, null, metadata, null, null, new ApiVersions(), Time.SYSTEM);
      AuthenticationRetrier.install(producer);
      return new ProducerWithMetadata(producer, metadata::fetch);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Calling the Kafka producer's internal constructor failed. Use the kafka-clients"
              + " version that Delayline was built with.",
          e);
    }
  }

  @SuppressWarnings("rawtypes")
  private static Constructor<KafkaProducer> constructor() throws NoSuchMethodException {
    Constructor<KafkaProducer> constructor =
        KafkaProducer.class.getDeclaredConstructor(
            ProducerConfig.class,
            Serializer.class,
            Serializer.class,
            ProducerMetadata.class,
            KafkaClient.class,
            ProducerInterceptors.class,
            ApiVersions.class,
            Time.class);
    constructor.setAccessible(true);
    return constructor;
  }

  private static final class NoAutoCreateMetadata extends ProducerMetadata {
    private final Predicate<@Nullable String> acceptsCluster;

    NoAutoCreateMetadata(ProducerConfig config, Predicate<@Nullable String> acceptsCluster) {
      super(
          config.getLong(ProducerConfig.RETRY_BACKOFF_MS_CONFIG),
          config.getLong(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG),
          config.getLong(ProducerConfig.METADATA_MAX_AGE_CONFIG),
          config.getLong(ProducerConfig.METADATA_MAX_IDLE_CONFIG),
          new LogContext(),
          new ClusterResourceListeners());
      this.acceptsCluster = acceptsCluster;
    }

    @Override
    public synchronized void update(
        int requestVersion, MetadataResponse response, boolean isPartialUpdate, long nowMs) {
      if (acceptsCluster.test(response.clusterId())) {
        super.update(requestVersion, response, isPartialUpdate, nowMs);
      } else {
        var brokers = new MetadataResponseData().setBrokers(response.data().duplicate().brokers());
        var withoutTopics = new MetadataResponse(brokers, ApiKeys.METADATA.latestVersion());
        super.update(requestVersion, withoutTopics, false, nowMs);
      }
    }

    @Override
    public synchronized MetadataRequest.Builder newMetadataRequestBuilder() {
      return withoutAutoCreate(super.newMetadataRequestBuilder());
    }

    @Override
    public synchronized MetadataRequest.Builder newMetadataRequestBuilderForNewTopics() {
      return withoutAutoCreate(super.newMetadataRequestBuilderForNewTopics());
    }

    private static MetadataRequest.Builder withoutAutoCreate(MetadataRequest.Builder request) {
      return new MetadataRequest.Builder(request.topics(), false);
    }
  }
}
