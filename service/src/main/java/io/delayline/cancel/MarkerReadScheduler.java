package io.delayline.cancel;

import io.delayline.cancel.ShardCache.CachedShard;
import io.delayline.marker.CancelKey;
import io.delayline.marker.MarkerIndex;
import io.delayline.marker.MarkerShard;
import io.delayline.marker.UnreadablePackException;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.CircuitBreaker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up markers without blocking. The lookups of one shard share a read, and all reads share a
 * circuit breaker. Thread-safe.
 */
final class MarkerReadScheduler {

  private record Lookup(
      CancelKey subject, Consumer<CancelledMessages> onResult, Consumer<String> onFailure) {}

  private final ShardCache shards;
  private final CancelWatermark watermark;
  private final CancelLog log;
  private final BoundedExecutor executor;
  private final CircuitBreaker breaker = new CircuitBreaker();

  /** A shard has an entry while a read of it is scheduled or running. */
  private final Map<MarkerShard, List<Lookup>> waiting = new HashMap<>();

  /**
   * @param executor runs the reads with bounded concurrency
   */
  MarkerReadScheduler(
      ShardCache shards, CancelWatermark watermark, CancelLog log, BoundedExecutor executor) {
    this.shards = shards;
    this.watermark = watermark;
    this.log = log;
    this.executor = executor;
  }

  /** Calls one of the callbacks once: on this thread if the shard is cached. */
  void lookUp(CancelKey subject, Consumer<CancelledMessages> onResult, Consumer<String> onFailure) {
    MarkerShard key = subject.shard();
    CachedShard shard = shards.get(key);
    Optional<MarkerIndex> cached = shard.cached();
    if (cached.isPresent()) {
      onResult.accept(shard.cancelsOf(subject, cached.get()));
    } else if (enqueue(key, new Lookup(subject, onResult, onFailure))) {
      startRead(key);
    }
  }

  /** Returns whether the caller must start a read. */
  private synchronized boolean enqueue(MarkerShard key, Lookup lookup) {
    boolean isFirst = !waiting.containsKey(key);
    waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(lookup);
    return isFirst;
  }

  private synchronized List<Lookup> takeWaiting(MarkerShard key) {
    return Objects.requireNonNull(waiting.put(key, new ArrayList<>()));
  }

  private void startRead(MarkerShard key) {
    execute(executor, () -> read(key), cause -> fail(key, takeWaiting(key), cause));
  }

  private void endRead(MarkerShard key) {
    boolean hasMore;
    synchronized (this) {
      hasMore = !waiting.remove(key, List.of());
    }
    if (hasMore) {
      startRead(key);
    }
  }

  private void read(MarkerShard key) {
    CachedShard shard = shards.get(key);
    List<Lookup> lookups = new ArrayList<>();
    @Nullable MarkerIndex found = null;
    String cause = "the marker read was aborted by an unexpected error";
    try {
      watermark.checkClosable(key.second());
      found =
          withCircuitBreaker(() -> {
            shard.load();
            lookups.addAll(takeWaiting(key));
            return shard.read(lookups.stream().map(Lookup::subject).toList());
          });
    } catch (RuntimeException e) {
      cause = String.valueOf(e.getMessage());
    } finally { // Complete the waiting lookups even after an Error.
      if (found == null) {
        lookups.addAll(takeWaiting(key));
        fail(key, lookups, cause);
      }
    }
    if (found != null) {
      endRead(key);
      for (Lookup lookup : lookups) {
        complete(lookup, shard, found);
      }
    }
  }

  private void fail(MarkerShard key, List<Lookup> lookups, String cause) {
    endRead(key);
    lookups.forEach(lookup -> lookup.onFailure().accept(cause));
  }

  private void complete(Lookup lookup, CachedShard shard, MarkerIndex index) {
    Supplier<CancelledMessages> cancels = () -> shard.cancelsOf(lookup.subject(), index);
    if (shard.needsReadPerSubject()) {
      readAlone(lookup.subject().due(), cancels, lookup.onResult(), lookup.onFailure());
    } else {
      lookup.onResult().accept(cancels.get());
    }
  }

  /** Makes a read for one message, after the reads of shards. Calls one of the callbacks once. */
  <T> void readAlone(
      Instant due, Supplier<T> read, Consumer<T> onResult, Consumer<String> onFailure) {
    Runnable call =
        () -> {
          T result;
          try {
            result = withCircuitBreaker(read);
          } catch (RuntimeException e) {
            onFailure.accept(String.valueOf(e.getMessage()));
            return;
          }
          onResult.accept(result);
        };
    execute(executor.dueAt(due, due), call, onFailure);
  }

  private static void execute(Executor reads, Runnable call, Consumer<String> onRejected) {
    try {
      reads.execute(call);
    } catch (RejectedExecutionException e) {
      onRejected.accept("stopping");
    }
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
}
