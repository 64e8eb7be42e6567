package io.delayline.relay.intake;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.AssignedPartitions.AssignmentPhase;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands partitions over when they are revoked and at shutdown. The last commit names every settled
 * record, so a handover need not finish the backlog. It only has to learn the outcome of the sends
 * that have started, because the next owner would duplicate them.
 */
final class RebalanceHandler implements MessageSource.RebalanceListener {
  private static final Logger log = LoggerFactory.getLogger(RebalanceHandler.class);

  /** How long the records in progress may go on to their next steps. Polling waits meanwhile. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  /** How long a handover waits for Kafka. One unresponsive target must not delay the others. */
  private static final Duration KAFKA_WAIT = Duration.ofSeconds(2);

  private static final Set<RecordState> IN_PROGRESS =
      EnumSet.of(RecordState.RUNNING_STEP, RecordState.WRITING_PAYLOAD, RecordState.BATCHED);

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);

  private final MessageSource source;
  private final RecordDispatcher dispatcher;
  private final AssignedPartitions partitions;
  private final OffsetCommitter committer;
  private final ClockSkewMonitor clock;
  private final LongSupplier nanos;
  private final Sleeper sleeper;
  private final Duration maxWait;
  private boolean closing;
  private long closeDeadlineNanos;

  /**
   * @param sendTimeout the longest that a send to the delay queue can take
   */
  RebalanceHandler(
      MessageSource source,
      RecordDispatcher dispatcher,
      AssignedPartitions partitions,
      OffsetCommitter committer,
      ClockSkewMonitor clock,
      Host host,
      Duration sendTimeout) {
    this.source = source;
    this.dispatcher = dispatcher;
    this.partitions = partitions;
    this.committer = committer;
    this.clock = clock;
    this.nanos = host.nanos();
    this.sleeper = host.newSleeper();
    this.maxWait = GRACE_PERIOD.plus(sendTimeout);
  }

  @Override
  public void assigned(Collection<SourcePartition> assigned) {
    partitions.assign(assigned);
  }

  /** Commits before waiting as well, in case the process ends meanwhile. */
  @Override
  public void revoked(Collection<SourcePartition> revoked) {
    try {
      beginHandover(revoked);
      committer.commitSync();
      awaitSends(revoked, this::pause);
      committer.commitHandover(revoked);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      committer.onPartitionsReleased(revoked);
      dispatcher.dropUnowned(revoked);
    }
  }

  @Override
  public void lost(Collection<SourcePartition> lost) {
    committer.onPartitionsLost(lost);
    dispatcher.dropUnowned(lost);
  }

  /**
   * Hands all partitions over and leaves the group, within about {@code timeout}. Keeps polling
   * meanwhile; otherwise a rebalance would wait for this member and the commit would be rejected.
   */
  void close(Duration timeout) throws InterruptedException {
    closing = true;
    closeDeadlineNanos = nanos.getAsLong() + timeout.toNanos();
    Set<SourcePartition> owned = partitions.all();
    beginHandover(owned);
    awaitSends(
        owned,
        () -> {
          keepAlive();
          pause();
        });
    closeDeadlineNanos = nanos.getAsLong() + min(remaining(), KAFKA_WAIT).toNanos();
    while (!committer.commitHandover(owned) && !remaining().isZero()) {
      keepAlive();
    }
    committer.onPartitionsReleased(partitions.all()); // Leaving must not commit them again.
    source.close();
  }

  private void beginHandover(Collection<SourcePartition> revoked) {
    partitions.enterPhase(revoked, AssignmentPhase.REVOKING);
    if (clock.isTrusted()) {
      dispatcher.enqueueHeld(revoked);
    }
  }

  private interface Pause {
    void run() throws InterruptedException;
  }

  private void awaitSends(Collection<SourcePartition> revoked, Pause pause)
      throws InterruptedException {
    long start = nanos.getAsLong();
    Duration timeout = remaining();
    await(revoked, IN_PROGRESS, start + min(GRACE_PERIOD, timeout.dividedBy(2)).toNanos(), pause);
    partitions.enterPhase(revoked, AssignmentPhase.FENCED);
    await(revoked, Set.of(RecordState.STORING), start + timeout.toNanos(), pause);
    await(
        revoked,
        Set.of(RecordState.DELIVERING, RecordState.REPORTING),
        start + min(KAFKA_WAIT, timeout).toNanos(),
        pause);
  }

  private void await(
      Collection<SourcePartition> revoked, Set<RecordState> states, long deadline, Pause pause)
      throws InterruptedException {
    while (partitions.hasRecordsIn(revoked, states) && deadline - nanos.getAsLong() > 0) {
      dispatcher.flush();
      pause.run();
    }
  }

  /** Waiting counts as being alive: heartbeats continue unless the whole process stalls. */
  private void pause() throws InterruptedException {
    sleeper.sleep(POLL_TIMEOUT);
    partitions.markAlive(nanos.getAsLong());
  }

  private void keepAlive() {
    long startNanos = nanos.getAsLong();
    try {
      source.keepAlive(POLL_TIMEOUT);
      partitions.markAlive(startNanos);
    } catch (ServiceUnavailableException e) {
      log.debug("Poll failed during shutdown; leaving the consumer group regardless", e);
    }
  }

  /** Returns the time remaining for a revocation or for the shutdown. */
  private Duration remaining() {
    return closing
        ? min(maxWait, Duration.ofNanos(Math.max(0, closeDeadlineNanos - nanos.getAsLong())))
        : maxWait;
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
