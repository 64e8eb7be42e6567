package io.delayline.relay.park;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * Deletes rows whose bundle was also sent to the delay queue, so that they are not promoted as
 * duplicates.
 *
 * <p>Rollbacks run in the background, because waiting for an unresponsive table would delay offset
 * commits and rebalances. Each is retried until the table responds. Pending rows count against the
 * write budget, which bounds their number. If the frontier has passed a row by the time it is
 * deleted, its records are counted as possible duplicates.
 *
 * <p>A row stays if the queue may have lost its bundle, because a recovery that finds the row
 * restores nothing. The recovery notes the loss before it reads the rows.
 */
public final class RowRollback implements LoopStep {
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(1);

  /** Covers the send, and the difference between the clocks of a replica and a command. */
  private static final Duration SEND_MARGIN = Duration.ofSeconds(30);

  private record SentRow(ParkedRow row, Instant sentAfter) {}

  private final RecoveryLog recovery;
  private final InstantSource wall;
  private final ParkedStore store;
  private final CheckpointStore checkpoints;
  private final InFlightBudget writeBudget;
  private final ParkMetrics metrics;
  private final Sleeper sleeper;
  private final Queue<SentRow> pending = new ArrayDeque<>();
  private boolean unresponsive;

  /**
   * @param writeBudget limits the records and bytes being written to the table
   * @param sleeper used while idle; {@link #add} wakes it
   */
  public RowRollback(
      ParkedStore store,
      CheckpointStore checkpoints,
      RecoveryLog recovery,
      InstantSource wall,
      InFlightBudget writeBudget,
      Sleeper sleeper,
      ParkMetrics metrics) {
    this.store = store;
    this.recovery = recovery;
    this.wall = wall;
    this.checkpoints = checkpoints;
    this.writeBudget = writeBudget;
    this.sleeper = sleeper;
    this.metrics = metrics;
  }

  /** Schedules a row for rollback without blocking. */
  void add(ParkedRow row) {
    writeBudget.acquire(row.count(), row.bundle().size());
    put(new SentRow(row, wall.instant().minus(SEND_MARGIN)));
    sleeper.wake();
  }

  private synchronized void put(SentRow row) {
    pending.add(row);
  }

  private synchronized Optional<SentRow> first() {
    return Optional.ofNullable(pending.peek());
  }

  private synchronized void finishFirst(SendOutcome outcome) {
    SentRow row = pending.remove();
    unresponsive = outcome instanceof SendOutcome.Retriable failure && failure.unknown();
    if (outcome instanceof SendOutcome.Retriable) {
      pending.add(row);
    }
  }

  /** Returns the number of rows that are not deleted yet, including the one in progress. */
  synchronized int size() {
    return pending.size();
  }

  /**
   * Returns the rows that a stop should wait for: none while the table does not respond, because a
   * rolling restart would then keep every replica stopping at once.
   */
  public synchronized int awaitable() {
    return unresponsive ? 0 : pending.size();
  }

  /**
   * Rolls back one row.
   *
   * @throws ServiceUnavailableException if the delete fails; the row moves to the back of the queue
   */
  @Override
  public boolean runOnce() throws InterruptedException {
    Optional<SentRow> next = first();
    if (next.isEmpty()) {
      sleeper.sleep(IDLE_SLEEP);
      return true;
    }
    ParkedRow row = next.get().row();
    SendOutcome outcome = deleteUnlessQueueWasLost(next.get());
    finishFirst(outcome);
    if (outcome instanceof SendOutcome.Retriable(String cause, boolean unknown, _, _)) {
      throw new ServiceUnavailableException(
          "Deleting a table row that was also sent to the delay queue failed (%d pending): %s. Retrying; rows that remain are delivered twice."
              .formatted(size(), cause));
    }
    writeBudget.release(row.count(), row.bundle().size());
    if (mayHaveBeenPromoted(row)) {
      metrics.possibleDuplicates(row.count());
    }
    return true;
  }

  private SendOutcome deleteUnlessQueueWasLost(SentRow sent) {
    try {
      return recovery.wasQueueLostAfter(sent.sentAfter())
          ? SendOutcome.ACKNOWLEDGED
          : store.rollBack(sent.row());
    } catch (ThrottledException e) {
      return SendOutcome.notApplied(e);
    } catch (ServiceUnavailableException e) {
      return SendOutcome.unknownOutcome(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Must run after the delete, so that a second not yet passed is certain to be read without the
   * row.
   */
  private boolean mayHaveBeenPromoted(ParkedRow row) {
    try {
      return checkpoints.frontier().map(frontier -> frontier.hasPassed(row.key())).orElse(true);
    } catch (ServiceUnavailableException e) {
      return true;
    }
  }
}
