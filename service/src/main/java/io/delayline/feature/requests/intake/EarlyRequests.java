package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies deferred requests by id in the order in which the read-ahead passes them. Otherwise one
 * cancel behind a backfill would make all messages with ids wait for that backfill. Only the index
 * operation runs early. The record stays uncommitted, and polling later stores its replacement.
 *
 * <p>Under overload, a request can be read while its message still waits for the indexer. It then
 * leaves that order and joins the message's batch, so that one lookup serves both. Thread-safe.
 */
final class EarlyRequests {
  private static final int MAX_UNFINISHED = 20_000;

  /** An applied request takes about 100 bytes until polling reaches it. */
  private static final int MAX_APPLIED = 100_000;

  /** Keeps the indexer busy until the next {@link #startNext}. */
  private static final int MAX_RUNNING = 1_000;

  /** A backlog starts in steps of this size, so that its requests share their calls. */
  private static final int MIN_STARTED = 200;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private record Key(RequestTracker assignment, long offset) {}

  private static final class Request {
    final Key key;
    final IndexEntry entry;
    final Instant readAt;
    long retryAtNanos;
    @Nullable IndexOperation operation;
    @Nullable Consumer<Boolean> claimant;

    Request(Key key, IndexEntry entry, Instant readAt) {
      this.key = key;
      this.entry = entry;
      this.readAt = readAt;
    }
  }

  private final IdIndexer indexer;
  private final LongSupplier nanos;

  // A request is in one of these four until polling claims it.
  private final SequencedMap<Key, Request> waiting = new LinkedHashMap<>();
  private final SequencedMap<Key, Request> retrying = new LinkedHashMap<>();
  private final Map<Key, Request> running = new HashMap<>();
  private final Set<Key> applied = new HashSet<>();

  /** The number of requests in {@link #waiting} for each id. */
  private final Map<IndexKey, Integer> waitingById = new HashMap<>();

  /** The requests that were added since the last {@link #joinWaitingMessages}. */
  private final List<Request> added = new ArrayList<>();

  /**
   * Unlike {@link #running}, this excludes the requests that only wait for their events, and those
   * that have joined a message.
   */
  private final AtomicInteger attempts = new AtomicInteger();

  EarlyRequests(IdIndexer indexer, LongSupplier nanos) {
    this.indexer = indexer;
    this.nanos = nanos;
  }

  synchronized boolean hasRoom() {
    return waiting.size() + retrying.size() + running.size() < MAX_UNFINISHED
        && applied.size() < MAX_APPLIED;
  }

  synchronized boolean hasBacklog() {
    return waiting.size() > MAX_RUNNING;
  }

  synchronized void add(RequestTracker assignment, IndexEntry entry, Instant readAt) {
    var key = new Key(assignment, entry.position().origin().offset());
    assignment.pending().add(key.offset());
    var request = new Request(key, entry, readAt);
    removeWaiting(key);
    waiting.put(key, request);
    waitingById.merge(entry.key(), 1, Integer::sum);
    added.add(request);
  }

  private void removeWaiting(Key key) {
    Request request = waiting.remove(key);
    if (request != null) {
      waitingById.computeIfPresent(request.entry.key(), (_, n) -> n == 1 ? null : n - 1);
    }
  }

  /** Call it from the polling thread, after the records of a read-ahead have been dispatched. */
  void joinWaitingMessages() {
    takeJoining().forEach(request -> start(request, () -> {}));
  }

  /** A request must not overtake one with its id, because it could be a repeat of that one. */
  private synchronized List<Request> takeJoining() {
    List<Request> joining = new ArrayList<>();
    for (Request request : added) {
      if (request.equals(waiting.get(request.key))
          && waitingById.getOrDefault(request.entry.key(), 0) == 1
          && indexer.hasWaitingMessage(request.entry, request.readAt)) {
        removeWaiting(request.key);
        running.put(request.key, request);
        joining.add(request);
      }
    }
    added.clear();
    return joining;
  }

  /** Starts waiting requests. Call it from the polling thread, a few times per second. */
  void startNext() {
    if (attempts.get() <= MAX_RUNNING - MIN_STARTED) {
      takeNext().forEach(request -> start(request, attempts::decrementAndGet));
    }
  }

  private synchronized List<Request> takeNext() {
    List<Request> next = new ArrayList<>();
    long now = nanos.getAsLong();
    while (attempts.get() < MAX_RUNNING) {
      boolean retries =
          !retrying.isEmpty() && retrying.firstEntry().getValue().retryAtNanos - now <= 0;
      Map.Entry<Key, Request> first = retries ? retrying.pollFirstEntry() : waiting.firstEntry();
      if (first == null) {
        break;
      }
      removeWaiting(first.getKey());
      running.put(first.getKey(), first.getValue());
      attempts.incrementAndGet();
      next.add(first.getValue());
    }
    return next;
  }

  private void start(Request request, Runnable onAttemptEnded) {
    RequestTracker assignment = request.key.assignment();
    IndexOperation operation = operationOf(request);
    indexer.submitReadAt(
        request.readAt,
        operation,
        assignment::isActive,
        outcome -> {
          onAttemptEnded.run();
          if (!operation.mayStillCancel()) {
            assignment.pending().remove(request.key.offset());
          }
          if (!(outcome instanceof SendOutcome.Acknowledged)) {
            end(request, false);
          }
        });
  }

  /** All attempts share the operation, so that a retry publishes no result twice. */
  private IndexOperation operationOf(Request request) {
    if (request.operation == null) {
      request.operation = indexer.newOperation(request.entry, () -> end(request, true));
      if (request.key.assignment().pending().hasDeferred()) {
        indexer.unanswered().addDeferred(request.operation);
      }
    }
    return request.operation;
  }

  private void end(Request request, boolean succeeded) {
    Consumer<Boolean> claimant;
    synchronized (this) {
      running.remove(request.key);
      claimant = request.claimant;
      if (claimant != null || !request.key.assignment().isActive()) {
        abandon(request);
      } else if (succeeded) {
        applied.add(request.key);
      } else {
        request.retryAtNanos = nanos.getAsLong() + RETRY_DELAY.toNanos();
        retrying.put(request.key, request);
      }
    }
    if (claimant != null) {
      claimant.accept(succeeded);
    }
  }

  /**
   * Hands a request over to polling, once an attempt in progress has ended.
   *
   * @param claimant receives whether the request was applied and its results were published
   */
  void claim(RequestTracker assignment, long offset, Consumer<Boolean> claimant) {
    var key = new Key(assignment, offset);
    boolean wasApplied;
    synchronized (this) {
      Request request = running.get(key);
      if (request != null) {
        request.claimant = claimant;
        return;
      }
      removeWaiting(key);
      Optional.ofNullable(retrying.remove(key)).ifPresent(EarlyRequests::abandon);
      wasApplied = applied.remove(key);
    }
    claimant.accept(wasApplied);
  }

  /** Leaves the requests of revoked partitions to their next owners. */
  synchronized void dropUnowned() {
    waiting.keySet().stream()
        .filter(key -> !key.assignment().isActive())
        .toList()
        .forEach(this::removeWaiting);
    applied.removeIf(key -> !key.assignment().isActive());
  }

  private static void abandon(Request request) {
    if (request.operation != null) {
      request.operation.abandon();
    }
  }
}
