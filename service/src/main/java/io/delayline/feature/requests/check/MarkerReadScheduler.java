package io.delayline.feature.requests.check;

import io.delayline.feature.requests.check.CachedShard.Read;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerIndex;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.UnreadablePackException;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.CircuitBreaker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Looks up markers without blocking. The lookups that need the same read share it, and occupy no
 * thread while they wait. Reads that can take long have their own limits, so they delay no other
 * read. Thread-safe.
 */
final class MarkerReadScheduler {
  /**
   * The maximum number of concurrent reads of past windows. Each holds up to four pages of 1 MB.
   */
  private static final int PAST_WINDOW_READS = 4;

  /**
   * The maximum number of concurrent reads of large groups, which covers all shards of three
   * seconds.
   */
  private static final int GROUP_READS = 3 * MarkerPlace.SHARDS;

  private record Lookup(
      CachedShard shard,
      CancelKey subject,
      Consumer<CancelledMessages> onResult,
      Consumer<String> onFailure) {}

  private record ScanKey(CachedShard shard, String target) {}

  private final ShardCache shards;
  private final CancelWatermark watermark;
  private final Consumer<UnreadablePackException> onUnreadable;
  private final BoundedExecutor executor;
  private final Executor pastWindowReads;
  private final Executor groupReads;
  private final CircuitBreaker breaker = new CircuitBreaker();

  /** The lookups that wait for each scheduled or running read. */
  private final Map<Object, List<Lookup>> waiting = new HashMap<>();

  MarkerReadScheduler(
      ShardCache shards,
      CancelWatermark watermark,
      Consumer<UnreadablePackException> onUnreadable,
      MarkerReaders.Threads executors) {
    this.shards = shards;
    this.watermark = watermark;
    this.onUnreadable = onUnreadable;
    this.executor = executors.reads();
    this.pastWindowReads = new BoundedExecutor(executors.longReads(), PAST_WINDOW_READS);
    this.groupReads = new BoundedExecutor(executors.longReads(), GROUP_READS);
  }

  /**
   * Looks up a subject's markers, and calls exactly one of the callbacks. The callback runs on this
   * thread if the markers are cached.
   */
  void lookUp(CancelKey subject, Consumer<CancelledMessages> onResult, Consumer<String> onFailure) {
    advance(new Lookup(shards.of(subject), subject, onResult, onFailure));
  }

  /**
   * Closes the subject's second, and returns its markers. Blocks, but not for the read of a large
   * group, because the caller's thread is shared with other targets. The exception is a group that
   * does not fit in memory, which this thread scans.
   *
   * @throws ServiceUnavailableException if the table is unavailable, or such a read is under way
   */
  CancelledMessages cancelsOf(CancelKey subject) {
    CachedShard shard = shards.of(subject);
    while (!shard.readUpToGroup(subject)) {
      Optional<Object> group = shard.nextRead(subject).map(Read::key);
      if (group.filter(this::isScheduled).isEmpty()) {
        advance(new Lookup(shard, subject, _ -> {}, _ -> {}));
      }
      if (group.isPresent() && group.equals(shard.nextRead(subject).map(Read::key))) {
        throw new ServiceUnavailableException(
            "the many cancels of this target and due second are still being read");
      }
    }
    return shard.cancelsOf(subject, shard.read(List.of(subject)));
  }

  private void advance(Lookup lookup) {
    Optional<Read> read = lookup.shard().nextRead(lookup.subject());
    if (read.isPresent()) {
      await(read.get(), lookup);
    } else {
      lookup
          .shard()
          .cached(lookup.subject())
          .ifPresentOrElse(indexes -> complete(lookup, indexes), () -> awaitScan(lookup));
    }
  }

  private void await(Read read, Lookup lookup) {
    long second = lookup.subject().due().getEpochSecond();
    Optional<String> reason = watermark.reasonToStayOpen(lookup.shard().lane(), second);
    if (reason.isPresent()) {
      lookup.onFailure().accept(reason.get());
      return;
    }
    if (enqueue(read.key(), lookup)) {
      Executor reads =
          switch (read.kind()) {
            case WINDOW -> watermark.hasWindowEnded(second) ? pastWindowReads : executor;
            case SHARD -> executor;
            case GROUP -> groupReads;
          };
      // The read of the write order follows that of the shard without waiting in the queue again.
      Runnable action =
          read.kind() == Read.Kind.SHARD
              ? () -> lookup.shard().readUpToGroup(lookup.subject())
              : read.action();
      start(reads, action, () -> takeWaiting(read.key()), this::advance);
    }
  }

  private void awaitScan(Lookup first) {
    CachedShard shard = first.shard();
    var key = new ScanKey(shard, first.subject().topic());
    if (enqueue(key, first)) {
      Set<CancelKey> scanned = new HashSet<>();
      List<MarkerIndex> found = new ArrayList<>();
      start(
          shard.hasGroupOf(first.subject()) ? groupReads : executor,
          () -> {
            List<CancelKey> subjects = waitingSubjects(key);
            found.addAll(shard.read(subjects));
            scanned.addAll(subjects);
          },
          () -> takeWaiting(key),
          lookup -> {
            if (scanned.contains(lookup.subject())) {
              complete(lookup, found);
            } else {
              awaitScan(lookup);
            }
          });
    }
  }

  /** Starts a read, after which its lookups either continue or fail. */
  private void start(
      Executor reads, Runnable read, Supplier<List<Lookup>> lookups, Consumer<Lookup> onSuccess) {
    Consumer<String> fail =
        cause -> lookups.get().forEach(lookup -> lookup.onFailure().accept(cause));
    Supplier<Boolean> call =
        () -> {
          read.run();
          return true;
        };
    // The read of a group bypasses the circuit breaker. If it became the breaker's probe, it would
    // block all other reads for too long.
    Supplier<Boolean> guarded = reads.equals(groupReads) ? call : () -> withCircuitBreaker(call);
    execute(reads, guarded, _ -> lookups.get().forEach(onSuccess), fail);
  }

  /** Returns whether the caller must start the read. */
  private synchronized boolean enqueue(Object key, Lookup lookup) {
    boolean isFirst = !isScheduled(key);
    waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(lookup);
    return isFirst;
  }

  private synchronized boolean isScheduled(Object key) {
    return waiting.containsKey(key);
  }

  private synchronized List<CancelKey> waitingSubjects(Object key) {
    return Objects.requireNonNull(waiting.get(key)).stream().map(Lookup::subject).toList();
  }

  private synchronized List<Lookup> takeWaiting(Object key) {
    return Objects.requireNonNullElse(waiting.remove(key), List.of());
  }

  private void complete(Lookup lookup, List<MarkerIndex> indexes) {
    CancelKey subject = lookup.subject();
    Supplier<CancelledMessages> cancels = () -> lookup.shard().cancelsOf(subject, indexes);
    if (lookup.shard().needsReadOf(subject)) {
      readAlone(subject.due(), cancels, lookup.onResult(), lookup.onFailure());
    } else {
      lookup.onResult().accept(cancels.get());
    }
  }

  /** Makes a read for one message, after the reads of shards. Calls one of the callbacks once. */
  <T> void readAlone(
      Instant due, Supplier<T> read, Consumer<T> onResult, Consumer<String> onFailure) {
    execute(executor.dueAt(due, due), () -> withCircuitBreaker(read), onResult, onFailure);
  }

  private <T> void execute(
      Executor reads, Supplier<T> read, Consumer<T> onResult, Consumer<String> onFailure) {
    try {
      reads.execute(() -> tryRead(read, onFailure).ifPresent(onResult));
    } catch (RejectedExecutionException e) {
      onFailure.accept("stopping");
    }
  }

  private <T> Optional<T> tryRead(Supplier<T> read, Consumer<String> onFailure) {
    Optional<T> result = Optional.empty();
    String cause = "the marker read was aborted by an unexpected error";
    try {
      result = Optional.of(read.get());
    } catch (RuntimeException e) {
      cause = String.valueOf(e.getMessage());
      if (e instanceof UnreadablePackException unreadable) {
        onUnreadable.accept(unreadable);
      }
    } finally { // Complete the waiting lookups even after an Error.
      if (result.isEmpty()) {
        onFailure.accept(cause);
      }
    }
    return result;
  }

  /**
   * Fails fast while the table is unavailable, because waiting messages occupy shared memory.
   * Throttling and unreadable packs do not trip the breaker: they may affect only one second.
   */
  private <T> T withCircuitBreaker(Supplier<T> reading) {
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
      } catch (ThrottledException | UnreadablePackException e) {
        ticket.onSuccess();
        throw e;
      }
    }
  }
}
