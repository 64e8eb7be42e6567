package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.relay.queue.LingeringBatcher.BatchEntry;
import io.delayline.runtime.BoundedExecutor;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the attempts of an {@link IdIndexer} in batches. Thread-safe.
 *
 * <p>The protocol is correct in any order, apart from those in {@link UnwrittenEntries}. Records
 * that share an id and a partition nevertheless run in consecutive {@link IndexOperationBatch}es,
 * so that a cancel finds the message just before it and each result is published once. A batch
 * never spans partitions: a message may leave its cancel to a request in the batch, and the
 * request's partition could move to a replica that has read too early.
 *
 * <p>The batches of different ids start in groups, which share their writes and reads. Each call
 * waits in the executor's queue for its target, and a shared one in those of all its targets.
 */
final class IndexBatchScheduler extends DeadlineBatcher<IndexBatchScheduler.ScheduledBatch> {
  static final Instant NO_DEADLINE = Instant.MAX;

  /** Leaves calls for other ids, and keeps one id below DynamoDB's write limit per key. */
  private static final int MAX_BATCH_SIZE = 64;

  /** A group takes along the batches whose deadlines are at most this much later. */
  private static final Duration GROUP_SPAN = Duration.ofSeconds(2);

  /**
   * A started batch blocks its id, so its calls go ahead of bulk work and are never paused. Many
   * start at once, so they stay this far behind the requests of their time.
   */
  private static final Duration STARTED_WAIT = Duration.ofSeconds(40);

  private static final class AttemptQueue {
    final List<IndexAttempt> waiting = new ArrayList<>();

    /** The next batch, with the earliest deadline that it has got; null if none is scheduled. */
    @Nullable ScheduledBatch scheduled;

    boolean running;
  }

  record ScheduledBatch(IdInPartition key, Instant deadline, long sequence) {}

  private static final Comparator<ScheduledBatch> BY_DEADLINE =
      Comparator.comparing(ScheduledBatch::deadline).thenComparingLong(ScheduledBatch::sequence);

  private final IdIndexStore store;
  private final CancelHandler cancels;
  private final SharedIndexReads sharedReads;
  private final BoundedExecutor executor;
  private final InstantSource wall;
  private final Counter indexed;

  /** A key is present while one of its batches is scheduled or running. */
  private final Map<IdInPartition, AttemptQueue> queues = new HashMap<>();

  private final NavigableSet<ScheduledBatch> unstarted = new TreeSet<>(BY_DEADLINE);
  private long sequence;

  IndexBatchScheduler(
      IdIndexStore store,
      CancelHandler cancels,
      SharedIndexReads sharedReads,
      BoundedExecutor executor,
      Executor lingerTimer,
      InstantSource wall,
      Counter indexed) {
    super(executor, lingerTimer, wall);
    this.store = store;
    this.cancels = cancels;
    this.sharedReads = sharedReads;
    this.executor = executor;
    this.wall = wall;
    this.indexed = indexed;
  }

  /** Returns whether the next batch of an id has a single message, and at most this deadline. */
  synchronized boolean hasWaitingMessage(IdInPartition key, Instant deadline) {
    AttemptQueue queue = queues.get(key);
    return queue != null
        && queue.scheduled != null
        && !queue.scheduled.deadline().isAfter(deadline)
        && queue.waiting.size() == 1
        && queue.waiting.getFirst().operation().entry().kind() == IndexEntry.EntryKind.MESSAGE;
  }

  /** An attempt that is more urgent than those before it schedules their batch again, sooner. */
  void enqueue(IndexAttempt attempt) {
    IndexEntry entry = attempt.operation().entry();
    var key = IdInPartition.of(entry);
    ScheduledBatch batch;
    synchronized (this) {
      AttemptQueue queue = queues.computeIfAbsent(key, _ -> new AttemptQueue());
      queue.waiting.add(attempt);
      if (queue.running
          || (queue.scheduled != null
              && !attempt.deadline().isBefore(queue.scheduled.deadline()))) {
        return;
      }
      batch = schedule(key, queue, attempt.deadline());
    }
    add(batch);
  }

  private ScheduledBatch schedule(IdInPartition key, AttemptQueue queue, Instant deadline) {
    unschedule(queue);
    var batch = new ScheduledBatch(key, deadline, sequence++);
    queue.scheduled = batch;
    unstarted.add(batch);
    return batch;
  }

  private void unschedule(AttemptQueue queue) {
    if (queue.scheduled != null) {
      unstarted.remove(queue.scheduled);
      queue.scheduled = null;
    }
  }

  @Override
  protected Instant deadline(ScheduledBatch batch) {
    return batch.deadline();
  }

  @Override
  protected String owner(ScheduledBatch batch) {
    return batch.key().id().topic();
  }

  @Override
  protected synchronized int writes(ScheduledBatch batch) {
    AttemptQueue queue = queues.get(batch.key());
    return queue == null ? 0 : queue.waiting.size();
  }

  /** Starts a group of batches. Until then, their records can be handed over at once. */
  @Override
  protected List<SendOutcome> call(List<BatchEntry<ScheduledBatch, ScheduledBatch>> batch) {
    start(fill(contents(batch)));
    return Collections.nCopies(batch.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  protected void onOutcome(List<ScheduledBatch> group, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Retriable failure) {
      group.forEach(batch -> failWaiting(batch.key(), failure.cause()));
    }
  }

  /**
   * Fills a group whose turn has come with the next batches. Under overload, records are admitted a
   * few at a time, and their small groups would lower the rate when it matters most.
   */
  private synchronized List<ScheduledBatch> fill(List<ScheduledBatch> group) {
    List<ScheduledBatch> filled = new ArrayList<>(group);
    filled.removeIf(batch -> !unstarted.remove(batch));
    int writes = filled.stream().mapToInt(this::writes).sum();
    while (!filled.isEmpty() && !unstarted.isEmpty()) {
      ScheduledBatch next = unstarted.first();
      writes += writes(next);
      if (writes > MAX_WRITES
          || next.deadline().minus(GROUP_SPAN).isAfter(filled.getFirst().deadline())) {
        break;
      }
      filled.add(unstarted.removeFirst());
    }
    filled.sort(BY_DEADLINE);
    return filled;
  }

  private void failWaiting(IdInPartition key, String cause) {
    take(key, Integer.MAX_VALUE)
        .ifPresent(all -> {
          all.forEach(attempt -> attempt.fail(cause));
          endBatch(key, all);
        });
  }

  private void start(List<ScheduledBatch> group) {

    List<IndexOperationBatch> batches =
        group.stream()
            .map(each -> takeBatch(each, group.getFirst().deadline()))
            .flatMap(Optional::stream)
            .toList();
    try {
      new SharedIndexWrites(store)
          .write(
              batches.stream()
                  .flatMap(batch -> batch.attempts().stream())
                  .map(IndexAttempt::operation)
                  .toList());
    } finally { // A batch that never ends would block its id.
      sharedReads.start(batches);
    }
  }

  /**
   * A batch with a deadline continues with that of its group. With its own, it would wait behind
   * groups that have not started, and so would an urgent request for its id.
   */
  private Optional<IndexOperationBatch> takeBatch(ScheduledBatch scheduled, Instant groupDeadline) {
    Instant now = wall.instant();
    Instant due =
        scheduled.deadline().equals(NO_DEADLINE)
            ? Collections.min(List.of(groupDeadline, now.plus(IdIndexer.USUAL_WAIT)))
                .plus(STARTED_WAIT)
            : groupDeadline;
    return take(scheduled.key(), MAX_BATCH_SIZE)
        .map(batch ->
            new IndexOperationBatch(
                started(batch),
                store,
                cancels.decider(),
                cancels.topicLogs(),
                due,
                executor.dueAt(Map.of(owner(scheduled), due), now),
                () -> endBatch(scheduled.key(), batch)));
  }

  private static List<IndexAttempt> started(List<IndexAttempt> batch) {
    List<IndexAttempt> started = new ArrayList<>(batch);
    started.removeIf(attempt -> !attempt.tryStart());
    return started;
  }

  /** Returns empty if a task with an earlier deadline has taken the batch. */
  private synchronized Optional<List<IndexAttempt>> take(IdInPartition key, int limit) {
    AttemptQueue queue = queues.get(key);
    if (queue == null || queue.running) {
      return Optional.empty();
    }
    queue.running = true;
    unschedule(queue);
    List<IndexAttempt> head = queue.waiting.subList(0, Math.min(limit, queue.waiting.size()));
    List<IndexAttempt> batch = List.copyOf(head);
    head.clear();
    return Optional.of(batch);
  }

  private void endBatch(IdInPartition key, List<IndexAttempt> batch) {
    for (IndexAttempt attempt : batch) {
      if (attempt.hasFailed()) {
        attempt.reportOutcome();
      } else if (attempt.operation().isComplete()) {
        indexed.increment();
        attempt.operation().finish();
        attempt.reportOutcome();
      } else {
        enqueue(attempt); // The request has another page of messages.
      }
    }
    scheduleNext(key)
        .ifPresent(next -> {
          add(next);
          flushNow(); // These records have already waited for the previous batch.
        });
  }

  /** Ends the running batch. Removes the key and returns empty if no attempt is waiting. */
  private synchronized Optional<ScheduledBatch> scheduleNext(IdInPartition key) {
    AttemptQueue queue = Objects.requireNonNull(queues.get(key));
    queue.running = false;
    if (queue.waiting.isEmpty()) {
      queues.remove(key);
      return Optional.empty();
    }
    return Optional.of(
        schedule(
            key,
            queue,
            Collections.min(queue.waiting, Comparator.comparing(IndexAttempt::deadline))
                .deadline()));
  }
}
