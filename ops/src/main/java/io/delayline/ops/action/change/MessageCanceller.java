package io.delayline.ops.action.change;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.config.Config;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.DueTimeMatch;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.ops.action.OperatorRecords;
import io.delayline.ops.action.change.ChangeResult.AffectedMessage;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Cancels messages with the same records as any producer, and waits for the result. */
record MessageCanceller(ChangeRequestSender sender) {

  ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    ChangeCandidates found =
        sender
            .spacing()
            .lookUp(
                () -> ChangeCandidates.findNow(sender.sources(), topic, id, due),
                each -> !each.isBoundToOnePartition());
    CancelPlan plan = plan(found, _ -> true);
    return plan.resultFrom(sender.await(sender.write(plan.requests())).iterator());
  }

  /**
   * Returns a plan without requests if the relay would reject one.
   *
   * @param mayHaveNewMessages whether an id may have got a message between its lookup and its
   *     request
   */
  CancelPlan plan(ChangeCandidates found, Predicate<ApplicationId> mayHaveNewMessages) {
    CancelPlan plan = uncheckedPlan(found, mayHaveNewMessages);
    return plan.requests().stream()
        .flatMap(request -> request.rejectionBy(sender.sources().config().recordDecoder()).stream())
        .findFirst()
        .map(CancelPlan::withoutRequest)
        .orElse(plan);
  }

  private CancelPlan uncheckedPlan(
      ChangeCandidates found, Predicate<ApplicationId> mayHaveNewMessages) {
    String topic = found.topic();
    var records = OperatorRecords.forDelayTopic(found.delayTopic());
    if (found.byId()) {
      return new CancelPlan(
          List.of(request(records.cancel(topic, null, found.id()), found, mayHaveNewMessages)),
          results -> found.withGeneratedIdNote(results.getFirst()));
    }
    if (found.verdict() instanceof IdVerdict.Pending
        || found.verdict() instanceof IdVerdict.PastDue) {
      return cancelByDueTimes(found, records);
    }
    MessageId unseen = found.selector().messageId().orElse(null);
    if (unseen == null || !found.cancelled().isEmpty() || !mayBeQueued(unseen.due())) {
      return CancelPlan.withoutRequest(found.nothingPending(null));
    }
    // Even after a cancel or a move, SQS may have a copy that was sent again.
    var cancel =
        new ChangeRequest(
            records.cancel(topic, null, unseen.delayId(), unseen.due()),
            sender.sources().now(),
            request ->
                Optional.of(
                    found.verdict() instanceof IdVerdict.Moved
                        ? found.nothingPending(request.origin())
                        : ofUnseen(found, new CancelKey(topic, unseen), request)));
    return new CancelPlan(List.of(cancel), List::getFirst);
  }

  /**
   * Plans one request for each pending due time, because several retries can have the same attempt
   * number.
   */
  private CancelPlan cancelByDueTimes(ChangeCandidates found, DelayedRecordFactory records) {
    Instant now = sender.sources().now();
    IndexedMessage latest = found.active().getFirst();
    List<CancelKey> pending =
        found.active().stream()
            .map(IndexedMessage::subject)
            .filter(key -> key.due().isAfter(now))
            .distinct()
            .sorted(Comparator.comparing(CancelKey::due))
            .toList();
    List<CancelKey> keys = pending.isEmpty() ? List.of(latest.subject()) : pending;
    return new CancelPlan(
        keys.stream()
            .map(key ->
                request(
                    records.cancel(key.topic(), null, key.id().delayId(), key.due()),
                    found.only(key),
                    _ -> false))
            .toList(),
        results -> {
          ChangeResult result = results.stream().reduce(ChangeResult::and).orElseThrow();
          return latest.series()
              ? result.withNote("The other occurrences are not affected.")
              : result;
        });
  }

  private ChangeRequest request(
      ProducerRecord<byte[], byte[]> cancel,
      ChangeCandidates found,
      Predicate<ApplicationId> mayHaveNewMessages) {
    return new ChangeRequest(
        found.inSamePartition(cancel),
        found.requestTimestamp(sender.sources().now()),
        request -> new ChangeResultReader(found).readCancel(request, mayHaveNewMessages));
  }

  /** Whether a message that is not in the table may have been promoted to SQS. */
  private boolean mayBeQueued(Instant due) {
    ChangeSources sources = sender.sources();
    Config config = sources.config();
    long rowSecond =
        config.tier().bucket().isPresent()
            ? new SliceSchedule(config.shortDelay().limits(), sources.ids().wall()).windowOf(due)
            : due.getEpochSecond();
    return PromotionProgress.read(sources.ids().table().checkpoints(), config, sources.now())
        .stream()
        .anyMatch(progress -> rowSecond < progress.snapshot().frontier().second());
  }

  /** Returns the result for a message that the lookup did not find, perhaps as it was unread. */
  private ChangeResult ofUnseen(ChangeCandidates found, CancelKey subject, RecordPosition request) {
    Instant due = subject.id().due();
    CancelledMessages cancels = sender.sources().withdrawals().markers().cancelsOf(subject);
    // The marker of a late request has an earlier timestamp, so it does not cover the request.
    boolean isInEffect =
        cancels.contains(request)
            || cancels.markers().stream()
                .anyMatch(marker -> marker.position().origin().equals(request.origin()));
    Optional<DueTimeMatch> match = new ChangeResultReader(found).match(subject, request, null);
    if (!isInEffect || match.equals(Optional.of(DueTimeMatch.TOO_SHORT))) {
      return ChangeResult.of(
          ChangeOutcome.TOO_LATE,
          request.origin(),
          "A message due at %s can no longer be cancelled.".formatted(due));
    } else if (match.isEmpty()) {
      return ChangeResult.of(
          ChangeOutcome.UNCONFIRMED,
          request.origin(),
          "The message is cancelled only if it is due at exactly %s. SQS cannot be searched to confirm that."
              .formatted(due));
    } else if (match.get().isFound()) {
      var message = new AffectedMessage(subject.id().delayId(), due, ChangeOutcome.CANCELLED);
      return ChangeResult.decided(request, List.of(message), null);
    }
    return match.get() == DueTimeMatch.MOVED
        ? ChangeResultReader.missed(request, null)
        : ChangeResult.of(
            ChangeOutcome.NOT_FOUND,
            request.origin(),
            "The id index has no message that is due at exactly %s. If one is still unread, or was sent before the index was on, it is cancelled."
                .formatted(due));
  }
}
