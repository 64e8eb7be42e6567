package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.relay.queue.LingeringBatcher.BatchEntry;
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
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link IndexOperation}s asynchronously. Thread-safe.
 *
 * <p>The protocol is correct in any order, apart from those in {@link UnwrittenEntries}. Records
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

  /** Requests, and messages that are due within this time, go ahead of a backfill. */
  private static final Duration SOON = Duration.ofMinutes(15);

  /** They share this deadline, so under overload neither kind takes the calls of the other. */
  private static final Duration USUAL_WAIT = Duration.ofSeconds(20);

  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);
  private static final Instant NO_DEADLINE = Instant.MAX;

  /** A group takes along the batches whose deadlines are at most this much later. */
  private static final Duration GROUP_SPAN = Duration.ofSeconds(2);

  /**
   * A started batch blocks its id, so its calls go ahead of bulk work and are never paused. Many
   * start at once, so they stay behind requests.
   */
  private static final Duration STARTED_WAIT = Duration.ofSeconds(60);

  private static final class AttemptQueue {
    final List<IndexAttempt> waiting = new ArrayList<>();

    /** The next batch, with the earliest deadline that it has got; null if none is scheduled. */
    @Nullable ScheduledBatch scheduled;

    boolean running;
  }

  private record ScheduledBatch(IdInPartition key, Instant deadline, long sequence) {}

  private static final Comparator<ScheduledBatch> BY_DEADLINE =
      Comparator.comparing(ScheduledBatch::deadline).thenComparingLong(ScheduledBatch::sequence);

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
      start(fill(group));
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
  private final DueTimeLookups dueTimeLookups;
  private final Counter indexed;
  private final UnansweredRequests unanswered;
  private final UnwrittenEntries unwritten = new UnwrittenEntries();
  private final TargetLoads loads = new TargetLoads();
  private final AtomicInteger backlog = new AtomicInteger();

  /** A key is present while one of its batches is scheduled or running. */
  private final Map<IdInPartition, AttemptQueue> queues = new HashMap<>();

  private final NavigableSet<ScheduledBatch> unstarted = new TreeSet<>(BY_DEADLINE);
  private long sequence;

  /**
   * Creates an idle indexer.
   *
   * @param seriesRules creates the rules for a record whose id has a series
   * @param retention how long an entry is kept after it is written and its message is due
   * @param executor runs the table calls by their deadlines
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
    this.dueTimeLookups =
        new DueTimeLookups(
            store, unwritten, sharedReads, cancels.topicLogs(), executor, lingerTimer, wall);
    this.indexed = registry.counter(MeterNames.INDEXED);
    this.unanswered =
        new UnansweredRequests(request ->
            cancels.publishResult(CancelResultEvents.notFound(request, wall.instant()), () -> {}));
  }

  /** Reads the entries that a request by due time can name. See {@link DueTimeLookups#submit}. */
  public void lookUp(
      CancelRequest cancel,
      BooleanSupplier mayStart,
      BiConsumer<DueTimeReader, List<IndexEntry>> onEntries,
      Consumer<SendOutcome> onResult) {
    String target = cancel.subject().topic();
    Instant usual = wall.instant().plus(USUAL_WAIT);
    Instant deadline =
        cancel.replacement().map(MessageId::due).filter(usual::isAfter).orElse(usual);
    dueTimeLookups.submit(
        cancel,
        deadline.plus(shiftOf(target)),
        mayStart,
        onEntries,
        countInLoad(
            IndexEntry.skip(cancel.subject(), cancel.position()),
            Duration.ZERO,
            countInBacklog(onResult)));
  }

  public UnansweredRequests unanswered() {
    return unanswered;
  }

  /** Returns whether further records would only wait here. */
  public boolean isFull() {
    return backlog.get() >= FULL_BACKLOG;
  }

  /** Stops or resumes the calls for records that are not urgent. */
  public void pauseBulkWork(boolean paused) {
    executor.pauseDistantTasks(paused);
  }

  /**
   * Creates the operation for a record without starting it.
   *
   * @param onEventsDone runs once it is complete and its result events are published or dropped
   */
  public IndexOperation newOperation(IndexEntry entry, Runnable onEventsDone) {
    var results = new CancelResults(entry, cancels, unanswered, onEventsDone);
    var operation =
        new IndexOperation(
            entry, store, unwritten, cancels.decider(), seriesRules, wall, retention, results);
    unwritten.add(operation);
    return operation;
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
    IndexEntry entry = operation.entry();
    if (isDistantMessage(entry) && !loads.isBystander(entry.key().topic())) {
      Consumer<SendOutcome> counted = countInLoad(entry, Duration.ZERO, countInBacklog(onResult));
      enqueue(new IndexAttempt(operation, NO_DEADLINE, mayStart, counted));
    } else {
      submitUrgent(operation, mayStart, onResult);
    }
  }

  private boolean isDistantMessage(IndexEntry entry) {
    return entry.kind() == IndexEntry.EntryKind.MESSAGE
        && entry.scheduled().isPresent()
        && entry.due().isAfter(wall.instant().plus(SOON));
  }

  /** Like {@link #submit}, but even a distant message does not yield to other work. */
  public void submitUrgent(
      IndexOperation operation, BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    enqueue(wall.instant(), Duration.ZERO, operation, mayStart, countInBacklog(onResult));
  }

  private Consumer<SendOutcome> countInBacklog(Consumer<SendOutcome> onResult) {
    backlog.incrementAndGet();
    return outcome -> {
      backlog.decrementAndGet();
      onResult.accept(outcome);
    };
  }

  private Consumer<SendOutcome> countInLoad(
      IndexEntry entry, Duration age, Consumer<SendOutcome> onResult) {
    loads.add(entry.key().topic(), age);
    return outcome -> {
      loads.remove(entry.key().topic(), age);
      onResult.accept(outcome);
    };
  }

  /**
   * Like {@link #submitUrgent}, for a record that has waited elsewhere. It keeps its place among
   * the records of its target, and does not count towards {@link #isFull}. A distant message yields
   * to its target's requests, because it may be among the first of a backfill.
   */
  public void submitReadAt(
      Instant readAt,
      IndexOperation operation,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    Duration extraWait = isDistantMessage(operation.entry()) ? USUAL_WAIT : Duration.ZERO;
    enqueue(readAt, extraWait, operation, mayStart, onResult);
  }

  /**
   * Returns what to add to the deadline of a target's call to the index. See {@link TargetLoads}.
   */
  public Duration shiftOf(String target) {
    return loads.shiftOf(target);
  }

  /**
   * Returns whether a request would share the next batch of its id with a single message, without
   * making that batch start sooner.
   */
  public synchronized boolean hasWaitingMessage(IndexEntry request, Instant readAt) {
    AttemptQueue queue = queues.get(IdInPartition.of(request));
    return queue != null
        && queue.scheduled != null
        && !queue
            .scheduled
            .deadline()
            .isAfter(deadline(request, readAt).plus(shiftOf(request.key().topic())))
        && queue.waiting.size() == 1
        && queue.waiting.getFirst().operation().entry().kind() == IndexEntry.EntryKind.MESSAGE;
  }

  /** Goes by a message's delay instead of its remaining time, so that lag changes no order. */
  private static Instant deadline(IndexEntry entry, Instant readAt) {
    if (entry.scheduled().isEmpty()) {
      return readAt.plus(USUAL_WAIT);
    }
    long delay = entry.due().toEpochMilli() - entry.position().timestamp().toEpochMilli();
    return readAt.plusMillis(Math.clamp(delay, SHORTEST_WAIT.toMillis(), USUAL_WAIT.toMillis()));
  }

  private void enqueue(
      Instant readAt,
      Duration extraWait,
      IndexOperation operation,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    IndexEntry entry = operation.entry();
    Consumer<SendOutcome> counted =
        countInLoad(entry, Duration.between(readAt, wall.instant()), onResult);
    Instant deadline = deadline(entry, readAt).plus(extraWait).plus(shiftOf(entry.key().topic()));
    enqueue(new IndexAttempt(operation, deadline, mayStart, counted));
  }

  /** An attempt that is more urgent than those before it schedules their batch again, sooner. */
  private void enqueue(IndexAttempt attempt) {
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
    starter.add(batch);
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

  /**
   * Fills a group whose turn has come with the next batches. Under overload, records are admitted a
   * few at a time, and their small groups would lower the rate when it matters most.
   */
  private synchronized List<ScheduledBatch> fill(List<ScheduledBatch> group) {
    List<ScheduledBatch> filled = new ArrayList<>(group);
    filled.removeIf(batch -> !unstarted.remove(batch));
    int writes = filled.stream().mapToInt(batch -> waitingAttempts(batch.key())).sum();
    while (!filled.isEmpty() && !unstarted.isEmpty()) {
      ScheduledBatch next = unstarted.first();
      writes += waitingAttempts(next.key());
      if (writes > DeadlineBatcher.MAX_WRITES
          || next.deadline().minus(GROUP_SPAN).isAfter(filled.getFirst().deadline())) {
        break;
      }
      filled.add(unstarted.removeFirst());
    }
    filled.sort(BY_DEADLINE);
    return filled;
  }

  private synchronized int waitingAttempts(IdInPartition key) {
    AttemptQueue queue = queues.get(key);
    return queue == null ? 0 : queue.waiting.size();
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
    Instant deadline = scheduled.deadline().equals(NO_DEADLINE) ? NO_DEADLINE : groupDeadline;
    Instant now = wall.instant();
    Instant latest = now.plus(STARTED_WAIT);
    Instant shifted = latest.plus(shiftOf(scheduled.key().id().topic()));
    Executor calls = executor.dueAt(Collections.min(List.of(deadline, latest, shifted)), now);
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
          starter.add(next);
          starter.flushNow(); // These records have already waited for the previous batch.
        });
    advance(loads.takeNewBystanders()).forEach(starter::add);
  }

  /** Schedules the unstarted batches of these targets again, with their head start. */
  private List<ScheduledBatch> advance(Set<String> targets) {
    if (targets.isEmpty()) {
      return List.of();
    }
    Instant now = wall.instant();
    List<ScheduledBatch> advanced = new ArrayList<>();
    synchronized (this) {
      for (ScheduledBatch batch : List.copyOf(unstarted)) {
        String target = batch.key().id().topic();
        if (targets.contains(target) && !batch.deadline().equals(NO_DEADLINE)) {
          Instant deadline = Collections.min(List.of(batch.deadline(), now.plus(shiftOf(target))));
          advanced.add(
              schedule(batch.key(), Objects.requireNonNull(queues.get(batch.key())), deadline));
        }
      }
    }
    return advanced;
  }

  /** Ends the running batch. Removes the key and returns empty if no attempt is waiting. */
  private synchronized Optional<ScheduledBatch> scheduleNext(IdInPartition key) {
    AttemptQueue queue = Objects.requireNonNull(queues.get(key));
    Optional<Instant> deadline =
        queue.waiting.stream().map(IndexAttempt::deadline).min(Comparator.naturalOrder());
    queue.running = false;

    if (deadline.isEmpty()) {
      queues.remove(key);
    }
    return deadline.map(earliest -> schedule(key, queue, earliest));
  }
}
