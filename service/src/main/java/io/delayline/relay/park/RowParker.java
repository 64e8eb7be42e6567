package io.delayline.relay.park;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CircuitBreaker;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows to the table under a rate limit, then runs the {@link LateWriteCheck}.
 *
 * <p>Rows that cannot be written now overflow to the delay queue and are routed again when
 * received, so a slow table blocks no caller. A write with an unknown outcome, or a failed frontier
 * read, counts against a circuit breaker. While the breaker is open, one row at a time probes the
 * table. Thread-safe.
 */
public final class RowParker {
  private final ParkedStore store;
  private final LateWriteCheck lateWriteCheck;
  private final QueueWriter queue;
  private final AdaptiveRateLimiter rateLimiter;
  private final ShardCountCache shards;
  private final InstantSource wallClock;
  private final Route.Limits limits;
  private final ParkMetrics metrics;
  private final Runnable onOverflow;
  private final CircuitBreaker breaker = new CircuitBreaker();

  /**
   * @param onOverflow runs after a send that may have put records into SQS long before they are due
   */
  public RowParker(
      ParkedStore store,
      CheckpointStore checkpoints,
      AdaptiveRateLimiter rateLimiter,
      ShardCountCache shards,
      RowRollback rollback,
      QueueWriter queue,
      InstantSource wallClock,
      Route.Limits limits,
      ParkMetrics metrics,
      Runnable onOverflow) {
    this.store = store;
    this.lateWriteCheck = new LateWriteCheck(checkpoints, rollback, queue, shards, metrics);
    this.queue = queue;
    this.rateLimiter = rateLimiter;
    this.shards = shards;
    this.wallClock = wallClock;
    this.limits = limits;
    this.metrics = metrics;
    this.onOverflow = onOverflow;
  }

  /** Splits rows into batches that each fit one write call, and keeps their order. */
  public List<List<ParkedRow>> batches(List<ParkedRow> rows) {
    return BatchSplitter.split(
            rows,
            row -> row.bundle().size() + ParkedRow.OVERHEAD_BYTES,
            ParkedStore.MAX_BATCH,
            ParkedStore.MAX_BATCH_BYTES)
        .stream()
        .flatMap(batch -> splitAtDuplicateKeys(batch).stream())
        .toList();
  }

  /** Duplicates of a bundle have the same key, and DynamoDB rejects a batch that repeats a key. */
  private static List<List<ParkedRow>> splitAtDuplicateKeys(List<ParkedRow> batch) {
    List<List<ParkedRow>> parts = new ArrayList<>();
    Set<RowKey> keys = new HashSet<>();
    for (ParkedRow row : batch) {
      if (parts.isEmpty() || !keys.add(row.rowKey())) {
        parts.add(new ArrayList<>());
        keys.clear();
        keys.add(row.rowKey());
      }
      parts.getLast().add(row);
    }
    return parts;
  }

  /**
   * Parks one batch and returns one outcome per row, in order: {@link SendOutcome.Acknowledged} if
   * the bundle is in the table or the delay queue, {@link SendOutcome.PermanentFailure} if it was
   * permanently rejected. Never throws.
   */
  public List<SendOutcome> park(List<ParkedRow> batch) {
    return park(batch, () -> true);
  }

  /**
   * Like {@link #park(List)}, but can end early. Parking a batch takes several calls, and a
   * partition handover waits only as long as one call can take.
   *
   * @param isOwned once it returns false, rows that are not stored anywhere fail instead of
   *     overflowing
   */
  public List<SendOutcome> park(List<ParkedRow> batch, BooleanSupplier isOwned) {
    List<ParkAttempt> attempts = batch.stream().map(ParkAttempt::new).toList();
    write(attempts.stream().filter(this::admit).toList());
    enqueue(attempts.stream().filter(attempt -> attempt.outcome == null).toList(), isOwned);
    return attempts.stream().map(ParkAttempt::outcome).toList();
  }

  /**
   * Sends one batch straight to the delay queue, unless it has references: they cost the table
   * little, and only promotion batches them for their {@link io.delayline.relay.BundleHandler}.
   * Returns outcomes as {@link #park} does.
   */
  public List<SendOutcome> overflow(List<ParkedRow> batch) {
    return overflow(batch, () -> true);
  }

  /** Like {@link #overflow(List)}, and ends early as {@link #park(List, BooleanSupplier)} does. */
  public List<SendOutcome> overflow(List<ParkedRow> batch, BooleanSupplier isOwned) {
    if (batch.stream().anyMatch(row -> row.bundle().isReference())) {
      return park(batch, isOwned);
    }
    List<ParkAttempt> attempts = batch.stream().map(ParkAttempt::new).toList();
    enqueue(attempts, isOwned);
    return attempts.stream().map(ParkAttempt::outcome).toList();
  }

  private boolean admit(ParkAttempt attempt) {
    return shards.isKnown()
        && needsParking(attempt.row)
        && rateLimiter.tryAcquire(AdaptiveRateLimiter.writeUnits(attempt.row.bundle()));
  }

  /** A row that waited for its batch may by now be due soon enough for the delay queue. */
  private boolean needsParking(ParkedRow row) {
    Instant due = row.bundle().isReference() ? row.key().start() : row.due();
    return Route.of(due, wallClock.instant(), limits) instanceof Route.Park;
  }

  private void write(List<ParkAttempt> candidates) {
    if (!candidates.isEmpty()) {
      breaker.tryAcquire().ifPresent(permit -> write(candidates, permit));
    }
  }

  private void write(List<ParkAttempt> candidates, CircuitBreaker.CallPermit permit) {
    try (permit) {
      List<ParkAttempt> tried = permit.isProbe() ? candidates.subList(0, 1) : candidates;
      Instant start = wallClock.instant();
      boolean responded = put(tried);
      boolean frontierRead =
          checkLateWrites(
              tried.stream().filter(attempt -> attempt.state == WriteState.WRITTEN).toList());
      if (responded && frontierRead) {
        permit.onSuccess();
      } else if (frontierRead
          && wallClock.instant().isBefore(start.plus(CircuitBreaker.FAST_FAILURE))) {
        permit.onFastFailure();
      }
    }
  }

  /** Writes the rows. Returns whether the outcome of at least one is known. */
  private boolean put(List<ParkAttempt> tried) {
    List<SendOutcome> outcomes =
        putCatchingErrors(tried.stream().map(attempt -> attempt.row).toList());
    for (int i = 0; i < tried.size(); i++) {
      tried.get(i).recordWrite(outcomes.get(i));
    }
    if (outcomes.stream().anyMatch(SendOutcome.Retriable.class::isInstance)) {
      rateLimiter.recordFailure();
    } else {
      rateLimiter.recordSuccess();
    }
    return tried.stream().anyMatch(attempt -> attempt.state != WriteState.UNKNOWN);
  }

  /** If the store throws despite its contract, the outcome of every row is unknown. */
  private List<SendOutcome> putCatchingErrors(List<ParkedRow> rows) {
    try {
      return store.put(rows);
    } catch (RuntimeException e) {
      return Collections.nCopies(rows.size(), SendOutcome.unknownOutcome(e.toString()));
    }
  }

  /** Runs the late-write check. Returns false if it could not read the frontier. */
  private boolean checkLateWrites(List<ParkAttempt> written) {
    if (written.isEmpty()) {
      return true;
    }
    LateWriteCheck.CheckedBatch result =
        lateWriteCheck.check(written.stream().map(each -> each.row).toList());
    for (int i = 0; i < written.size(); i++) {
      written.get(i).outcome = result.outcomes().get(i);
    }
    if (!result.frontierRead()
        || result.enqueued().stream().anyMatch(this::reachesBeyondItsWindow)) {
      onOverflow.run();
    }
    return result.frontierRead();
  }

  /**
   * Returns whether the row refers to records that are due long after the row's second. A {@link
   * RowPacker} may store a reference under an early second, regardless of when its records are due.
   */
  private boolean reachesBeyondItsWindow(ParkedRow row) {
    Instant end = row.key().start().plus(limits.shortDelayMax().dividedBy(3));
    try {
      return row.bundle().isReference()
          && SliceReferenceCodec.decode(row.bundle()).getFirst().lastDue().isAfter(end);
    } catch (UnreadableBundleException _) {
      return true;
    }
  }

  /**
   * A row that may be in the table is sent even during a handover, because it can be rolled back
   * only after its bundle was sent. Such a send can outlast the handover, and the next owner then
   * repeats every row of the batch that was sent. These rows therefore go first, and alone.
   */
  private void enqueue(List<ParkAttempt> attempts, BooleanSupplier isOwned) {
    Predicate<ParkAttempt> mayBeWritten = attempt -> attempt.state == WriteState.UNKNOWN;
    calls(attempts, mayBeWritten).forEach(this::send);
    for (List<ParkAttempt> call : calls(attempts, mayBeWritten.negate())) {
      if (isOwned.getAsBoolean()) {
        send(call);
      } else {
        call.forEach(
            attempt -> attempt.outcome = SendOutcome.notApplied("the partition is revoked"));
      }
    }
  }

  private List<List<ParkAttempt>> calls(List<ParkAttempt> attempts, Predicate<ParkAttempt> filter) {
    return queue.batches(attempts.stream().filter(filter).toList(), each -> each.row.bundle());
  }

  private void send(List<ParkAttempt> attempts) {
    List<SendOutcome> outcomes =
        queue.send(attempts.stream().map(each -> entry(each.row)).toList());
    for (int i = 0; i < attempts.size(); i++) {
      ParkAttempt attempt = attempts.get(i);
      SendOutcome sent = outcomes.get(i);
      attempt.outcome =
          attempt.state == WriteState.UNKNOWN
              ? lateWriteCheck.rollBackAfterSend(attempt.row, sent)
              : sent;
      if (needsParking(attempt.row)) {
        metrics.overflowed(sent);
      }
      if (needsParking(attempt.row)
          || attempt.state == WriteState.UNKNOWN
          || reachesBeyondItsWindow(attempt.row)) {
        onOverflow.run();
      }
    }
  }

  static QueueWriter.QueueEntry entry(ParkedRow row) {
    return new QueueWriter.QueueEntry(row.bundle(), row.due(), row.counts());
  }

  /** Whether a row is in the table. */
  private enum WriteState {
    /** The write was skipped, throttled or rejected. */
    NOT_WRITTEN,
    WRITTEN,
    /** The write may have been applied, so the row needs a rollback after it overflows. */
    UNKNOWN
  }

  /** The progress of one row. The outcome is null until it is final. */
  private static final class ParkAttempt {
    final ParkedRow row;
    WriteState state = WriteState.NOT_WRITTEN;
    @Nullable SendOutcome outcome;

    ParkAttempt(ParkedRow row) {
      this.row = row;
    }

    void recordWrite(SendOutcome put) {
      switch (put) {
        case SendOutcome.Settled _ -> state = WriteState.WRITTEN;
        case SendOutcome.Retriable(String cause, boolean unknown, _, _) ->
            state = unknown ? WriteState.UNKNOWN : WriteState.NOT_WRITTEN;
        case SendOutcome.PermanentFailure never -> outcome = never;
      }
    }

    SendOutcome outcome() {
      return Objects.requireNonNull(outcome);
    }
  }
}
