package io.delayline.ops.action.change;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.index.DueTimeReader;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.DueTimeMatch;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.ops.action.change.ChangeResult.AffectedMessage;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the result of a request from the cancel markers, which also decide delivery.
 *
 * @param before the messages before the request was sent
 * @param copied the message that a reschedule sends again
 */
record ChangeResultReader(ChangeCandidates before, Optional<IndexedMessage> copied) {
  ChangeResultReader(ChangeCandidates before) {
    this(before, Optional.empty());
  }

  /**
   * Reads the result, or returns empty while a message is undecided. The relay closes a second
   * before it refuses a cancel. A message without a marker is therefore undecided while its second
   * is open, even if it is overdue.
   */
  Optional<ChangeResult> read(
      RecordPosition request, RecordPosition upTo, @Nullable Instant movedTo) {
    if (!before.byId()) {
      return ofMessages(before.active(), request, upTo, movedTo)
          .map(result ->
              result.outcome().isSuccess() && wasMoved(upTo, movedTo)
                  ? missed(request, movedTo)
                  : result);
    }
    ChangeSources sources = before.sources();
    List<IndexedMessage> indexed =
        sources.ids().latest(new IndexKey(before.topic(), new ApplicationId(before.id())));
    // A series is stopped in its index entry and not by a marker.
    List<IndexedMessage> messages = indexed.stream().filter(message -> !message.series()).toList();
    Optional<ChangeResult> result = ofMessages(messages, request, upTo, movedTo);
    boolean mayHaveSeries =
        messages.size() < indexed.size() || indexed.size() == ChangeCandidates.MAX_REPORTED;
    return movedTo == null && mayHaveSeries
        ? result.flatMap(others ->
            SeriesStopResult.of(
                request,
                sources.withdrawals().writeOrder(),
                sources.ids().series().definitions(before.topic(), before.id()),
                others))
        : result;
  }

  /** A move that was unread during the lookup has left the request without a message. */
  private boolean wasMoved(RecordPosition request, @Nullable Instant movedTo) {
    return before.active().stream()
        .map(IndexedMessage::subject)
        .distinct()
        .anyMatch(
            subject -> match(subject, request, movedTo).equals(Optional.of(DueTimeMatch.MOVED)));
  }

  /** Returns what a request by due time names; empty if the target has no id index. */
  Optional<DueTimeMatch> match(
      CancelKey subject, RecordPosition request, @Nullable Instant movedTo) {
    ChangeSources sources = before.sources();
    if (!sources.ids().isIndexed(subject.topic())) {
      return Optional.empty();
    }
    Optional<MessageId> replacement =
        Optional.ofNullable(movedTo).map(due -> new MessageId(subject.id().delayId(), due));
    var reader =
        new DueTimeReader(
            sources.stores().idIndex(),
            sources.withdrawals().writeOrder(),
            new CancelRequest(subject, request, replacement, true, true));
    return Optional.of(DueTimeMatch.of(reader, reader.read()));
  }

  static ChangeResult missed(RecordPosition request, @Nullable Instant movedTo) {
    return ChangeResult.movedEarlier(
        request.origin(),
        "An earlier request has moved the message to another time, at which it still arrives."
            + (movedTo == null ? " Cancel it by its id alone." : " The new message arrives too."));
  }

  /** Like {@link #read}, but does not read the id index again if it cannot have changed. */
  Optional<ChangeResult> readCancel(
      RecordPosition request, Predicate<ApplicationId> mayHaveNewMessages) {
    boolean areAllKnown =
        before.byId()
            && before.verdict() instanceof IdVerdict.Pending
            && before.active().size() + before.cancelled().size() < ChangeCandidates.MAX_REPORTED
            && !mayHaveNewMessages.test(before.selector().application());
    return areAllKnown
        ? ofMessages(before.active(), request, request, null)
        : read(request, request, null);
  }

  private Optional<ChangeResult> ofMessages(
      List<IndexedMessage> latest,
      RecordPosition request,
      RecordPosition upTo,
      @Nullable Instant movedTo) {
    ChangeSources sources = before.sources();
    WriteOrder order = sources.withdrawals().writeOrder();
    List<IndexedMessage> covered =
        latest.stream()
            .filter(message ->
                order.isAfter(upTo, message.position()) && !before.cancelled().contains(message))
            .toList();
    long closedBefore = sources.withdrawals().cancelWatermark(before.topic());

    Iterator<Boolean> cancelled =
        ConcurrentReads.map(covered, sources.withdrawals()::hasCancel).iterator();

    List<AffectedMessage> affected = new ArrayList<>();
    for (IndexedMessage message : covered) {
      ChangeOutcome outcome = cancelled.next() ? ChangeOutcome.CANCELLED : ChangeOutcome.TOO_LATE;
      Instant due = message.due();
      if (!outcome.isSuccess()
          && message.canBeCancelled()
          && due.getEpochSecond() >= closedBefore) {
        return Optional.empty();
      }
      affected.add(new AffectedMessage(message.subject().id().delayId(), due, outcome));
    }
    if (movedTo == null
        && before.latestIsCancelled()
        && affected.stream().noneMatch(message -> message.wasPendingAt(request))) {
      return Optional.of(before.nothingPending(request.origin()));
    }
    ChangeResult result =
        movedTo == null
            ? ChangeResult.decided(request, affected, null)
            : ChangeResult.replaced(
                request, affected, copied.map(covered::indexOf).orElse(-1), movedTo);
    if (hasLateTimestamp(covered, request)) {
      result = result.withNote(ChangeResult.LATE_TIMESTAMP);
    }
    return Optional.of(
        latest.size() < ChangeCandidates.MAX_REPORTED
            ? result
            : result.withNote(
                "Only the last %d messages with this id were checked."
                    .formatted(ChangeCandidates.MAX_REPORTED)));
  }

  /** Whether a message cannot be cancelled although the request was in time. */
  private boolean hasLateTimestamp(List<IndexedMessage> messages, RecordPosition request) {
    return messages.stream()
        .anyMatch(message ->
            !message.canBeCancelled() && before.isInTimeFor(message, request.timestamp()));
  }
}
