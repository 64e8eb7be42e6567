/**
 * The only code that uses classes of kafka-clients outside its public API. It limits the size of
 * decompressed records, stops producers from creating topics, retries transient authentication
 * failures, keeps a quota from causing duplicates, predicts a key's partition and answers the
 * producer of the warm-up.
 *
 * <h2>Upgrading kafka-clients</h2>
 *
 * <p>These classes use reflection, which the compiler cannot check:
 *
 * <ul>
 *   <li>{@code NoAutoCreateProducerFactory} calls a non-public producer constructor.
 *   <li>{@code ClassicConsumerInternals} and {@code BoundedFetchCollector} access private fields of
 *       the consumer, and change its final {@code FetchConfig}.
 *   <li>{@code AuthenticationRetrier} replaces the network selector of every client.
 *   <li>{@code PipeliningGate} replaces the producer's set of muted partitions.
 *   <li>{@code ProducerThrottle} replaces the sender's map of batches in flight, listens to two
 *       sensors, and matches the text of an expiry. If the sender stops using the map's {@code
 *       entrySet} to find expired batches, a quota silently causes duplicates. {@code
 *       ProducerThrottleTest} then fails.
 *   <li>{@code FetchedBatchValidator} intercepts {@code RecordBatch} methods by name.
 * </ul>
 *
 * <p>A changed constructor or field fails when a client is opened. A changed batch or selector
 * method could silently disable the read limits or the retries. {@code KafkaErrorClassifier} also
 * matches error texts. After an upgrade, run the tests in {@code io.delayline.local.contract}
 * against the real broker, in particular {@code DecompressionLimitsIT}, {@code
 * KafkaAuthenticationIT} and {@code KafkaTargetsIT}, and also {@code KafkaQuotaIT} and {@code
 * FollowerFetchingIT}.
 */
@NullMarked
package io.delayline.adapter.kafka.internals;

import org.jspecify.annotations.NullMarked;
