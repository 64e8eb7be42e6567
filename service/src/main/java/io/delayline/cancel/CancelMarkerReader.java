package io.delayline.cancel;

import io.delayline.cancel.CancellationCheck.CancelVerdict;
import io.delayline.model.DelayedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.Counter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks messages against cached cancel markers. Each shard of a due second is read once,
 * asynchronously, when its first message is about to enter the delivery timer. The cache never goes
 * stale, because the second is closed before it is read. Only {@link
 * CancelDecider#extendToDefinition} adds a marker later, so an occurrence that is cancelled for
 * another definition needs its own read. Thread-safe.
 */
public final class CancelMarkerReader implements CancellationCheck {
  /** Holds all shards of the largest second that is cached. The least recently used are evicted. */
  private static final long MAX_CACHED_BYTES = MarkerPlace.SHARDS * MarkerCache.MAX_BYTES;

  private static final int MAX_CACHED_SHARDS = 10_000;

  private record PendingCheck(
      CancelKey subject,
      RecordWriteOrder position,
      boolean isOccurrence,
      Consumer<CancelVerdict> callback) {}

  private static final class CachedShard {
    final CancelMarkerKey key;
    final MarkerCache markers;
    List<PendingCheck> waiting = new ArrayList<>();
    boolean isReading;
    long countedBytes;

    /** Null until the shard is loaded. */
    volatile @Nullable OffsetOrder order;

    CachedShard(CancelMarkerKey key, MarkerCache markers) {
      this.key = key;
      this.markers = markers;
    }
  }

  private final MarkerStore store;
  private final CancelMarkerResolver resolver;
  private final CancelWatermark watermark;
  private final CancelLog log;
  private final Supplier<Sleeper> sleepers;
  private final BoundedExecutor executor;
  private final Counter suppressed;
  private final Map<CancelMarkerKey, CachedShard> shards = new LinkedHashMap<>(16, 0.75f, true);
  private final CircuitBreaker breaker = new CircuitBreaker();
  private long cachedBytes;

  /**
   * @param executor runs the reads with bounded concurrency
   * @param suppressed counts suppressed messages, including duplicates
   */
  CancelMarkerReader(
      MarkerStore store,
      CancelWatermark watermark,
      CancelLog log,
      Supplier<Sleeper> sleepers,
      BoundedExecutor executor,
      Counter suppressed) {
    this.store = store;
    this.resolver = new CancelMarkerResolver(store);
    this.watermark = watermark;
    this.log = log;
    this.sleepers = sleepers;
    this.executor = executor;
    this.suppressed = suppressed;
  }

  @Override
  public void check(DelayedMessage message, Consumer<CancelVerdict> callback) {
    if (canBeCancelled(message)) {
      lookUp(message, /* isOccurrence= */ false, counting(callback));
    } else {
      callback.accept(CancelVerdict.NOT_CANCELLED);
    }
  }

  @Override
  public void checkOccurrence(DelayedMessage occurrence, Consumer<CancelVerdict> callback) {
    lookUp(occurrence, /* isOccurrence= */ true, counting(callback));
  }

  @Override
  public void prepare(DelayedMessage occurrence) {
    lookUp(occurrence, /* isOccurrence= */ false, _ -> {}); // only fills the cache
  }

  private Consumer<CancelVerdict> counting(Consumer<CancelVerdict> callback) {
    return verdict -> {
      suppressed.increment(verdict instanceof CancelVerdict.Cancelled ? 1 : 0);
      callback.accept(verdict);
    };
  }

  private void lookUp(
      DelayedMessage message, boolean isOccurrence, Consumer<CancelVerdict> callback) {
    var position = RecordWriteOrder.of(message.source());
    var check = new PendingCheck(CancelKey.of(message), position, isOccurrence, callback);
    CachedShard shard = shardOf(check.subject());
    OffsetOrder order = shard.order;
    Optional<MarkerIndex> cached = shard.markers.cached();
    if (order != null && cached.isPresent()) {
      complete(check, cached.get().markersOf(check.subject()), order);
      return;
    }
    synchronized (this) {
      shard.waiting.add(check);
    }
    startReading(shard);
  }

  /**
   * Closes the subject's second, and returns its markers. Blocks.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  CancelledMessages cancelsOf(CancelKey subject) {
    CachedShard shard = shardOf(subject);
    OffsetOrder order = load(shard);
    MarkerIndex index = shard.markers.read(List.of(subject));
    return new CancelledMessages(subject, markersOf(subject, shard, index), order);
  }

  private synchronized CachedShard shardOf(CancelKey subject) {
    return shards.computeIfAbsent(
        subject.markerKey(),
        key ->
            new CachedShard(
                key, new MarkerCache(store, MarkerRange.all(key), resolver::resolve, sleepers)));
  }

  /**
   * Cancelling requires a producer-assigned id and a delay of at least the minimum window. A
   * timestamp after the due time can hide such a delay, because the producer's clock may be fast.
   * The result must not depend on the current time, or a late copy could escape its cancel.
   */
  public static boolean canBeCancelled(DelayedMessage message) {
    Instant written = message.source().timestamp();
    Instant latest = message.due().minus(CancelDecider.MIN_WINDOW);
    return (!written.isAfter(latest) || written.isAfter(message.due())) && message.hasProducerId();
  }

  private static void execute(Executor reads, Runnable call, Consumer<String> onRejected) {
    try {
      reads.execute(call);
    } catch (RejectedExecutionException e) {
      onRejected.accept("stopping");
    }
  }

  private void startReading(CachedShard shard) {
    synchronized (this) {
      if (shard.isReading || shard.waiting.isEmpty()) {
        return;
      }
      shard.isReading = true;
    }
    execute(executor, () -> read(shard), cause -> fail(shard, takeWaiting(shard), cause));
  }

  private void read(CachedShard shard) {
    List<PendingCheck> checks = new ArrayList<>();
    @Nullable MarkerIndex found = null;
    String cause = "the marker read was aborted by an unexpected error";
    try {
      watermark.checkClosable(shard.key.second());
      found =
          withCircuitBreaker(() -> {
            load(shard);
            checks.addAll(takeWaiting(shard));
            return shard.markers.read(checks.stream().map(PendingCheck::subject).toList());
          });
    } catch (RuntimeException e) {
      cause = String.valueOf(e.getMessage());
    } finally { // Complete the waiting checks even after an Error.
      if (found == null) {
        checks.addAll(takeWaiting(shard));
        fail(shard, checks, cause);
      }
    }
    if (found != null) {
      endReading(shard);
      for (PendingCheck check : checks) {
        complete(check, shard, found);
      }
    }
  }

  private OffsetOrder load(CachedShard shard) {
    OffsetOrder order = shard.order;
    if (order == null) {
      try {
        watermark.close(shard.key.second());
        shard.markers.load();
      } finally {
        countAndEvict(shard);
      }
      boolean isEmpty = shard.markers.cached().filter(index -> index.bytes() == 0).isPresent();
      order = isEmpty ? OffsetOrder.NONE : new OffsetOrder(store.readLogs());
      shard.order = order;
    }
    return order;
  }

  /**
   * Fails fast while the table is unavailable, because waiting messages occupy shared memory.
   * Throttling and unreadable packs do not trip the breaker: they may affect only one second.
   */
  private <T extends @Nullable Object> T withCircuitBreaker(Supplier<T> reading) {
    CircuitBreaker.CallPermit ticket =
        breaker
            .tryAcquire()
            .orElseThrow(() ->
                new ServiceUnavailableException("DynamoDB is unavailable (circuit breaker open)"));
    try (ticket) {
      try {
        T markers = reading.get();
        ticket.onSuccess();
        return markers;
      } catch (ThrottledException e) {
        ticket.onSuccess();
        throw e;
      } catch (UnreadablePackException e) {
        log.report(e);
        ticket.onSuccess();
        throw e;
      }
    }
  }

  private synchronized List<PendingCheck> takeWaiting(CachedShard shard) {
    List<PendingCheck> waiting = shard.waiting;
    shard.waiting = new ArrayList<>();
    return waiting;
  }

  private void fail(CachedShard shard, List<PendingCheck> checks, String cause) {
    endReading(shard);
    checks.forEach(check -> check.callback().accept(unknown(cause)));
  }

  private void endReading(CachedShard shard) {
    synchronized (this) {
      shard.isReading = false;
    }
    countAndEvict(shard);
    startReading(shard);
  }

  private synchronized void countAndEvict(CachedShard shard) {
    if (shard.equals(shards.get(shard.key))) {
      long bytes = shard.markers.bytes();
      cachedBytes += bytes - shard.countedBytes;
      shard.countedBytes = bytes;
    }
    var eldest = shards.values().iterator();
    while ((cachedBytes > MAX_CACHED_BYTES || shards.size() > MAX_CACHED_SHARDS)
        && eldest.hasNext()) {
      CachedShard candidate = eldest.next();
      if (!candidate.isReading) {
        cachedBytes -= candidate.countedBytes;
        eldest.remove();
      }
    }
  }

  private void complete(PendingCheck check, CachedShard shard, MarkerIndex index) {
    if (shard.markers.lacksSingleMarkers()) {
      readIndividually(
          check,
          () -> markersOf(check.subject(), shard, index),
          markers -> complete(check, markers, load(shard)));
    } else {
      complete(check, index.markersOf(check.subject()), load(shard));
    }
  }

  private void complete(PendingCheck check, List<CancelMarker> markers, OffsetOrder order) {
    var cancels = new CancelledMessages(check.subject(), markers, order);
    boolean cancelled = cancels.contains(check.position());
    if (check.isOccurrence() && cancels.upTo() == null) {
      // The markers for later definitions count only with the move's own, which decides its result.
      check.callback().accept(CancelVerdict.NOT_CANCELLED);
    } else if (check.isOccurrence() && !cancelled) {
      readIndividually(
          check,
          () -> verdict(resolver.isExtendedTo(check.subject(), check.position())),
          check.callback());
    } else {
      check.callback().accept(verdict(cancelled));
    }
  }

  /** Makes a read for one check without blocking, and fails the check if the read fails. */
  private <T> void readIndividually(PendingCheck check, Supplier<T> read, Consumer<T> onResult) {
    Consumer<String> fail = cause -> check.callback().accept(unknown(cause));
    Runnable call =
        () -> {
          T result;
          try {
            result = withCircuitBreaker(read);
          } catch (RuntimeException e) {
            fail.accept(String.valueOf(e.getMessage()));
            return;
          }
          onResult.accept(result);
        };
    Instant due = check.subject().due(); // With a deadline, they wait for the reads of shards.
    execute(executor.dueAt(due, due), call, fail);
  }

  private List<CancelMarker> markersOf(CancelKey subject, CachedShard shard, MarkerIndex index) {
    List<CancelMarker> markers = new ArrayList<>(index.markersOf(subject));
    if (shard.markers.lacksSingleMarkers()) {
      markers.addAll(resolver.resolve(subject));
    }
    return markers;
  }

  private static CancelVerdict verdict(boolean cancelled) {
    return cancelled ? CancelVerdict.CANCELLED : CancelVerdict.NOT_CANCELLED;
  }

  private static CancelVerdict unknown(String cause) {
    return new CancelVerdict.CheckFailed("the cancellation check failed: " + cause);
  }
}
