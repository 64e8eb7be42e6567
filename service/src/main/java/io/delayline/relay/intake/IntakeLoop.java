package io.delayline.relay.intake;

import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.BinaryIdWarning;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the delay topics: poll, decode, dispatch, commit. Polling continues under {@link
 * IntakeBackPressure}, to keep the group membership. While deferrable records hold a partition
 * back, the loop also reads ahead in it for the other records. Single-threaded.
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
   * Index calls can use all the CPU, so those of a backfill wait while the read-ahead is behind,
   * but no longer than this.
   */
  private static final Duration MAX_BULK_PAUSE = Duration.ofSeconds(10);

  private final MessageSource source;
  private final RecordDecoder decoder;
  private final BundlePacker packer;
  private final Consumer<Instant> onRead;
  private final Consumer<DelayedMessage> onAccepted;
  private final RecordDispatcher dispatcher;
  private final IdIndexer indexer;
  private final ClockSkewMonitor clock;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final AssignedPartitions partitions;
  private final IntakeBackPressure backPressure;
  private final OffsetCommitter committer;
  private final Optional<RequestTracker> requests;
  private final RebalanceHandler rebalanceHandler;
  private final Counter accepted;
  private final Counter skipped;
  private final ConsumerRetryMetrics retryMetrics;
  private final RateLimitedLogger idWarnings;
  private volatile int paused;
  private boolean leaving;
  private long lastReadAheadNanos;
  private long caughtUpNanos;
  private boolean isBulkPaused;

  /**
   * Creates the loop, which joins the consumer group in its first iteration.
   *
   * @param maxUncommitted the number of uncommitted records at which a partition is paused; the
   *     last poll can exceed it
   * @param sendTimeout the longest that a send to the delay queue can take
   * @param onRead receives the timestamp of every record
   * @param tracksRequests whether commits report the {@link RequestProgress}
   */
  public IntakeLoop(
      MessageSource source,
      RecordDecoder decoder,
      BundlePacker packer,
      int maxUncommitted,
      Duration sendTimeout,
      Consumer<Instant> onRead,
      Consumer<DelayedMessage> onAccepted,
      RecordDispatcher dispatcher,
      IdIndexer indexer,
      boolean tracksRequests,
      InFlightBudget budget,
      Host host,
      ClockSkewMonitor clock,
      MeterRegistry registry) {
    this.source = source;
    this.decoder = decoder;
    this.packer = packer;
    this.onRead = onRead;
    this.onAccepted = onAccepted;
    this.dispatcher = dispatcher;
    this.indexer = indexer;
    this.clock = clock;
    this.wall = host.wall();
    this.nanos = host.nanos();
    this.partitions =
        new AssignedPartitions(source.session(), nanos, registry.counter(MeterNames.REREAD));
    this.backPressure =
        new IntakeBackPressure(
            partitions,
            budget,
            maxUncommitted,
            dispatcher::isParkingFull,
            () -> indexer.isFull() || pausesRequests(),
            dispatcher::isStalledByTable,
            nanos);
    this.lastReadAheadNanos = nanos.getAsLong();
    this.caughtUpNanos = lastReadAheadNanos;
    this.committer = new OffsetCommitter(source, partitions, nanos);
    this.requests =
        tracksRequests
            ? Optional.of(
                new RequestTracker(
                    partitions, dispatcher.earlyRequests(), indexer, this::decodeSilently, wall))
            : Optional.empty();
    this.rebalanceHandler =
        new RebalanceHandler(source, dispatcher, partitions, committer, clock, host, sendTimeout);
    this.accepted = registry.counter(MeterNames.ACCEPTED);
    this.skipped = registry.counter(MeterNames.SKIPPED);
    this.idWarnings = new RateLimitedLogger(nanos, log::warn);
    this.retryMetrics =
        new ConsumerRetryMetrics(
            registry, decoder.retryPolicies(), new RateLimitedLogger(nanos, log::warn));
    registry.gauge(MeterNames.UNCOMMITTED, partitions, AssignedPartitions::uncommitted);
    registry.gauge(MeterNames.UNLOADED, dispatcher, RecordDispatcher::evictedCount);
    registry.gauge(MeterNames.ASSIGNED, partitions, p -> p.all().size());
    registry.gauge(MeterNames.PAUSED, this, intake -> intake.paused);
  }

  @Override
  public boolean runOnce() {
    long startNanos = nanos.getAsLong();
    if (leaving || !clock.isTrusted() || isSessionExpired(startNanos)) {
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
    requests.ifPresent(tracker -> tracker.updateProgress(backPressure.full()));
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
    isBulkPaused = !lagging.isEmpty() && startNanos - caughtUpNanos < MAX_BULK_PAUSE.toNanos();
    indexer.pauseBulkWork(isBulkPaused);
    partitions.advance(source.changedPositions());
    if (!pausesRequests()) {
      dispatcher.earlyRequests().startNext();
    }
    lastReadAheadNanos = nanos.getAsLong();
    return true;
  }

  /** A bulk of requests by id yields to the read-ahead, as any other backfill does. */
  private boolean pausesRequests() {
    return isBulkPaused && dispatcher.earlyRequests().hasBacklog();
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
          source.session());
    }
    return expired;
  }

  /**
   * Leaves the group. Polling stops until this succeeds; otherwise records that were polled but
   * discarded would be skipped.
   */
  private boolean leave() {
    leaving = true;
    indexer.pauseBulkWork(false);
    source.leave();
    leaving = false;
    return false;
  }

  private void processPolled(List<SourceRecord> records) {
    List<InFlightRecord> inFlight = new ArrayList<>(records.size());
    var deferrable = new BitSet();
    for (SourceRecord record : records) {
      boolean isDeferrable = DeferrableRecords.isDeferrable(record);
      deferrable.set(inFlight.size(), isDeferrable);
      inFlight.add(admit(record, partitions.track(record.origin(), isDeferrable)));
    }
    // The first positions of an assignment say which requests the previous owner has applied.
    partitions.advance(source.changedPositions());
    requests.ifPresent(tracker -> {
      for (int i = 0; i < inFlight.size(); i++) {
        tracker.onRead(inFlight.get(i), deferrable.get(i));
      }
    });
    dispatcher.dispatch(inFlight);
  }

  private void processReadAhead(MessageSource.ReadAheadBatch batch) {
    List<InFlightRecord> inFlight = new ArrayList<>(batch.records().size());
    batch
        .records()
        .forEach(record -> inFlight.add(admit(record, partitions.trackReadAhead(record.origin()))));
    requests.ifPresent(tracker -> tracker.onReadAhead(inFlight, batch.deferred()));
    dispatcher.dispatch(inFlight);
  }

  private InFlightRecord admit(SourceRecord record, AssignedPartitions.PartitionState assignment) {
    onRead.accept(record.timestamp());
    var inFlight = new InFlightRecord(record, assignment, decodeOrReject(record));
    backPressure.admit(inFlight);
    return inFlight;
  }

  private DecodedRecord decodeOrReject(SourceRecord record) {
    Rejection unread = record.skipped();
    if (unread != null) {
      skipped.increment();
      log.error("{}", unread.detail());
      return new DecodedRecord.Rejected(unread);
    }
    try {
      DecodedRecord decoded = decode(record);
      retryMetrics.onDecoded(record, decoded, wall.instant());
      BinaryIdWarning.check(record.origin(), decoded, idWarnings);
      return decoded;
    } catch (RuntimeException e) { // A record that triggers a bug must not block the others.
      log.error(
          "Failed to decode record {}; dead-lettering it. Please report this Delayline bug.",
          record.origin(),
          e);
      String detail =
          "Decoding the record failed because of a bug in Delayline. Please report it: " + e + ".";
      return new DecodedRecord.Rejected(new Rejection(RejectReason.UNREADABLE, detail));
    }
  }

  private DecodedRecord decodeSilently(SourceRecord record) {
    return decoder.decode(record, wall.instant()).checkSize(packer);
  }

  private DecodedRecord decode(SourceRecord record) {
    DecodedRecord decoded = decodeSilently(record);
    Optional<DelayedMessage> message = decoded.messageToDeliver();
    if (message.isPresent()) {
      accepted.increment();
      onAccepted.accept(message.get());
    }
    return decoded;
  }

  /**
   * Waits for the records in progress, commits and leaves the group. Takes at most about {@code
   * timeout}, and no longer than a revocation. Call it after the loop has stopped.
   */
  public void close(Duration timeout) throws InterruptedException {
    indexer.pauseBulkWork(false);
    rebalanceHandler.close(timeout);
  }
}
