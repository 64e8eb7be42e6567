package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.DueTimeReader;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.IntakeExtension;
import io.delayline.relay.intake.IntakeStep;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.runtime.Host;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enters the records of one assigned partition into its {@link PendingRequests}, and reports their
 * progress in its commits.
 */
final class RequestTracker implements IntakeExtension.Assignment, RequestStep.Tracker {
  private static final Logger log = LoggerFactory.getLogger(RequestTracker.class);

  /**
   * An epoch second that holds back all messages of a target. Unlike {@code ANY_TIME}, it lets
   * requests pass.
   */
  private static final long LONG_AGO = 3_600;

  private final SourcePartition partition;
  private final BooleanSupplier isActive;
  private final RequestSteps steps;
  private final EarlyRequests early;
  private final RecordAcceptor acceptor;
  private final Host host;
  private final PendingRequests pending = new PendingRequests();
  private final RequestProgressReporter reporter;

  /** The offset of the last replacement that the read-ahead has deferred, until it is settled. */
  private volatile long deferredMove = -1;

  RequestTracker(
      SourcePartition partition,
      BooleanSupplier isActive,
      RequestSteps steps,
      EarlyRequests early,
      RecordAcceptor acceptor,
      TableAccess table,
      Host host) {
    this.partition = partition;
    this.isActive = isActive;
    this.steps = steps;
    this.early = early;
    this.acceptor = acceptor;
    this.host = host;
    this.reporter = new RequestProgressReporter(pending, table);
  }

  PendingRequests pending() {
    return pending;
  }

  boolean isActive() {
    return isActive.getAsBoolean();
  }

  @Override
  public IntakeStep onPolled(IntakeStep.Context record, boolean isDeferrable) {
    long offset = record.source().origin().offset();
    switch (record.decoded()) {
      case IndexedRecord(IndexEntry entry, _) when !isDeferrable ->
          pending.add(entry.key().topic(), offset);
      case IndexedRecord(IndexEntry entry, _) when isRequest(entry) ->
          pending.addPolledRequest(entry.key().topic(), offset);
      case IndexedRecord(IndexEntry entry, _) -> {
        pending.remove(offset); // The read-ahead may have added it, to index it early.
        pending.add(
            entry.key().topic(),
            offset,
            entry.movedFrom().filter(entry.due()::isAfter).orElse(entry.due()).getEpochSecond());
      }
      case CancelRecord(CancelRequest cancel, _) when !isDeferrable ->
          pending.add(cancel.subject().topic(), offset);
      case CancelRecord(CancelRequest cancel, _) ->
          pending.add(cancel.subject().topic(), offset, cancel.subject().due().getEpochSecond());
      default -> {}
    }
    return steps.stepFor(record, this);
  }

  /**
   * A request stays behind the records that a previous owner has deferred, because it could repeat
   * one of them. Intake itself keeps it behind those that this owner has deferred.
   */
  @Override
  public boolean mayOvertake(SourceRecord record, String target) {
    return !isRequest(record) || !pending.hasDeferred(target);
  }

  @Override
  public IntakeStep onReadAhead(IntakeStep.Context record) {
    IntakeStep step = onPolled(record, false);
    if (step instanceof RequestStep request
        && record.decoded() instanceof IndexedRecord(IndexEntry entry, _)) {
      // The operations of an id must be created in the order of their offsets.
      IndexOperation operation = request.operationFor(entry);
      if (isRequest(entry)
          && (pending.hasDeferred(entry.key().topic()) || early.hasWaiting(entry.key()))) {
        steps.indexer().unanswered().addReadAhead(operation);
      }
    }
    return step;
  }

  @Override
  public void onDeferred(SourceRecord record, String target) {
    if (!HeaderNormalizer.contains(record.headers(), HeaderNames.ID)) {
      return;
    }
    if (HeaderNormalizer.contains(record.headers(), HeaderNames.REPLACES)) {
      deferredMove = record.origin().offset();
    }
    pending.defer(target, record.origin().offset(), applyEarly(record, target));
  }

  /**
   * Applies a deferred record early if it can. Returns the epoch second from which the messages of
   * its target must wait until polling reaches it.
   */
  private long applyEarly(SourceRecord record, String target) {
    if (isRequest(record)) {
      // Once a request has found no room, the later ones wait too, which keeps them in order.
      if (pending.hasDeferredRequestById(target)
          || !early.hasRoomForRequest(target)
          || (pending.hasDeferred(target) && !steps.indexer().unanswered().hasRoom())) {
        return RequestProgress.ANY_TIME;
      }
      return tryAddEarly(record) ? RequestProgress.NEVER : LONG_AGO;
    }
    return !pending.hasDeferred(target) && early.hasRoomForMessage(target) && tryAddEarly(record)
        ? RequestProgress.NEVER
        : DeferrableRecords.earliestTime(record)
            .map(Instant::getEpochSecond)
            .orElse(RequestProgress.NEVER);
  }

  /**
   * Returns false if the record must wait for polling, because one index operation is not enough.
   * That applies to a request by due time, and to a quoted id.
   */
  private boolean tryAddEarly(SourceRecord record) {
    try {
      DecodedRecord decoded = acceptor.peek(record);
      if (!(decoded instanceof IndexedRecord(IndexEntry entry, var next))) {
        return !(decoded instanceof DecodedRecord.NeedsStep);
      } else if (next.orElse(null) instanceof DecodedRecord.NeedsStep) {
        return false;
      }
      early.add(this, entry, host.wall().instant());
    } catch (RuntimeException e) {
      log.debug("Failed to decode record {} ahead of its turn", record.origin(), e);
    }
    return true; // An invalid record cancels nothing, and is rejected when polling reaches it.
  }

  @Override
  public void claim(long offset, Consumer<Boolean> wasApplied) {
    early.claim(this, offset, wasApplied);
  }

  @Override
  public boolean holdsBackTarget(long offset) {
    return pending.countsByOffset(offset);
  }

  @Override
  public DueTimeResult.Unread unreadBefore(long offset, CancelKey subject) {
    if (!pending.countsByOffset(offset)) {
      return DueTimeResult.Unread.NOTHING; // Only polling applies it, after all earlier records.
    } else if (DueTimeReader.keysOf(subject).stream().anyMatch(early::hasWaiting)) {
      return DueTimeResult.Unread.MOVES;
    } else if (pending.earliestDeferred(subject.topic()) > subject.due().getEpochSecond()) {
      return DueTimeResult.Unread.NOTHING;
    }
    return deferredMove < 0 ? DueTimeResult.Unread.MESSAGES : DueTimeResult.Unread.MOVES;
  }

  @Override
  public void markApplied(long offset) {
    pending.remove(offset);
  }

  @Override
  public void onPositions(PartitionOffsets positions) {
    positions.requests().ifPresent(pending::inherit);
  }

  @Override
  public void beforeCommit(long firstUnsettled, PartitionOffsets positions, boolean isFull) {
    if (deferredMove < firstUnsettled) {
      deferredMove = -1;
    }
    reporter.update(
        firstUnsettled, positions, isFull, host.wall().instant(), host.nanos().getAsLong());
    steps
        .indexer()
        .unanswered()
        .reportBelow(new RecordOrigin(partition.topic(), partition.partition(), firstUnsettled));
  }

  @Override
  public PartitionOffsets addTo(PartitionOffsets commit) {
    return reporter.addTo(commit);
  }

  private static boolean isRequest(SourceRecord deferrable) {
    return DeferrableRecords.isRequestById(deferrable)
        || SeriesHeaderParser.isSeries(deferrable.headers());
  }

  private static boolean isRequest(IndexEntry entry) {
    return entry.kind() == IndexEntry.EntryKind.REQUEST;
  }
}
