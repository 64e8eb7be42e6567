package io.delayline.relay.park;

import io.delayline.model.SendOutcome;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.queue.QueueWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guarantees that a row written during a tick is never skipped.
 *
 * <p>A promoter reads each due second once and then moves its cursor past that second for good. A
 * row that reaches the table after that read would never be delivered. Both sides prevent this by
 * writing first and reading second, with strongly consistent reads:
 *
 * <ul>
 *   <li>Promotion <em>raises the frontier</em>, and only then <em>reads the rows</em> due below it.
 *   <li>The writer <em>writes its row</em>, and only after DynamoDB has acknowledged the write
 *       <em>reads the frontier</em>. This class makes that read.
 * </ul>
 *
 * <p>The frontier only rises, so at least one side sees the other's write:
 *
 * <ol>
 *   <li>The row's second is at or above the frontier. No promoter has read that second yet, and the
 *       row is already stored, so the later read will find it. The row is parked.
 *   <li>The row's second is below the frontier, or the frontier cannot be read. A promoter may have
 *       missed the row, so the writer sends the bundle to the delay queue itself. Only then does
 *       {@link RowRollback} delete the row. If a promoter did find the row, the result is a
 *       duplicate, never a loss.
 * </ol>
 *
 * <p>The caller settles the records only after this check. If the replica crashes or the send
 * fails, the records are still in Kafka or in the delay queue. The argument relies on the order of
 * table operations alone, not on any clock.
 */
record LateWriteCheck(
    CheckpointStore checkpoints,
    RowRollback rollback,
    QueueWriter queue,
    ShardCountCache shards,
    ParkMetrics metrics) {
  private static final Logger log = LoggerFactory.getLogger(LateWriteCheck.class);

  /**
   * The result of checking one batch.
   *
   * @param outcomes one per row, in order
   * @param frontierRead whether the frontier could be read
   */
  record CheckedBatch(List<SendOutcome> outcomes, boolean frontierRead, List<ParkedRow> enqueued) {}

  /** Checks rows whose write DynamoDB has acknowledged, and enqueues those that may be late. */
  CheckedBatch check(List<ParkedRow> written) {
    metrics.written(written.size());
    Optional<Frontier> frontier = tryReadFrontier();
    Predicate<ParkedRow> safe = row -> frontier.isPresent() && !frontier.get().hasPassed(row.key());
    List<ParkedRow> unsafe = written.stream().filter(safe.negate()).toList();
    Iterator<SendOutcome> sent =
        queue.sendAll(unsafe.stream().map(RowParker::entry).toList()).iterator();
    List<SendOutcome> outcomes = new ArrayList<>();
    for (ParkedRow row : written) {
      outcomes.add(safe.test(row) ? parked(row) : enqueued(row, sent.next(), frontier.isPresent()));
    }
    return new CheckedBatch(outcomes, frontier.isPresent(), unsafe);
  }

  private Optional<Frontier> tryReadFrontier() {
    try {
      Optional<Frontier> frontier = checkpoints.frontier();
      frontier.ifPresent(shards::update);
      return frontier;
    } catch (RuntimeException e) {
      log.debug("Reading the frontier failed; sending the rows just written to the delay queue", e);
      return Optional.empty();
    }
  }

  private SendOutcome parked(ParkedRow row) {
    metrics.parked(row);
    return SendOutcome.ACKNOWLEDGED;
  }

  private SendOutcome enqueued(ParkedRow row, SendOutcome sent, boolean frontierRead) {
    if (!frontierRead) {
      metrics.overflowed(sent);
    } else if (sent instanceof SendOutcome.Acknowledged) {
      metrics.lateWrites.increment();
    }
    return rollBackAfterSend(row, sent);
  }

  /**
   * Returns the final outcome of a bundle that was sent to the delay queue although its row is, or
   * may be, in the table. The rollback must follow the send: in the other order, a crash in between
   * could lose the bundle. After a retriable failure the row stays and may be promoted, so the
   * outcome is unknown and a retry can cause a duplicate.
   */
  SendOutcome rollBackAfterSend(ParkedRow row, SendOutcome sent) {
    if (sent instanceof SendOutcome.Retriable failure) {
      return SendOutcome.unknownOutcome(failure.cause());
    }
    rollback.add(row); // After a permanent failure, the caller still has the records.
    return sent;
  }
}
