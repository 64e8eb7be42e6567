package io.delayline.ops.change;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.index.IndexedMessage;
import io.delayline.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Cancels messages with the same records as any producer, and waits for the result. */
record MessageCanceller(DeploymentClient client, Duration timeout) {

  ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    ChangeCandidates found = ChangeCandidates.find(client, topic, id, due);
    var records = new DelayedRecordFactory(found.delayTopic());
    if (due == null) {
      return send(records.cancel(topic, null, id), found);
    }
    if (!found.active().isEmpty()) {
      IndexedMessage message = found.active().getFirst();
      ChangeResult result = send(records.cancel(topic, null, id, message.due()), found);
      return message.series() ? result.withNote("The other occurrences are not affected.") : result;
    }
    if (!found.cancelled().isEmpty()) {
      return found.nothingPending();
    }
    var subject = new CancelKey(topic, new MessageId(id, due.truncatedTo(ChronoUnit.MILLIS)));
    // Without the id index, only a cancel marker shows that a message was cancelled.
    if (!mayBeQueued(due)) {
      return client
          .cancels()
          .latestCancel(topic, subject.id())
          .filter(cancel -> cancel.matches(subject.id().due()))
          .map(cancel -> ChangeResult.cancelledEarlier(null, id, cancel.due()))
          .orElseGet(() -> found.nothingPending());
    }
    return new ChangeRequestSender(client, timeout)
        .send(
            records.cancel(topic, null, id, subject.id().due()),
            Instant.now(),
            request -> Optional.of(unconfirmed(subject, request)));
  }

  private ChangeResult send(ProducerRecord<byte[], byte[]> cancel, ChangeCandidates found) {
    return new ChangeRequestSender(client, timeout)
        .send(
            found.inSamePartition(cancel),
            found.requestTimestamp(Instant.now()),
            request ->
                new ChangeResultReader(found)
                    .read(request, request, null)
                    .flatMap(messages -> withSeries(request, found, messages)));
  }

  private Optional<ChangeResult> withSeries(
      RecordPosition request, ChangeCandidates found, ChangeResult messages) {
    return found.byId()
        ? SeriesStopResult.of(
            request,
            client.cancels().writeOrder(),
            SeriesQuery.of(client).definitions(found.topic(), found.id()),
            messages)
        : Optional.of(messages);
  }

  /** Whether a message that is not in the table may have been promoted to SQS. */
  private boolean mayBeQueued(Instant due) {
    long rowSecond =
        client.slices().map(slices -> slices.schedule().windowOf(due)).orElse(due.getEpochSecond());
    return client.progress().stream()
        .anyMatch(progress -> rowSecond < progress.snapshot().frontier().second());
  }

  private ChangeResult unconfirmed(CancelKey subject, RecordPosition request) {
    Instant due = subject.id().due();
    // The marker of a late request has an earlier timestamp, so it does not cover the request.
    boolean isInEffect =
        client.cancels().isCancelled(subject, request)
            || client.cancels().markersOf(subject, Optional.empty()).stream()
                .anyMatch(marker -> marker.position().origin().equals(request.origin()));
    return isInEffect
        ? ChangeResult.of(
            ChangeOutcome.UNCONFIRMED,
            request.origin(),
            "The message is cancelled only if it is due at exactly %s. SQS cannot be searched to confirm that."
                .formatted(due))
        : ChangeResult.of(
            ChangeOutcome.TOO_LATE,
            request.origin(),
            "A message due at %s can no longer be cancelled.".formatted(due));
  }
}
