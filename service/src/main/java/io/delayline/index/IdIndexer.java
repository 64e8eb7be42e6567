package io.delayline.index;

import io.delayline.cancel.CancelHandler;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.queue.DeadlineBatcher;
import io.delayline.queue.LingeringBatcher.BatchEntry;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link IndexOperation}s asynchronously. Thread-safe.
 *
 * <p>The protocol is correct in any order, apart from the one in {@link UnwrittenRequests}. Records
 * that share an id and a partition nevertheless run in consecutive {@link IndexOperationBatch}es,
 * so that a cancel finds the message just before it and each result is published once. A batch
 * never spans partitions: a message may leave its cancel to a request in the batch, and the
 * request's partition could move to a replica that has read too early. The batches of different ids
 * start in groups, which share their writes and reads.
 */
public final class IdIndexer {
  /** Leaves calls for other ids, and keeps one id below DynamoDB's write limit per key. */
  private static final int MAX_BATCH_SIZE = 64;

  /** Enough to keep all calls busy between two polls, and few enough to finish in a handover. */
  private static final int FULL_BACKLOG = 1_000;

  private static final int BUSY_REQUESTS = 100;

  /**
   * A started batch blocks its id, so its calls go ahead of bulk work and are never paused. Many
   * start at once, so they stay behind an occasional request.
   */
  private static final Duration STARTED_WAIT = Duration.ofSeconds(60);

  private record QueueKey(IndexKey id, String delayTopic, int partition) {}

  private static final class AttemptQueue {
    final List<IndexAttempt> waiting = new ArrayList<>();

    /** The earliest deadline with which the next batch is scheduled; null if it is not. */
    @Nullable Instant scheduled;

    boolean running;
  }

  private record ScheduledBatch(QueueKey key, Instant deadline) {}

  /** Starts batches in groups. Until then, their records can be handed over at once. */
  private final class BatchStarter extends DeadlineBatcher<ScheduledBatch> {
    BatchStarter(Executor lingerTimer) {
      super(executor, lingerTimer, wall);
    }

    @Override
    protected Instant deadline(ScheduledBatch batch) {
      return batch.deadline();
    }

    @Override
    protected int writes(ScheduledBatch batch) {
      return waitingAttempts(batch.key());
    }

    @Override
    protected List<SendOutcome> call(List<BatchEntry<ScheduledBatch, ScheduledBatch>> batch) {
      List<ScheduledBatch> group = contents(batch);
      start(group);
      return Collections.nCopies(group.size(), SendOutcome.ACKNOWLEDGED);
    }

    @Override
    protected void onOutcome(List<ScheduledBatch> group, SendOutcome outcome) {
      if (outcome instanceof SendOutcome.Retriable failure) {
        group.forEach(batch -> failWaiting(batch.key(), failure.cause()));
      }
    }
  }

  private final IdIndexStore store;
  private final CancelHandler cancels;
  private final Function<IndexEntry, CancelRules> seriesRules;
  private final InstantSource wall;
  private final Duration retention;
  private final BoundedExecutor executor;
  private final BatchStarter starter;
  private final SharedIndexReads sharedReads;
  private final Counter indexed;
  private final IndexDeadlines deadlines;
  private final EarlyRequests early;
  private final UnwrittenRequests unwritten = new UnwrittenRequests();
  private final AtomicInteger backlog = new AtomicInteger();
  private final AtomicInteger requestBacklog = new AtomicInteger();

  /** A key is present while one of its batches is scheduled or running. */
  private final Map<QueueKey, AttemptQueue> queues = new HashMap<>();

  /**
   * Creates an idle indexer.
   *
   * @param seriesRules creates the rules for a record whose id has a series
   * @param retention how long an entry is kept after it is written and its message is due
   * @param executor runs the table calls by their {@link IndexDeadlines}
   * @param lingerTimer ends the wait of entries for a shared write
   */
  public IdIndexer(
      IdIndexStore store,
      CancelHandler cancels,
      Function<IndexEntry, CancelRules> seriesRules,
      InstantSource wall,
      Duration retention,
      BoundedExecutor executor,
      Executor lingerTimer,
      MeterRegistry registry) {
    this.store = store;
    this.cancels = cancels;
    this.seriesRules = seriesRules;
    this.wall = wall;
    this.retention = retention;
    this.executor = executor;
    this.starter = new BatchStarter(lingerTimer);
    this.sharedReads = new SharedIndexReads(store);
    this.indexed = registry.counter(MeterNames.INDEXED);
    this.deadlines = new IndexDeadlines(wall);
    this.early = new EarlyRequests(this, deadlines, wall);
  }

  public EarlyRequests earlyRequests() {
    return early;
  }

  /** Returns whether further records would only wait here. */
  public boolean isFull() {
    return backlog.get() >= FULL_BACKLOG;
  }

  /** Stops or resumes the calls for records that are not urgent. */
  public void pauseBulkWork(boolean paused) {
    executor.pauseDistantTasks(paused);
  }

  boolean isBusyWithRequests() {
    return requestBacklog.get() >= BUSY_REQUESTS;
  }

  /**
   * Creates the operation for a record without starting it.
   *
   * @param onEventsDone runs once it is complete and its result events are published or dropped
   */
  public IndexOperation newOperation(IndexEntry entry, Runnable onEventsDone) {
    unwritten.add(entry);
    return new IndexOperation(
        entry, store, unwritten, cancels, seriesRules.apply(entry), wall, retention, onEventsDone);
  }

  /**
   * Runs an operation without blocking.
   *
   * @param mayStart is asked before each batch of the operation; if it refuses, the attempt fails
   * @param onResult receives {@link SendOutcome.Acknowledged} once the operation is complete, or
   *     {@link SendOutcome.Retriable} if it must be submitted again
   */
  public void submit(
      IndexOperation operation, BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    early.claim(
        operation.entry(),
        applied -> {
          if (applied && mayStart.getAsBoolean()) {
            operation.skip();
            onResult.accept(SendOutcome.ACKNOWLEDGED);
          } else {
            run(operation, mayStart, onResult);
          }
        });
  }

  private void run(
      IndexOperation operation, BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    int requests = operation.entry().kind() == IndexEntry.EntryKind.REQUEST ? 1 : 0;
    backlog.incrementAndGet();
    requestBacklog.addAndGet(requests);
    enqueue(
        new IndexAttempt(
            operation,
            deadlines.register(operation.entry()),
            mayStart,
            outcome -> {
              backlog.decrementAndGet();
              requestBacklog.addAndGet(-requests);
              onResult.accept(outcome);
            }));
  }

  void runEarly(IndexOperation operation, Instant deadline, Runnable onFailure) {
    enqueue(
        new IndexAttempt(
            operation,
            deadline,
            () -> true,
            outcome -> {
              if (!(outcome instanceof SendOutcome.Acknowledged)) {
                onFailure.run();
              }
            }));
  }

  /** An attempt that is more urgent than those before it schedules their batch again, sooner. */
  private void enqueue(IndexAttempt attempt) {
    IndexEntry entry = attempt.operation().entry();
    RecordOrigin origin = entry.position().origin();
    var key = new QueueKey(entry.key(), origin.topic(), origin.partition());
    synchronized (this) {
      AttemptQueue queue = queues.computeIfAbsent(key, _ -> new AttemptQueue());
      queue.waiting.add(attempt);
      if (queue.running
          || (queue.scheduled != null && !attempt.deadline().isBefore(queue.scheduled))) {
        return;
      }
      queue.scheduled = attempt.deadline();
    }
    starter.add(new ScheduledBatch(key, attempt.deadline()));
  }

  private synchronized int waitingAttempts(QueueKey key) {
    AttemptQueue queue = queues.get(key);
    return queue == null ? 0 : queue.waiting.size();
  }

  private void failWaiting(QueueKey key, String cause) {
    take(key, Integer.MAX_VALUE)
        .ifPresent(all -> {
          all.forEach(attempt -> attempt.fail(cause));
          endBatch(key, all);
        });
  }

  private void start(List<ScheduledBatch> group) {
    Instant first = group.getFirst().deadline();
    List<IndexOperationBatch> batches =
        group.stream().map(each -> takeBatch(each, first)).flatMap(Optional::stream).toList();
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
    Instant deadline =
        scheduled.deadline().equals(IndexDeadlines.NONE) ? IndexDeadlines.NONE : groupDeadline;
    Instant now = wall.instant();
    Executor calls = executor.dueAt(IndexDeadlines.earlier(deadline, now.plus(STARTED_WAIT)), now);
    return take(scheduled.key(), MAX_BATCH_SIZE)
        .map(batch ->
            new IndexOperationBatch(
                batch.stream().filter(IndexAttempt::tryStart).toList(),
                store,
                cancels.decider(),
                cancels.topicLogs(),
                calls,
                () -> endBatch(scheduled.key(), batch)));
  }

  /** Returns empty if a task with an earlier deadline has taken the batch. */
  private synchronized Optional<List<IndexAttempt>> take(QueueKey key, int limit) {
    AttemptQueue queue = queues.get(key);
    if (queue == null || queue.running) {
      return Optional.empty();
    }
    queue.running = true;
    List<IndexAttempt> head = queue.waiting.subList(0, Math.min(limit, queue.waiting.size()));
    List<IndexAttempt> batch = List.copyOf(head);
    head.clear();
    return Optional.of(batch);
  }

  private void endBatch(QueueKey key, List<IndexAttempt> batch) {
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
    nextDeadline(key)
        .ifPresent(deadline -> {
          starter.add(new ScheduledBatch(key, deadline));
          starter.flushNow(); // These records have already waited for the previous batch.
        });
  }

  /** Ends the running batch. Removes the key and returns empty if no attempt is waiting. */
  private synchronized Optional<Instant> nextDeadline(QueueKey key) {
    AttemptQueue queue = Objects.requireNonNull(queues.get(key));
    Optional<Instant> deadline =
        queue.waiting.stream().map(IndexAttempt::deadline).min(Comparator.naturalOrder());
    queue.running = false;
    queue.scheduled = deadline.orElse(null);
    if (deadline.isEmpty()) {
      queues.remove(key);
    }
    return deadline;
  }
}
