package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RequestedId;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts which missing messages will not arrive, because {@code RequestReplay} applies a cancel
 * that the table has lost. The prediction only corrects the count in the plan, and the messages are
 * restored anyway. It omits unclear cases, and further records once its memory is full.
 * Thread-safe.
 */
final class ReplayedCancelForecast {
  private static final int MAX_RECORDS = 50_000;

  /**
   * @param indexedId empty if the id index does not have the message
   */
  private record Message(
      CancelKey subject, RecordPosition position, Optional<RequestedId> indexedId) {}

  /**
   * @param due empty for a cancel by id
   */
  private record Request(RequestedId id, Optional<Instant> due, RecordPosition position) {}

  private final Duration window;
  private final TableInventory inventory;
  private final ReportedCancelResults reported;
  private final PositionSet tooLate = new PositionSet();
  private final Queue<Message> messages = new LinkedBlockingQueue<>(MAX_RECORDS);
  private final Queue<Request> requests = new LinkedBlockingQueue<>(MAX_RECORDS);

  ReplayedCancelForecast(
      RecoveryContext context, TableInventory inventory, ReportedCancelResults reported) {

    this.window = context.config().cancellation().window();
    this.inventory = inventory;
    this.reported = reported;
  }

  void onMarker(CancelMarker marker, MarkerState state) {
    if (state == MarkerState.TOO_LATE) {
      tooLate.add(marker.position());
    }
  }

  /**
   * Notes a record that was not rejected.
   *
   * @param isMissing whether the record has a message that must be restored
   */
  void onRecord(SourceReader.TopicRecord record, boolean isMissing) {
    RecordPosition position = RecordPosition.of(record.source());
    DecodedRecord decoded = record.decoded();
    Optional<RequestedId> indexedId =
        decoded instanceof IndexedRecord indexed
            ? Optional.of(RequestedId.byId(indexed.entry().key()))
            : Optional.empty();
    decoded
        .messageToDeliver()
        .filter(message -> isMissing && CancellationCheck.canBeCancelled(message))
        .ifPresent(message ->
            messages.offer(
                new Message(
                    new CancelKey(message.target().topic(), message.id()), position, indexedId)));
    if (decoded instanceof IndexedRecord(IndexEntry entry, var next)) {
      if (entry.kind() == IndexEntry.EntryKind.REQUEST
          && !entry.isDefinition()
          && !inventory.indexEntries.contains(position)) {
        requests.offer(
            new Request(
                RequestedId.byId(entry.key()), Optional.empty(), entry.tombstone().position()));
      }
      decoded = next.orElse(decoded);
    }
    if (decoded instanceof CancelRecord(CancelRequest cancel, _)
        && !inventory.markers.contains(cancel.position())) {
      CancelKey subject = cancel.subject();
      requests.offer(
          new Request(
              RequestedId.byDueTime(subject), Optional.of(subject.id().due()), cancel.position()));
    }
  }

  /** Returns the positions of the cancelled messages. */
  Stream<RecordPosition> cancelled(WriteOrder order) {
    Map<RequestedId, List<Request>> byId =
        requests.stream().collect(Collectors.groupingBy(Request::id));
    return messages.stream()
        .filter(message ->
            Stream.concat(
                    Stream.of(RequestedId.byDueTime(message.subject())),
                    message.indexedId().stream())
                .distinct()
                .flatMap(id -> byId.getOrDefault(id, List.of()).stream())
                .anyMatch(request -> names(request, message, order) && isInTime(request, message)))
        .map(Message::position);
  }

  /**
   * Returns whether the request applies to the message. The timestamps and the offsets must both
   * show that the request came later.
   */
  private static boolean names(Request request, Message message, WriteOrder order) {
    RecordPosition asked = request.position();
    RecordPosition written = message.position();
    boolean isNamed =
        request.due().isPresent()
            ? request.id().equals(RequestedId.byDueTime(message.subject()))
                && request.due().get().equals(message.subject().due())
            : message.indexedId().equals(Optional.of(request.id()));
    return isNamed
        && WriteOrder.BY_TIMESTAMP.isAfter(asked, written)
        && order.isAfter(asked, written);
  }

  private boolean isInTime(Request request, Message message) {
    return request.position().timestamp().isBefore(message.subject().id().due().minus(window))
        && !tooLate.contains(request.position())
        && !tooLate.contains(message.position())
        && reported
            .wasInTime(
                message.subject(),
                request.due().isPresent() ? request.position() : message.position())
            .orElse(true);
  }
}
