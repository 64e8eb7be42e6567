package io.delayline.relay.intake;

import io.delayline.model.DurationFormat;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the delay topics: poll, decode, dispatch, commit. Polling continues under {@link
 * IntakeBackPressure}, to keep the group membership. While deferrable records hold a partition
 * back, the loop also reads ahead in it for the other records, and for those of {@link
 * QuietTargets}. Single-threaded.
 */
public final class IntakeLoop implements LoopStep {
  private static final Logger log = LoggerFactory.getLogger(IntakeLoop.class);
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  /** The time left to polling between two turns of the read-ahead. */
  private static final Duration READ_AHEAD_INTERVAL = Duration.ofMillis(100);

  /** The longest turn. A read-ahead that is behind gets most of the loop's time. */
  private static final Duration READ_AHEAD_TURN = Duration.ofMillis(400);

  private static final Duration READ_AHEAD_WAIT = Duration.ofMillis(10);

  /**
   * Intake steps can use all the CPU, so those of a backfill wait while the read-ahead is behind,
   * but no longer than this.
   */
  private static final Duration MAX_BULK_PAUSE = Duration.ofSeconds(10);

  private final MessageSource source;
  private final RecordAcceptor acceptor;
  private final RecordDispatcher dispatcher;
  private final IntakeExtension extension;
  private final ClockSkewMonitor clock;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final AssignedPartitions partitions;
  private final IntakeBackPressure backPressure;
  private final OffsetCommitter committer;
  private final RebalanceHandler rebalanceHandler;
  private final QuietTargets quietTargets = new QuietTargets();
  private volatile int paused;
  private boolean leaving;
  private long lastReadAheadNanos;
  private long caughtUpNanos;

  /**
   * Creates the loop, which joins the consumer group in its first iteration.
   *
   * @param maxUncommitted the number of uncommitted records at which a partition is paused; the
   *     last poll can exceed it
   * @param sendTimeout the longest that a send to the delay queue can take
   */
  public IntakeLoop(
      MessageSource source,
      RecordAcceptor acceptor,
      int maxUncommitted,
      Duration sendTimeout,
      RecordDispatcher dispatcher,
      InFlightBudget budget,
      Host host,
      ClockSkewMonitor clock,
      MeterRegistry registry) {
    this.source = source;
    this.acceptor = acceptor;
    this.dispatcher = dispatcher;
    this.extension = dispatcher.extension();
    this.clock = clock;
    this.wall = host.wall();
    this.nanos = host.nanos();
    this.partitions =
        new AssignedPartitions(
            source.session(), nanos, registry.counter(MeterNames.REREAD), extension);
    this.backPressure =
        new IntakeBackPressure(
            partitions,
            budget,
            maxUncommitted,
            dispatcher::isParkingFull,
            extension::isFull,
            dispatcher::isStalledByTable,
            nanos);
    this.lastReadAheadNanos = nanos.getAsLong();
    this.caughtUpNanos = lastReadAheadNanos;
    this.committer = new OffsetCommitter(source, partitions, nanos);
    this.rebalanceHandler =
        new RebalanceHandler(source, dispatcher, partitions, committer, clock, host, sendTimeout);
    registry.gauge(MeterNames.UNCOMMITTED, partitions, AssignedPartitions::uncommitted);
    registry.gauge(MeterNames.UNLOADED, dispatcher, RecordDispatcher::evictedCount);
    registry.gauge(MeterNames.ASSIGNED, partitions, p -> p.all().size());
    registry.gauge(MeterNames.PAUSED, this, intake -> intake.paused);
  }

  @Override
  public boolean runOnce() {
    long startNanos = nanos.getAsLong();
    if (leaving
        || !clock.isTrusted()
        || isSessionExpired(startNanos)
        || extension.mustLeaveGroup()) {
      return leave();
    }
    source.join(rebalanceHandler);
    dispatcher.retryDue();
    Set<SourcePartition> toPause = backPressure.toPause();
    paused = toPause.size();
    List<SourceRecord> records = source.poll(toPause, POLL_TIMEOUT);
    if (!clock.isTrusted()) { // The clock jumped during the poll: routing would be wrong.
      return leave();
    }
    partitions.markAlive(startNanos);
    processPolled(records);
    if (!records.isEmpty()) {
      backPressure.onPolled(Duration.between(records.getLast().timestamp(), wall.instant()));
    }
    if (!readAhead()) {
      return leave();
    }
    partitions.reportProgress(backPressure.full());
    committer.maybeCommitAsync(!toPause.isEmpty());
    return true;
  }

  /** Returns whether Kafka has acknowledged a commit in the last few seconds. Thread-safe. */
  public boolean hasJustCommitted() {
    return committer.hasJustCommitted();
  }

  /** Gives the read-ahead its turn. Returns false if it discarded records after a clock jump. */
  private boolean readAhead() {
    long startNanos = nanos.getAsLong();
    if (startNanos - lastReadAheadNanos < READ_AHEAD_INTERVAL.toNanos()) {
      return true;
    }
    Set<SourcePartition> lagging = backPressure.lagging();
    lagging.removeAll(backPressure.full());
    try {
      while (!lagging.isEmpty() && nanos.getAsLong() - startNanos < READ_AHEAD_TURN.toNanos()) {
        MessageSource.ReadAheadBatch batch = source.readAhead(lagging, READ_AHEAD_WAIT);
        if (!clock.isTrusted()) {
          return false;
        }
        processReadAhead(batch);
        if (batch.caughtUp()) {
          backPressure.onCaughtUp(lagging);
          lagging.clear();
        }
        lagging.removeAll(backPressure.full());
      }
    } catch (ServiceUnavailableException e) { // The call monitor reports a persistent failure.
      log.debug("Reading ahead failed; polling continues", e);
    }
    caughtUpNanos = lagging.isEmpty() ? startNanos : caughtUpNanos;
    partitions.advance(source.changedPositions());
    extension.afterReadAhead(
        !lagging.isEmpty() && startNanos - caughtUpNanos < MAX_BULK_PAUSE.toNanos());
    lastReadAheadNanos = nanos.getAsLong();
    return true;
  }

  /**
   * Returns whether the process stalled for longer than the session timeout. Records dropped since
   * then are reread by the next owner, which may be this member after it rejoins.
   */
  private boolean isSessionExpired(long now) {
    boolean expired = partitions.isSessionExpired(now);
    if (expired) {
      log.warn(
          "Poll loop stalled for more than {}; partitions may have been reassigned. Rejoining the"
              + " consumer group. If this recurs, check for long GC pauses or CPU starvation.",
          DurationFormat.of(source.session()));
    }
    return expired;
  }

  /**
   * Leaves the group. Polling stops until this succeeds; otherwise records that were polled but
   * discarded would be skipped.
   */
  private boolean leave() {
    leaving = true;
    extension.beforeLeaving();
    source.leave();
    leaving = false;
    return false;
  }

  private void processPolled(List<SourceRecord> records) {
    List<InFlightRecord> inFlight = new ArrayList<>(records.size());
    var deferrable = new BitSet();
    for (SourceRecord record : records) {
      if (partitions.hasOvertaken(record.origin())) {
        continue;
      }
      boolean isDeferrable = DeferrableRecords.isDeferrable(record);
      deferrable.set(inFlight.size(), isDeferrable);
      inFlight.add(admit(record, partitions.track(record.origin(), isDeferrable)));
    }
    // The extension needs the previous owner's positions before it creates the first step.
    partitions.advance(source.changedPositions());
    for (int i = 0; i < inFlight.size(); i++) {
      InFlightRecord record = inFlight.get(i);
      record.setStep(
          record.assignment().extension.onPolled(dispatcher.contextOf(record), deferrable.get(i)));
    }
    dispatcher.dispatch(inFlight);
  }

  private void processReadAhead(MessageSource.ReadAheadBatch batch) {
    List<QuietTargets.Choice> choices = quietTargets.choose(batch.deferred(), partitions);
    List<SourceRecord> handled = new ArrayList<>(batch.records());
    Map<RecordOrigin, String> overtaking = new HashMap<>();
    for (QuietTargets.Choice choice : choices) {
      if (choice.overtakes()) {
        handled.add(choice.record());
        overtaking.put(choice.record().origin(), choice.target());
      }
    }
    handled.sort(Comparator.comparingLong(record -> record.origin().offset()));
    List<InFlightRecord> inFlight = new ArrayList<>(handled.size());
    for (SourceRecord record : handled) {
      inFlight.add(admit(record, partitions.trackReadAhead(record.origin())));
      Optional.ofNullable(overtaking.get(record.origin()))
          .ifPresent(target -> quietTargets.add(target, inFlight.getLast()));
    }
    for (QuietTargets.Choice choice : choices) {
      if (!choice.overtakes() && !choice.target().isEmpty()) {
        SourceRecord record = choice.record();
        partitions.assignmentOf(record.origin()).extension.onDeferred(record, choice.target());
      }
    }
    for (InFlightRecord record : inFlight) {
      record.setStep(record.assignment().extension.onReadAhead(dispatcher.contextOf(record)));
    }
    dispatcher.dispatch(inFlight);
  }

  private InFlightRecord admit(SourceRecord record, AssignedPartitions.PartitionState assignment) {
    InFlightRecord inFlight = dispatcher.newRecord(record, assignment, acceptor.accept(record));
    backPressure.admit(inFlight);
    return inFlight;
  }

  /**
   * Waits for the records in progress, commits and leaves the group. Takes at most about {@code
   * timeout}, and no longer than a revocation. Call it after the loop has stopped.
   */
  public void close(Duration timeout) throws InterruptedException {
    extension.beforeLeaving();
    rebalanceHandler.close(timeout);
  }
}
