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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies deferred requests by id when the read-ahead passes them. Otherwise one cancel behind a
 * backfill would make all messages with ids of its target wait for that backfill. For the same
 * reason, it indexes the deferred messages of a target that has few. Only the index operation runs
 * early. The record stays uncommitted, and polling later stores its message.
 *
 * <p>Each target has its own queue and its own room, so that a bulk delays no other target. Under
 * overload, a request can be read while its message still waits for the indexer. It then leaves its
 * queue and joins the message's batch, so that one lookup serves both. Thread-safe.
 */
final class EarlyRequests {
  /**
   * Beyond this total, only targets with few unfinished requests have room, up to twice as many.
   */
  private static final int MAX_UNFINISHED = 20_000;

  /** A target with more unfinished records than this sends a bulk. */
  private static final int FEW = 1_000;

  /** About 12 MB, for a backlog of at least 80 million records. */
  private static final int MAX_APPLIED_BLOCKS = 20_000;

  /** Keeps the indexer busy until the next {@link #startNext}. The targets share it equally. */
  private static final int MAX_RUNNING = 1_000;

  /** A backlog starts when this part of its share is free, so that its requests share calls. */
  private static final int STEP_DIVISOR = 5;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private record Key(RequestTracker assignment, long offset) {}

  private static final class TargetQueue {
    final SequencedSet<Request> waiting = new LinkedHashSet<>();
    final SequencedSet<Request> retrying = new LinkedHashSet<>();
    int unfinished;

    /** Excludes the requests that only wait for their events, and those that joined a message. */
    int attempts;

    boolean hasBacklog() {
      return waiting.size() > FEW;
    }
  }

  /** A request is running while it is in neither set of its queue. */
  private static final class Request {
    final Key key;
    final IndexEntry entry;
    final Instant readAt;
    final TargetQueue queue;
    long retryAtNanos;
    @Nullable IndexOperation operation;
    @Nullable Consumer<Boolean> claimant;

    Request(Key key, IndexEntry entry, Instant readAt, TargetQueue queue) {
      this.key = key;
      this.entry = entry;
      this.readAt = readAt;
      this.queue = queue;
    }
  }

  private final IdIndexer indexer;
  private final LongSupplier nanos;

  // A request is in one of these two until polling claims it.
  private final Map<Key, Request> unfinished = new LinkedHashMap<>();
  private final Map<RequestTracker, OffsetSet> applied = new HashMap<>();

  /** The targets with unfinished requests. */
  private final Map<String, TargetQueue> queues = new LinkedHashMap<>();

  /** The number of waiting requests for each id. */
  private final Map<IndexKey, Integer> waitingById = new HashMap<>();

  /** The requests that were added since the last {@link #joinWaitingMessages}. */
  private final List<Request> added = new ArrayList<>();

  EarlyRequests(IdIndexer indexer, LongSupplier nanos) {
    this.indexer = indexer;
    this.nanos = nanos;
  }

  synchronized boolean hasRoomForRequest(String target) {
    int share = Math.max(FEW, MAX_UNFINISHED / 2 / (queues.size() + 1));
    return (unfinished.size() < MAX_UNFINISHED || unfinishedOf(target) < share) && hasMemory();
  }

  /** A backfill soon finds no room, and is then indexed at the pace of polling. */
  synchronized boolean hasRoomForMessage(String target) {
    return unfinishedOf(target) < FEW && hasMemory();
  }

  private int unfinishedOf(String target) {
    TargetQueue queue = queues.get(target);
    return queue == null ? 0 : queue.unfinished;
  }

  private boolean hasMemory() {
    return unfinished.size() < 2 * MAX_UNFINISHED
        && applied.values().stream().mapToInt(OffsetSet::blocks).sum() < MAX_APPLIED_BLOCKS;
  }

  synchronized boolean hasBacklog() {
    return queues.values().stream().anyMatch(TargetQueue::hasBacklog);
  }

  /** Returns whether a record with this id has not started, and so is unknown to the indexer. */
  synchronized boolean hasWaiting(IndexKey id) {
    return waitingById.containsKey(id);
  }

  synchronized void add(RequestTracker assignment, IndexEntry entry, Instant readAt) {
    var key = new Key(assignment, entry.position().origin().offset());
    if (unfinished.containsKey(key)) {
      return;
    }
    assignment.pending().add(entry.key().topic(), key.offset());
    TargetQueue queue = queues.computeIfAbsent(entry.key().topic(), _ -> new TargetQueue());
    var request = new Request(key, entry, readAt, queue);
    unfinished.put(key, request);
    queue.unfinished++;
    indexer.addBacklog(entry.key().topic(), entry.position());
    queue.waiting.add(request);
    waitingById.merge(entry.key(), 1, Integer::sum);
    added.add(request);
  }

  /** Returns false if the request is running. */
  private boolean dequeue(Request request) {
    if (request.queue.waiting.remove(request)) {
      waitingById.computeIfPresent(request.entry.key(), (_, n) -> n == 1 ? null : n - 1);
      return true;
    }
    return request.queue.retrying.remove(request);
  }

  private void forget(Request request) {
    unfinished.remove(request.key);
    indexer.removeBacklog(request.entry.key().topic());
    if (--request.queue.unfinished == 0) {
      queues.remove(request.entry.key().topic());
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
      if (request.queue.waiting.contains(request)
          && waitingById.getOrDefault(request.entry.key(), 0) == 1
          && indexer.hasWaitingMessage(request.entry, request.readAt)) {
        dequeue(request);
        joining.add(request);
      }
    }
    added.clear();
    return joining;
  }

  /**
   * Starts waiting requests. Call it from the polling thread, a few times per second.
   *
   * @param pausesBacklogs whether to leave out the targets that have a backlog
   */
  void startNext(boolean pausesBacklogs) {
    takeNext(pausesBacklogs).forEach(request -> start(request, () -> endAttempt(request)));
  }

  private synchronized List<Request> takeNext(boolean pausesBacklogs) {
    List<Request> next = new ArrayList<>();
    for (TargetQueue queue : queues.values()) {
      int share = Math.ceilDiv(MAX_RUNNING, queues.size());
      if (queue.attempts <= share - share / STEP_DIVISOR
          && !(pausesBacklogs && queue.hasBacklog())) {
        takeFrom(queue, share, next);
      }
    }
    return next;
  }

  private void takeFrom(TargetQueue queue, int share, List<Request> next) {
    long now = nanos.getAsLong();
    while (queue.attempts < share) {
      boolean retries =
          !queue.retrying.isEmpty() && queue.retrying.getFirst().retryAtNanos - now <= 0;
      if (!retries && queue.waiting.isEmpty()) {
        return;
      }
      Request request = (retries ? queue.retrying : queue.waiting).getFirst();
      dequeue(request);
      queue.attempts++;
      next.add(request);
    }
  }

  private synchronized void endAttempt(Request request) {
    request.queue.attempts--;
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
      if (request.entry.kind() == IndexEntry.EntryKind.REQUEST
          && request.key.assignment().pending().hasDeferred(request.entry.key().topic())) {
        indexer.unanswered().addDeferred(request.operation);
      }
    }
    return request.operation;
  }

  private void end(Request request, boolean succeeded) {
    RequestTracker assignment = request.key.assignment();
    Consumer<Boolean> claimant;
    synchronized (this) {
      claimant = request.claimant;
      if (claimant != null || !assignment.isActive()) {
        abandon(request);
      } else if (succeeded) {
        forget(request);
        applied.computeIfAbsent(assignment, _ -> new OffsetSet()).add(request.key.offset());
      } else {
        request.retryAtNanos = nanos.getAsLong() + RETRY_DELAY.toNanos();
        request.queue.retrying.add(request);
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
    boolean wasApplied;
    synchronized (this) {
      Request request = unfinished.get(new Key(assignment, offset));
      if (request != null && !dequeue(request)) {
        request.claimant = claimant;
        return;
      } else if (request != null) {
        abandon(request);
      }
      OffsetSet offsets = applied.get(assignment);
      wasApplied = offsets != null && offsets.remove(offset);
    }
    claimant.accept(wasApplied);
  }

  /** Leaves the requests of revoked partitions to their next owners. */
  synchronized void dropUnowned() {
    for (Request request : List.copyOf(unfinished.values())) {
      if (!request.key.assignment().isActive() && dequeue(request)) {
        abandon(request);
      }
    }
    applied.keySet().removeIf(assignment -> !assignment.isActive());
  }

  private void abandon(Request request) {
    forget(request);
    if (request.operation != null) {
      request.operation.abandon();
    }
  }
}
