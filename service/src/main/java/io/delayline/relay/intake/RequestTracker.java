package io.delayline.relay.intake;

import io.delayline.feature.requests.cancel.CancelRequest;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.headers.SeriesHeaderParser;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enters the records that intake reads into the {@link PendingRequests} of their partitions. Used
 * by the polling thread only.
 *
 * @param decoder decodes a record without counting it as accepted
 */
record RequestTracker(
    AssignedPartitions partitions,
    EarlyRequests early,
    IdIndexer indexer,
    Function<SourceRecord, DecodedRecord> decoder,
    InstantSource wall) {
  private static final Logger log = LoggerFactory.getLogger(RequestTracker.class);

  /**
   * An epoch second that holds back all messages. Unlike {@code ANY_TIME}, it lets requests pass.
   */
  private static final long LONG_AGO = 3_600;

  /** Takes a record before it is dispatched. */
  void onRead(InFlightRecord record, boolean isDeferrable) {
    PendingRequests pending = record.assignment().requests;
    long offset = record.source().origin().offset();
    switch (record.decoded()) {
      case DecodedRecord.Accepted _ -> {}
      case DecodedRecord.Rejected _ -> record.assignment().reporter.onRejected(offset);
      case DecodedRecord.Indexed _, DecodedRecord.Cancellation _ when !isDeferrable ->
          pending.add(offset);
      case DecodedRecord.Indexed(IndexEntry entry, _) when isRequest(entry) ->
          pending.addPolledRequest(offset);
      case DecodedRecord.Indexed(IndexEntry entry, _) ->
          pending.add(
              offset,
              entry.movedFrom().filter(entry.due()::isAfter).orElse(entry.due()).getEpochSecond());
      case DecodedRecord.Cancellation(CancelRequest cancel, _) ->
          pending.add(offset, cancel.subject().due().getEpochSecond());
    }
  }

  /** Takes what the read-ahead has fetched, before the records that overtake are dispatched. */
  void onReadAhead(List<InFlightRecord> overtaking, List<SourceRecord> deferred) {
    deferred.stream()
        .filter(record -> HeaderNormalizer.contains(record.headers(), HeaderNames.ID))
        .forEach(this::defer);
    for (InFlightRecord record : overtaking) {
      onRead(record, false);
      if (record.decoded() instanceof DecodedRecord.Indexed(IndexEntry entry, _)) {
        // The operations of an id must be created in the order of their offsets.
        IndexOperation operation = record.indexOperation(indexer, entry);
        if (isRequest(entry) && record.assignment().requests.hasDeferred()) {
          indexer.unanswered().addReadAhead(operation);
        }
      }
    }
  }

  private void defer(SourceRecord record) {
    AssignedPartitions.PartitionState assignment = partitions.assignmentOf(record.origin());
    boolean isRequestById =
        DeferrableRecords.isRequestById(record) || SeriesHeaderParser.isSeries(record.headers());
    long offset = record.origin().offset();
    PendingRequests pending = assignment.requests;
    if (isRequestById && (pending.hasDeferredRequestById() || !early.hasRoom())) {
      // Once a request has found no room, the later ones wait too, which keeps them in order.
      pending.defer(offset, RequestProgress.ANY_TIME);
    } else if (isRequestById && !tryApplyEarly(record, assignment)) {
      pending.defer(offset, LONG_AGO);
    } else {
      pending.defer(
          offset,
          DeferrableRecords.earliestTime(record)
              .map(Instant::getEpochSecond)
              .orElse(RequestProgress.NEVER));
    }
  }

  /**
   * Returns false if the request must wait for polling. A definition waits, or the series that it
   * replaces would end long before the new one starts. A quoted id waits because it needs two
   * operations.
   */
  private boolean tryApplyEarly(
      SourceRecord request, AssignedPartitions.PartitionState assignment) {
    try {
      if (decoder.apply(request) instanceof DecodedRecord.Indexed(IndexEntry entry, var next)) {
        if (!isRequest(entry)
            || entry.isSeries()
            || next.orElse(null) instanceof DecodedRecord.Indexed) {
          return false;
        }
        early.add(assignment, entry, wall.instant());
      }
    } catch (RuntimeException e) {
      log.debug("Failed to decode record {} ahead of its turn", request.origin(), e);
    }
    return true; // An invalid request cancels nothing, and is rejected when polling reaches it.
  }

  /** Call this before each commit. */
  void updateProgress(Set<SourcePartition> full) {
    partitions
        .updateRequestProgress(full, wall.instant())
        .forEach(indexer.unanswered()::reportBelow);
  }

  private static boolean isRequest(IndexEntry entry) {
    return entry.kind() == IndexEntry.EntryKind.REQUEST;
  }
}
