package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs {@link IndexOperation}s asynchronously. It gives each a deadline, which orders it among
 * those of its target. The executor serves the targets in turn. Thread-safe.
 */
public final class IdIndexer {
  /** Enough to keep all calls busy between two polls, and few enough to finish in a handover. */
  private static final int FULL_BACKLOG = 1_000;

  /** Requests, and messages that are due within this time, go ahead of a backfill. */
  private static final Duration SOON = Duration.ofMinutes(15);

  /** They share this deadline, so under overload neither kind takes the calls of the other. */
  static final Duration USUAL_WAIT = Duration.ofSeconds(20);

  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);

  private final IdIndexStore store;
  private final CancelHandler cancels;
  private final Function<IndexEntry, CancelRules> seriesRules;
  private final InstantSource wall;
  private final Duration retention;
  private final BoundedExecutor executor;
  private final IndexBatchScheduler batches;
  private final DueTimeLookups dueTimeLookups;
  private final UnansweredRequests unanswered;
  private final UnwrittenEntries unwritten = new UnwrittenEntries();
  private final AtomicInteger backlog = new AtomicInteger();

  /**
   * Creates an idle indexer.
   *
   * @param seriesRules creates the rules for a record whose id has a series
   * @param retention how long an entry is kept after it is written and its message is due
   * @param executor runs the table calls, with a queue for each target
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
    var sharedReads = new SharedIndexReads(store, executor, wall);
    this.batches =
        new IndexBatchScheduler(
            store,
            cancels,
            sharedReads,
            executor,
            lingerTimer,
            wall,
            registry.counter(MeterNames.INDEXED));
    this.dueTimeLookups =
        new DueTimeLookups(
            store, unwritten, sharedReads, cancels.topicLogs(), executor, lingerTimer, wall);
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
    Instant usual = wall.instant().plus(USUAL_WAIT);
    Instant deadline =
        cancel.replacement().map(MessageId::due).filter(usual::isAfter).orElse(usual);
    dueTimeLookups.submit(
        cancel,
        deadline,
        mayStart,
        onEntries,
        counted(cancel.subject().topic(), cancel.position(), onResult));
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
    // In a lag, the record precedes those that were read ahead, and can save them their lookups.
    Instant written = Collections.min(List.of(wall.instant(), entry.position().timestamp()));
    Instant deadline =
        isDistantMessage(entry) ? IndexBatchScheduler.NO_DEADLINE : deadline(entry, written);
    submitBy(
        deadline, operation, mayStart, counted(entry.key().topic(), entry.position(), onResult));
  }

  private boolean isDistantMessage(IndexEntry entry) {
    return entry.kind() == IndexEntry.EntryKind.MESSAGE
        && entry.scheduled().isPresent()
        && entry.due().isAfter(wall.instant().plus(SOON));
  }

  /** Like {@link #submit}, but even a distant message does not yield to other work. */
  public void submitUrgent(
      IndexOperation operation, BooleanSupplier mayStart, Consumer<SendOutcome> onResult) {
    IndexEntry entry = operation.entry();
    submitBy(
        deadline(entry, wall.instant()),
        operation,
        mayStart,
        counted(entry.key().topic(), entry.position(), onResult));
  }

  private Consumer<SendOutcome> counted(
      String target, RecordPosition record, Consumer<SendOutcome> onResult) {
    backlog.incrementAndGet();
    addBacklog(target, record);
    return outcome -> {
      backlog.decrementAndGet();
      removeBacklog(target);
      onResult.accept(outcome);
    };
  }

  /**
   * Counts a record that waits elsewhere, until {@link #removeBacklog}. Its age is bounded, so that
   * a wrong timestamp cannot give its target all spare turns, or none.
   */
  public void addBacklog(String target, RecordPosition record) {
    long now = wall.millis();
    long written = Math.clamp(record.timestamp().toEpochMilli(), now - USUAL_WAIT.toMillis(), now);
    executor.addBacklog(target, Instant.ofEpochMilli(written));
  }

  public void removeBacklog(String target) {
    executor.removeBacklog(target);
  }

  /**
   * Like {@link #submitUrgent}, for a record that has waited elsewhere, and that the caller counts
   * with {@link #addBacklog}. It keeps its place among the records of its target, and does not
   * count towards {@link #isFull}. A distant message yields to its target's requests, because it
   * may be among the first of a backfill.
   */
  public void submitReadAt(
      Instant readAt,
      IndexOperation operation,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    Duration extraWait = isDistantMessage(operation.entry()) ? USUAL_WAIT : Duration.ZERO;
    submitBy(deadline(operation.entry(), readAt).plus(extraWait), operation, mayStart, onResult);
  }

  private void submitBy(
      Instant deadline,
      IndexOperation operation,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    batches.enqueue(new IndexAttempt(operation, deadline, mayStart, onResult));
  }

  /**
   * Returns whether a request would share the next batch of its id with a single message, without
   * making that batch start sooner.
   */
  public boolean hasWaitingMessage(IndexEntry request, Instant readAt) {
    return batches.hasWaitingMessage(IdInPartition.of(request), deadline(request, readAt));
  }

  /** Goes by a message's delay instead of its remaining time, so that lag changes no order. */
  private static Instant deadline(IndexEntry entry, Instant readAt) {
    if (entry.scheduled().isEmpty()) {
      return readAt.plus(USUAL_WAIT);
    }
    long delay = entry.due().toEpochMilli() - entry.position().timestamp().toEpochMilli();
    return readAt.plusMillis(Math.clamp(delay, SHORTEST_WAIT.toMillis(), USUAL_WAIT.toMillis()));
  }
}
