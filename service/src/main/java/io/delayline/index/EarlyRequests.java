package io.delayline.index;

import io.delayline.model.RecordOrigin;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies deferred requests by id before polling reaches them, because their messages may be due
 * soon. Only the index operation runs early. The record stays uncommitted, and polling later stores
 * its replacement, so dropping or repeating a request here loses and duplicates no message. {@link
 * #advance} runs on the polling thread, so it visits only the requests that change. Thread-safe.
 */
public final class EarlyRequests {
  /** Requests without a deadline are admitted up to this number, others up to twice as many. */
  private static final int MAX_REQUESTS = 20_000;

  /** Likewise for running requests. It keeps the indexer busy until the next {@link #advance}. */
  private static final int MAX_RUNNING = 500;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** A longer wait would fill the limit on uncommitted records and stop the read-ahead. */
  private static final Duration MAX_COMMIT_DELAY = Duration.ofSeconds(2);

  static final class Request {
    final IndexEntry entry;
    final RecordOrigin origin;
    final long sequence;
    final Instant readAt;
    Instant deadline;
    Instant retryAt = Instant.MIN;
    boolean isRunning;
    @Nullable IndexOperation operation;
    @Nullable Consumer<Boolean> claimant;

    Request(IndexEntry entry, long sequence, Instant readAt, Instant deadline) {
      this.entry = entry;
      this.origin = entry.position().origin();
      this.sequence = sequence;
      this.readAt = readAt;
      this.deadline = deadline;
    }

    boolean isUrgent() {
      return !deadline.equals(IndexDeadlines.NONE);
    }

    int limitFactor() {
      return isUrgent() ? 2 : 1;
    }
  }

  private final IdIndexer indexer;
  private final IndexDeadlines deadlines;
  private final InstantSource wall;
  private final Map<IndexEntry, Request> requests = new LinkedHashMap<>();

  /** The same requests by the hash of their id, as {@link IndexDeadlines} reports it. */
  private final Map<Integer, Set<Request>> byId = new HashMap<>();

  // A request that is not running is in one of these three sets.
  private final NavigableSet<Request> ready = sortedBy(each -> each.deadline);
  private final NavigableSet<Request> retrying = sortedBy(each -> each.retryAt);

  /** Requests that are kept only so that polling does not repeat them. They need no place. */
  private final Set<Request> applied = new LinkedHashSet<>();

  /**
   * Each partition's urgent requests, by offset. An outdated request is removed when it reaches the
   * head of its queue.
   */
  private final Map<Map.Entry<String, Integer>, Queue<Request>> urgent = new LinkedHashMap<>();

  private long offered;
  private int running;

  EarlyRequests(IdIndexer indexer, IndexDeadlines deadlines, InstantSource wall) {
    this.indexer = indexer;
    this.deadlines = deadlines;
    this.wall = wall;
  }

  private static NavigableSet<Request> sortedBy(Function<Request, Instant> time) {
    return new TreeSet<>(Comparator.comparing(time).thenComparingLong(each -> each.sequence));
  }

  /** Adds a request that the read-ahead has passed. If there is no room, it waits for polling. */
  public synchronized void offer(IndexEntry entry) {
    var request = new Request(entry, offered++, wall.instant(), deadlines.register(entry));
    if (requests.size() - applied.size() < MAX_REQUESTS * request.limitFactor()
        && requests.putIfAbsent(entry, request) == null) {
      byId.computeIfAbsent(entry.key().hashCode(), _ -> LinkedHashSet.newLinkedHashSet(1))
          .add(request);
      ready.add(request);
      holdCommitIfUrgent(request);
    }
  }

  private void holdCommitIfUrgent(Request request) {
    if (request.isUrgent()) {
      urgent
          .computeIfAbsent(
              Map.entry(request.origin.topic(), request.origin.partition()),
              _ -> new PriorityQueue<>(Comparator.comparingLong(each -> each.origin.offset())))
          .add(request);
    }
  }

  /**
   * Starts the most urgent waiting requests. Call it from one thread, a few times per second.
   *
   * @param lagging whether polling may still reach requests that were applied
   * @return each partition's first urgent request that a commit should not pass yet, so that the
   *     next owner finds it after a crash
   */
  public List<RecordOrigin> advance(boolean lagging) {
    Instant now = wall.instant();
    for (Request request : takeNext(now, lagging, !indexer.isBusyWithRequests())) {
      indexer.runEarly(operationOf(request), request.deadline, () -> end(request, false));
    }
    return firstUnfinished(now);
  }

  /** Bulk requests wait while polling works through others: it would only do the same work. */
  synchronized List<Request> takeNext(Instant now, boolean lagging, boolean includeBulk) {
    if (!lagging || requests.size() > MAX_REQUESTS * 3 / 2) {
      List.copyOf(applied).forEach(this::remove);
    }
    // Updates the deadlines, because a message can be read after the request that cancels it.
    for (int id : deadlines.takeHurriedIds()) {
      byId.getOrDefault(id, Set.of()).forEach(request -> updateDeadline(request, now));
    }
    while (!retrying.isEmpty() && !retrying.first().retryAt.isAfter(now)) {
      ready.add(retrying.removeFirst());
    }
    List<Request> next = new ArrayList<>();
    while (!ready.isEmpty()
        && (includeBulk || ready.first().isUrgent())
        && running < MAX_RUNNING * ready.first().limitFactor()) {
      next.add(ready.removeFirst());
      next.getLast().isRunning = true;
      running++;
    }
    return next;
  }

  private void updateDeadline(Request request, Instant now) {
    Instant deadline = deadlines.forKnownMessage(request.entry.key(), now);
    if (deadline.isBefore(request.deadline)) {
      boolean wasReady = ready.remove(request);
      request.deadline = deadline;
      if (wasReady) {
        ready.add(request);
      }
      holdCommitIfUrgent(request);
    }
  }

  synchronized List<RecordOrigin> firstUnfinished(Instant now) {
    Instant since = now.minus(MAX_COMMIT_DELAY);
    for (Queue<Request> queue : urgent.values()) {
      while (!queue.isEmpty()
          && !(isUnfinished(queue.element()) && queue.element().readAt.isAfter(since))) {
        queue.remove();
      }
    }
    urgent.values().removeIf(Queue::isEmpty);
    return urgent.values().stream().map(queue -> queue.element().origin).toList();
  }

  private boolean isUnfinished(Request request) {
    return request.equals(requests.get(request.entry)) && !applied.contains(request);
  }

  /** All attempts share the operation, so that a retry publishes no result twice. */
  private synchronized IndexOperation operationOf(Request request) {
    if (request.operation == null) {
      request.operation = indexer.newOperation(request.entry, () -> end(request, true));
    }
    return request.operation;
  }

  /**
   * Returns the urgent requests that the next owner must find again after a handover. Bulk requests
   * can be far behind, and reading up to them again would make short delays late.
   */
  public synchronized List<RecordOrigin> unfinished() {
    return requests.values().stream()
        .filter(each -> each.isUrgent() && isUnfinished(each))
        .map(each -> each.origin)
        .toList();
  }

  void end(Request request, boolean succeeded) {
    Consumer<Boolean> claimant;
    synchronized (this) {
      running--;
      request.isRunning = false;
      request.operation = succeeded ? null : request.operation;
      request.retryAt = wall.instant().plus(RETRY_DELAY);
      claimant = request.claimant;
      if (claimant == null) {
        (succeeded ? applied : retrying).add(request);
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
  void claim(IndexEntry entry, Consumer<Boolean> claimant) {
    boolean wasApplied;
    synchronized (this) {
      Request request = requests.get(entry);
      wasApplied = request != null && remove(request);
      if (request != null && request.isRunning) {
        request.claimant = claimant;
        return;
      }
    }
    claimant.accept(wasApplied);
  }

  /** Returns whether the request was applied. */
  private boolean remove(Request request) {
    requests.remove(request.entry);
    byId.computeIfPresent(
        request.entry.key().hashCode(),
        (_, same) -> same.remove(request) && same.isEmpty() ? null : same);
    ready.remove(request);
    retrying.remove(request);
    return applied.remove(request);
  }
}
