package io.delayline.feature.requests.index;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.Optional;

/** Builds the result events of cancels and replacements by id. */
public final class CancelResultEvents {
  private CancelResultEvents() {}

  /** The event of a retry is keyed by the plain id too, which keeps a request's events in order. */
  static LifecycleEvent decided(
      IndexEntry request, IndexedMessage message, boolean cancelled, Instant now) {
    EventType inTime = request.scheduled().isPresent() ? EventType.MOVED : EventType.CANCELLED;
    EventType kind = cancelled ? inTime : EventType.TOO_LATE;
    LifecycleEvent event =
        LifecycleEvent.of(kind, request.key().topic(), message.subject().id(), now)
            .with(LifecycleEvent.ORIGIN, message.position().origin().toString())
            .with(
                LifecycleEvent.CREATED_UP_TO,
                cancelled
                    ? Optional.of(request.tombstone().position().timestamp())
                    : Optional.empty());
    if (cancelled && WriteOrder.isUnknown(request.tombstone().position(), message.position())) {
      event = event.with("reason", RejectReason.ORDER_UNKNOWN.name());
    }
    return withRequest(
        new LifecycleEvent(kind, request.key().delayId(), event.properties()), request);
  }

  public static LifecycleEvent stopped(
      IndexEntry request, IndexEntry definition, Instant lastDue, Instant now) {
    return withRequest(
        LifecycleEvent.ofId(EventType.STOPPED, request.key().topic(), request.key().delayId(), now)
            .with(LifecycleEvent.ORIGIN, definition.position().origin().toString())
            .with(LifecycleEvent.LAST_DUE, lastDue.toEpochMilli()),
        request);
  }

  static LifecycleEvent notFound(IndexEntry request, Instant now) {
    return withRequest(
        LifecycleEvent.notFound(request.key().topic(), request.key().delayId(), now), request);
  }

  private static LifecycleEvent withRequest(LifecycleEvent event, IndexEntry request) {
    return event
        .with(LifecycleEvent.REQUEST, request.position().origin().toString())
        .with(LifecycleEvent.MOVED_TO, request.scheduled().map(MessageId::due));
  }
}
