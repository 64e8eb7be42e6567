package io.delayline.adapter.kafka.internals;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.internals.CompletedFetch;
import org.apache.kafka.clients.consumer.internals.ConsumerMetadata;
import org.apache.kafka.clients.consumer.internals.Deserializers;
import org.apache.kafka.clients.consumer.internals.Fetch;
import org.apache.kafka.clients.consumer.internals.FetchBuffer;
import org.apache.kafka.clients.consumer.internals.FetchCollector;
import org.apache.kafka.clients.consumer.internals.FetchConfig;
import org.apache.kafka.clients.consumer.internals.FetchMetricsManager;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the consumer's record decoding with one that enforces {@link DecompressionLimits}.
 *
 * <p>The consumer allocates a record's decompressed size before any deserializer or interceptor
 * runs, and no consumer setting limits that size. This collector substitutes {@link
 * FetchedBatchValidator} for the batches of each fetch response. Positions and transactions stay
 * with the consumer. Kafka's own size-limited iterator cannot skip a record.
 */
final class BoundedFetchCollector extends FetchCollector<byte[], byte[]> {
  private static final Logger log = LoggerFactory.getLogger(BoundedFetchCollector.class);
  private static final PrivateField BATCHES = new PrivateField(CompletedFetch.class, "batches");
  private static final PrivateField PARTITION = new PrivateField(CompletedFetch.class, "partition");
  private static final PrivateField DATA = new PrivateField(CompletedFetch.class, "partitionData");
  private static final PrivateField OFFSET =
      new PrivateField(CompletedFetch.class, "nextFetchOffset");

  /** These concern one partition. Without an error code, it is the batch that cannot be parsed. */
  private static final Set<Errors> HANDLED_ERRORS =
      Set.of(Errors.NONE, Errors.CORRUPT_MESSAGE, Errors.TOPIC_AUTHORIZATION_FAILED);

  private final DecompressionLimits limits;
  private final boolean checkCrcs;
  private final Map<TopicPartition, FetchedBatchValidator> batches = new HashMap<>();
  private BiConsumer<TopicPartition, KafkaException> failedFetchHandler =
      (partition, error) -> {
        throw error;
      };

  @SuppressWarnings("unchecked") // the deserializers are locked to byte arrays
  BoundedFetchCollector(FetchCollector<?, ?> original, DecompressionLimits limits) {
    super(
        new LogContext(),
        PrivateField.read(original, "metadata", ConsumerMetadata.class),
        PrivateField.read(original, "subscriptions", SubscriptionState.class),
        PrivateField.read(original, "fetchConfig", FetchConfig.class),
        PrivateField.read(original, "deserializers", Deserializers.class),
        PrivateField.read(original, "metricsManager", FetchMetricsManager.class),
        Time.SYSTEM);
    this.limits = limits;
    this.checkCrcs = PrivateField.read(original, "fetchConfig", FetchConfig.class).checkCrcs;
  }

  void onFailedFetch(BiConsumer<TopicPartition, KafkaException> handler) {
    failedFetchHandler = handler;
  }

  @Override
  public Fetch<byte[], byte[]> collectFetch(FetchBuffer buffer) {
    limits.beginPoll();
    return super.collectFetch(buffer);
  }

  /** Returns null to discard the response. */
  @Override
  protected @Nullable CompletedFetch initialize(CompletedFetch fetch) {
    TopicPartition partition = PARTITION.get(fetch, TopicPartition.class);
    var data = DATA.get(fetch, FetchResponseData.PartitionData.class);
    long offset = OFFSET.get(fetch, Long.class);
    Errors error = Errors.forCode(data.errorCode());
    if (error == Errors.OFFSET_OUT_OF_RANGE) {
      log.warn(
          "Offset {} of {} is out of range: records were deleted, or the topic was truncated or"
              + " recreated. Records deleted before they were read are not delivered. Check the"
              + " topic's retention.",
          offset,
          partition);
    }
    try {
      if (super.initialize(fetch) == null) {
        return null;
      }
    } catch (KafkaException e) {
      if (!HANDLED_ERRORS.contains(error)) {
        throw e;
      }
      failedFetchHandler.accept(partition, e);
      return null;
    } catch (IllegalStateException e) {
      // The consumer does not expect every error code that a broker returns for a corrupt log.
      failedFetchHandler.accept(partition, new KafkaException(e.getMessage(), e));
      return null;
    }
    FetchedBatchValidator checker =
        batches.computeIfAbsent(partition, _ -> new FetchedBatchValidator(limits, checkCrcs));
    BATCHES.set(
        fetch, checker.wrap(FetchResponse.recordsOrFail(data).batches(), offset).iterator());
    return fetch;
  }
}
