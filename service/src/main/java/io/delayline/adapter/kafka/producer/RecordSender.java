package io.delayline.adapter.kafka.producer;

import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.KeyPartitioner;
import io.delayline.adapter.kafka.internals.PipeliningGate;
import io.delayline.adapter.kafka.internals.ProducerThrottle;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.PartitionerRule.KeyHash;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records and reports exactly one outcome for each, whether the producer throws, calls back
 * or both. Thread-safe.
 *
 * <p>Most records go straight to the primary producer. Three kinds go through a queue per target,
 * which has its own thread, so that they delay neither the caller nor a producer's I/O thread:
 *
 * <ul>
 *   <li>records whose metadata the producer has to fetch first;
 *   <li>valid records that the broker rejected with their batch, which are sent again at once;
 *   <li>records for the compressing fallback producer: those that were too large, and those that
 *       resemble a rejected record and would fail the batches of valid ones.
 * </ul>
 *
 * <p>The callers' in-flight limits bound the queues.
 */
public final class RecordSender {
  /** A record to send. */
  @SuppressWarnings("ArrayRecordComponent") // an opaque carrier, never compared
  record OutgoingRecord(
      DeliveryTarget target, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    /** The approximate uncompressed size in bytes. */
    long size() {
      return length(key)
          + length(value)
          + headers.stream()
              .mapToLong(header -> header.name().length() + length(header.value()))
              .sum();
    }

    private static long length(byte @Nullable [] bytes) {
      return bytes == null ? 0 : bytes.length;
    }
  }

  private record QueueKey(DeliveryTarget target, RecoveringProducer producers) {}

  private static final Logger LOG = LoggerFactory.getLogger(RecordSender.class);

  /** Lets the producer's own timeout, which names the cause, expire first in most cases. */
  private static final long TIMEOUT_GRACE_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * A queue yields after this much, so that compression does not monopolize a carrier thread. On a
   * busy replica, a yield after every record would make the queue slower than its senders.
   */
  private static final int BYTES_PER_TURN = 64 << 10;

  private final RecoveringProducer primary;
  private final RecoveringProducer fallback;
  private final boolean primaryCompresses;
  private final long timeoutNanos;
  private final LongSupplier nanos;
  private final RecentSendFailures failures;
  private final ProducerThrottle throttle;
  private final QuotaReporter quota;

  /** A key is present exactly while a thread drains its queue. Guarded by itself. */
  private final Map<QueueKey, Queue<PendingSend>> queues = new HashMap<>();

  /** Topics whose metadata is being prefetched. */
  private final Set<String> prefetching = ConcurrentHashMap.newKeySet();

  /** Unfinished sends that have been queued. */
  private final Set<PendingSend> deferred = ConcurrentHashMap.newKeySet();

  /**
   * Creates each producer on its first use.
   *
   * @param fallbackCompression the codec for records that are too large for the primary producer
   */
  RecordSender(
      Function<Map<String, Object>, ProducerWithMetadata> factory,
      Map<String, Object> config,
      String fallbackCompression,
      Duration deliveryTimeout,
      ProducerThrottle throttle,
      LongSupplier nanos) {
    var fallbackConfig = KafkaSettings.forFallbackProducer(config, fallbackCompression);
    this.primary = new RecoveringProducer(() -> factory.apply(config), deliveryTimeout, nanos);
    this.fallback =
        new RecoveringProducer(() -> factory.apply(fallbackConfig), deliveryTimeout, nanos);
    this.primaryCompresses =
        !config.getOrDefault(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none").equals("none");
    this.timeoutNanos = deliveryTimeout.toNanos();
    this.nanos = nanos;
    this.failures = new RecentSendFailures(nanos);
    this.throttle = throttle;
    this.quota = new QuotaReporter(nanos);
  }

  /**
   * Opens the producer for target topics. It falls back to gzip, the most widely supported codec.
   *
   * @param deliveryTimeout the time within which every send completes, unless a quota holds it in
   *     flight; shorter than a bundle's lease
   * @param bufferBytes memory for records in flight; at least the caller's in-flight byte limit
   */
  public static RecordSender forTargets(
      KafkaSettings settings, Duration deliveryTimeout, long bufferBytes) {
    var config = settings.forProducer(deliveryTimeout, bufferBytes);
    return open(settings, config, "gzip", deliveryTimeout).connect();
  }

  /** Opens a separate producer for the events topic. */
  public static RecordSender forEvents(
      KafkaSettings settings, Duration deliveryTimeout, long bufferBytes) {
    var config = settings.forEventProducer(deliveryTimeout, bufferBytes);
    return open(settings, config, "gzip", deliveryTimeout).connect();
  }

  /**
   * Opens a separate producer for dead-letter topics, which failing targets cannot block. It falls
   * back from gzip to zstd, because a record may have fitted the delay topic only with zstd. It
   * connects on the first dead letter, which spares a starting replica a connection.
   */
  public static RecordSender forDeadLetters(
      KafkaSettings settings, Duration deliveryTimeout, long bufferBytes) {
    var config = settings.forDeadLetterProducer(deliveryTimeout, bufferBytes);
    return open(settings, config, "zstd", deliveryTimeout);
  }

  private static RecordSender open(
      KafkaSettings settings,
      Map<String, Object> config,
      String fallbackCompression,
      Duration deliveryTimeout) {
    var clients = new KafkaClientFactory(settings);
    var throttle = new ProducerThrottle(deliveryTimeout, System::nanoTime);
    return new RecordSender(
        each -> throttle.install(PipeliningGate.install(clients.producer(each))),
        config,
        fallbackCompression,
        deliveryTimeout,
        throttle,
        System::nanoTime);
  }

  /** Creates the primary producer at once, so that an invalid config fails at start-up. */
  RecordSender connect() {
    primary.get();
    return this;
  }

  /**
   * Waits for unfinished sends and closes the producers. Sends that take longer fail as retriable.
   */
  public void close(Duration timeout) {
    long end = nanos.getAsLong() + timeout.toNanos();
    try {
      CompletableFuture.allOf(
              deferred.stream().map(send -> send.reported).toArray(CompletableFuture<?>[]::new))
          .get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException expected) {
      // Closing the producers fails the remaining records.
    }
    for (RecoveringProducer producers : List.of(primary, fallback)) {
      producers.close(Duration.ofNanos(Math.max(0, end - nanos.getAsLong())));
    }
  }

  /** Describes a Kafka quota that has recently made records late. */
  Optional<String> quotaProblem() {
    return quota.problem();
  }

  RecoveringProducer producers() {
    return primary;
  }

  /** Fetches a topic's metadata in the background, so that its next records need no queue. */
  void prefetchMetadata(String topic) {
    ProducerWithMetadata handle = primary.get();
    if (!handle.hasMetadata(new DeliveryTarget(topic, null)) && prefetching.add(topic)) {
      Thread.ofVirtual().name("kafka-metadata-prefetch").start(() -> fetchMetadata(handle, topic));
    }
  }

  private void fetchMetadata(ProducerWithMetadata handle, String topic) {
    try {
      handle.producer().partitionsFor(topic);
    } catch (RuntimeException e) {
      primary.onError(handle, e);
      LOG.debug("Prefetching the metadata of topic {} failed; its next send retries", topic, e);
    } finally {
      prefetching.remove(topic);
    }
  }

  /** Sends a record to the partition that its target or its key selects, if either does. */
  void send(OutgoingRecord outgoing, Consumer<SendOutcome> callback) {
    send(outgoing, KeyHash.MURMUR2, callback);
  }

  /** Sends a record whose key selects the partition by the given hash. */
  void send(OutgoingRecord outgoing, KeyHash hash, Consumer<SendOutcome> callback) {
    start(new PendingSend(outgoing, hash, false, callback));
  }

  /** Like {@link #send}, but uses another partition while that of the key is unavailable. */
  void sendToAnyPartition(OutgoingRecord outgoing, Consumer<SendOutcome> callback) {
    start(new PendingSend(outgoing, KeyHash.MURMUR2, true, callback));
  }

  private void start(PendingSend send) {
    DeliveryTarget target = send.outgoing.target();
    if (failures.expectsRejection(send.outgoing)) {
      enqueue(send, fallback);
      return;
    }
    ProducerWithMetadata handle = primary.get();
    if (handle.hasMetadata(target) && !hasQueue(target)) {
      new SendAttempt(send, primary, handle).run();
    } else {
      enqueue(send, primary);
    }
  }

  /** A new record must not overtake queued ones. */
  private boolean hasQueue(DeliveryTarget target) {
    synchronized (queues) {
      return !queues.isEmpty() && queues.containsKey(new QueueKey(target, primary));
    }
  }

  private void enqueue(PendingSend send, RecoveringProducer producers) {
    send.defer();
    QueueKey key = new QueueKey(send.outgoing.target(), producers);
    synchronized (queues) {
      boolean draining = queues.containsKey(key);
      queues.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(send);
      if (!draining) {
        Thread.ofVirtual().name("kafka-deferred-send").start(() -> drain(key));
      }
    }
  }

  @SuppressWarnings("ThreadPriorityCheck") // virtual threads are not preempted
  private void drain(QueueKey key) {
    long bytes = 0;
    for (var sends = takeAll(key); !sends.isEmpty(); sends = takeAll(key)) {
      boolean mayFetchMetadata = true;
      for (PendingSend send : sends) {
        mayFetchMetadata &= !sendQueued(send, key.producers(), mayFetchMetadata);
        bytes += send.outgoing.size();
        if (bytes >= BYTES_PER_TURN) {
          bytes = 0;
          Thread.yield();
        }
      }
    }
  }

  private List<PendingSend> takeAll(QueueKey key) {
    synchronized (queues) {
      List<PendingSend> sends = List.copyOf(Objects.requireNonNull(queues.remove(key)));
      if (!sends.isEmpty()) {
        queues.put(key, new ArrayDeque<>());
      }
      return sends;
    }
  }

  /** Returns whether the record was passed to the producer, which may have waited for metadata. */
  private boolean sendQueued(
      PendingSend send, RecoveringProducer producers, boolean mayFetchMetadata) {
    DeliveryTarget target = send.outgoing.target();
    try {
      ProducerWithMetadata handle = producers.get();
      if (send.remainingNanos() < timeoutNanos / 4) {
        send.failUnsent("too little of the delivery timeout is left to send the record");
      } else if (mayFetchMetadata || handle.hasMetadata(target)) {
        new SendAttempt(send, producers, handle).run();
        return true;
      } else {
        send.failUnsent(
            "metadata is unavailable; check that the topic exists and that the relay has Write"
                + " permission");
      }
    } catch (RuntimeException e) {
      send.failUnsent(KafkaErrorClassifier.describe(e));
    }
    return false;
  }

  /** One record, from its first attempt to its outcome. Its attempts never overlap. */
  private final class PendingSend {
    final OutgoingRecord outgoing;
    final KeyHash hash;
    final boolean anyPartition;
    volatile boolean timestampRenewed;
    private final long startedAt = nanos.getAsLong();
    private final CompletableFuture<SendOutcome> outcome = new CompletableFuture<>();
    private final CompletableFuture<?> reported;

    PendingSend(
        OutgoingRecord outgoing,
        KeyHash hash,
        boolean anyPartition,
        Consumer<SendOutcome> callback) {
      this.outgoing = outgoing;
      this.hash = hash;
      this.anyPartition = anyPartition;
      this.reported = outcome.thenAccept(result -> report(result, callback));
    }

    long remainingNanos() {
      return startedAt + timeoutNanos - nanos.getAsLong();
    }

    /**
     * Enforces the delivery timeout here, because the producer restarts it for each attempt. The
     * producer may still write the record afterwards, which is a duplicate.
     */
    void defer() {
      if (deferred.add(this)) {
        var _ = reported.whenComplete((_, _) -> deferred.remove(this));
        timeOutAfter(remainingNanos() + TIMEOUT_GRACE_NANOS);
      }
    }

    /** Waits for as long as a quota may hold the record in flight; see {@link ProducerThrottle}. */
    private void timeOutAfter(long delayNanos) {
      var timer = new CompletableFuture<Boolean>();
      // Completing the timer cancels its task, which would otherwise keep the record in memory.
      var _ = outcome.thenRun(() -> timer.complete(true));
      var _ =
          timer.completeOnTimeout(false, delayNanos, TimeUnit.NANOSECONDS).thenRun(this::onTimeout);
    }

    private void onTimeout() {
      if (outcome.isDone()) {
        return;
      }
      if (throttle.isActive()) {
        timeOutAfter(timeoutNanos);
      } else {
        complete(
            SendOutcome.unknownOutcome(
                "Topic "
                    + outgoing.target().topic()
                    + ": the broker did not acknowledge the record within the delivery timeout"));
      }
    }

    void complete(SendOutcome result) {
      if (throttle.isActive()) {
        quota.onThrottledSend(startedAt);
      }
      outcome.complete(result);
    }

    void failUnsent(String cause) {
      complete(SendOutcome.notApplied("Topic " + outgoing.target().topic() + ": " + cause));
    }

    private void report(SendOutcome result, Consumer<SendOutcome> callback) {
      try {
        callback.accept(result);
      } catch (RuntimeException e) {
        LOG.error(
            "The callback of a send to topic {} failed. Please report this Delayline bug, and"
                + " restart the replica if its lag grows.",
            outgoing.target().topic(),
            e);
      }
    }
  }

  /** One call of {@code Producer.send}. */
  private final class SendAttempt implements Callback {
    private final PendingSend send;
    private final OutgoingRecord outgoing;
    private final RecoveringProducer producers;
    private final ProducerWithMetadata handle;
    private final Thread sender = Thread.currentThread();
    private final AtomicBoolean completed = new AtomicBoolean();
    private volatile boolean sendReturned;

    SendAttempt(PendingSend send, RecoveringProducer producers, ProducerWithMetadata handle) {
      this.send = send;
      this.outgoing = send.outgoing;
      this.producers = producers;
      this.handle = handle;
    }

    void run() {
      try {
        var _ = handle.producer().send(record(), this); // the callback gets the result
        sendReturned = true;
      } catch (RuntimeException e) {
        onCompletion(null, e);
      }
    }

    @SuppressWarnings("NullAway") // Kafka takes null for the partition, the key and the value
    private ProducerRecord<byte[], byte[]> record() {
      var record =
          new ProducerRecord<>(
              outgoing.target().topic(), partition(), outgoing.key(), outgoing.value());
      outgoing.headers().forEach(header -> record.headers().add(header.name(), header.value()));
      return record;
    }

    /** Returns null to leave the choice to the producer. */
    private @Nullable Integer partition() {
      if (outgoing.target().partition() != null) {
        return outgoing.target().partition();
      }
      byte[] key = outgoing.key();
      if (key == null || send.anyPartition) {
        return failures.alternativePartition(outgoing, handle.metadata().get());
      }
      if (send.hash == KeyHash.MURMUR2) {
        return null; // A custom partitioner.class takes the place of this hash.
      }
      // This waits for metadata only where the send would have, on the thread of a queue.
      int count = handle.producer().partitionsFor(outgoing.target().topic()).size();
      return KeyPartitioner.partition(send.hash, key, count)
          .orElseGet(() -> failures.randomWorkingPartition(outgoing, handle.metadata().get()));
    }

    @Override
    public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception error) {
      if (completed.getAndSet(true)) {
        return;
      }
      int partition = metadata == null ? RecordMetadata.UNKNOWN_PARTITION : metadata.partition();
      if (error == null) {
        failures.acknowledged(outgoing, partition);
        send.complete(SendOutcome.ACKNOWLEDGED);
      } else {
        failed(KafkaErrorClassifier.unwrap(error), partition);
      }
    }

    /**
     * If the producer cannot buffer a record, for lack of metadata or memory, it calls back inside
     * {@code send} on the caller's thread. For a buffered record its I/O thread calls back.
     */
    private void failed(Throwable cause, int partition) {
      boolean buffered = sendReturned || Thread.currentThread() != sender;
      producers.onError(handle, cause);
      if (buffered && resend(cause)) {
        return;
      }
      if (throttle.hasKeptBack(cause, send.startedAt)) {
        send.failUnsent(
            "a Kafka quota kept the record from being sent within the delivery timeout");
        return;
      }
      SendOutcome outcome =
          KafkaErrorClassifier.classify(outgoing.target().topic(), cause, buffered);
      if (buffered && cause instanceof RetriableException) {
        failures.partitionFailed(outgoing, partition);
      } else if (cause instanceof InvalidRecordException
          && outcome instanceof SendOutcome.PermanentFailure
          && outgoing.key() == null) {
        failures.rejectedWithoutKey(outgoing);
      }
      send.complete(outcome);
    }

    /** Queues another attempt if the broker wrote nothing and may accept the record at once. */
    private boolean resend(Throwable cause) {
      if (KafkaErrorClassifier.isTooLarge(cause) && producers.equals(primary)) {
        if (!primaryCompresses) {
          failures.tooLargeUncompressed(outgoing);
        }
        enqueue(send, fallback);
      } else if (KafkaErrorClassifier.isRejectedWithBatch(cause)) {
        enqueue(send, producers);
      } else if (KafkaErrorClassifier.isInvalidTimestamp(cause) && !send.timestampRenewed) {
        send.timestampRenewed = true;
        enqueue(send, producers);
      } else {
        return false;
      }
      return true;
    }
  }
}
