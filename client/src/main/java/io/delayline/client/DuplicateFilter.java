package io.delayline.client;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes repeated deliveries among the most recently processed records, by their {@linkplain
 * #keyOf key}. Use one filter per consumer group. Thread-safe.
 *
 * <pre>{@code
 * if (!filter.isDuplicate(record)) {
 *   handle(record);
 *   filter.markProcessed(record); // afterwards, so that a failed record is not skipped
 * }
 * }</pre>
 *
 * <p>The filter does not provide exactly-once processing; see {@link #messageKeyOf}. It misses a
 * duplicate
 *
 * <ul>
 *   <li>after a restart, or after {@code capacity} newer records;
 *   <li>that another process consumes: after a rebalance, or because a record without a key reached
 *       another partition;
 *   <li>that another thread checks while the first copy is still being processed;
 *   <li>that is a retry of another copy, or a retry that was sent twice.
 * </ul>
 *
 * <p>The occurrences of a series have different due times, so each has a key of its own.
 *
 * <p>Different records look like duplicates if they were sent with the same id and due time. A
 * record that inherited its headers, as the output of Kafka Streams does, is no duplicate. The
 * filter recognizes it by its topic, or else by a key or value that differs from the first copy's.
 */
public final class DuplicateFilter {
  private final int capacity;

  /** Oldest first. */
  private final Map<String, Fingerprint> processed = new LinkedHashMap<>();

  /** The deliveries of one record of the delay topic all have the same content. */
  private record Fingerprint(int originHash, int contentHash) {
    static Fingerprint of(ConsumerRecord<?, ?> record) {
      return new Fingerprint(
          DelayedHeaders.of(record.headers()).origin().hashCode(),
          Objects.hash(
              record.serializedKeySize(),
              record.serializedValueSize(),
              hash(record.key()),
              hash(record.value())));
    }

    /** Other types may hash by identity, or change while the record is handled. */
    private static int hash(@Nullable Object content) {
      if (content instanceof byte[] bytes) {
        return Arrays.hashCode(bytes);
      }
      return content instanceof String || content instanceof Number
          ? content.toString().hashCode()
          : 0;
    }

    boolean isDerivedFrom(Fingerprint first) {
      return originHash == first.originHash && contentHash != first.contentHash;
    }
  }

  /**
   * Creates an empty filter.
   *
   * @param capacity how many records to remember. Each takes about 130 bytes plus the length of its
   *     topic and {@code delayed-id}. Cover at least a minute of records at the peak rate.
   */
  public DuplicateFilter(int capacity) {
    if (capacity < 1) {
      throw new IllegalArgumentException("The capacity must be positive, but is " + capacity + ".");
    }
    this.capacity = capacity;
  }

  /** Returns whether a copy was marked as processed; false if there is no {@code delayed-id}. */
  public synchronized boolean isDuplicate(ConsumerRecord<?, ?> record) {
    return keyOf(record)
        .map(processed::get)
        .filter(first -> !Fingerprint.of(record).isDerivedFrom(first))
        .isPresent();
  }

  /** Remembers a record, and forgets the oldest one if the filter is full. */
  public synchronized void markProcessed(ConsumerRecord<?, ?> record) {
    keyOf(record).ifPresent(key -> processed.putIfAbsent(key, Fingerprint.of(record)));
    if (processed.size() > capacity) {
      processed.remove(processed.keySet().iterator().next());
    }
  }

  /**
   * Returns the key that a message shares with its duplicates and with all their {@linkplain
   * DelayedRecordFactory#retry retries}. To handle each message once, store the key in the
   * transaction that handles the record, and skip a record whose key is already stored.
   *
   * <p><b>Store it only if the record was handled successfully.</b> Otherwise you skip the retry.
   *
   * <p>The key is the header {@code delayed-first-key} of a retry, and otherwise {@link #keyOf}. A
   * record that was never delayed has no key, and each of its first retries has another, so such a
   * record can be handled twice.
   */
  public static Optional<String> messageKeyOf(ConsumerRecord<?, ?> record) {
    DelayedHeaders headers = DelayedHeaders.of(record);
    // A first delivery may carry the header of another message, whose headers its sender copied.
    return headers.attempt() == 0 || DelayedHeaders.isDeadLetter(record)
        ? keyOf(record)
        : headers.firstKey().or(() -> keyOf(record));
  }

  /**
   * Returns the key that all duplicates of one delivery share. Each retry has a key of its own, so
   * use {@link #messageKeyOf} to handle a message once although one of its copies has failed.
   *
   * <p>The key is {@code <topic>/<source>/<delayed-id>}. The source is {@code delayed-created} for
   * a record without an id of its own, {@code delayed-origin} for a retry with one, and empty
   * otherwise. Later releases keep this format.
   *
   * @return empty if Delayline did not deliver the record, so that it has no {@code delayed-id} or
   *     {@linkplain DelayedHeaders#of(ConsumerRecord) inherited} it
   */
  public static Optional<String> keyOf(ConsumerRecord<?, ?> record) {
    DelayedHeaders headers = DelayedHeaders.of(record);
    if (DelayedHeaders.isDeadLetter(record) && headers.attempt() == 0) {
      return Optional.empty(); // Different dead letters can have inherited the same delayed-id.
    }
    // Two messages with one id may fail together, which gives their retries the same due time.
    String retry = headers.attempt() == 0 ? "" : headers.origin().map(Object::toString).orElse("");
    // A generated id is a position, which recurs in a recreated topic or in another cluster.
    String source =
        headers.id().isPresent()
            ? retry
            : headers.created().map(time -> Long.toString(time.toEpochMilli())).orElse(retry);
    return headers.deliveryId().map(id -> record.topic() + "/" + source + "/" + id);
  }
}
