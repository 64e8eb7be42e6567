package io.delayline.cancel;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages with one key that its effective markers suppress.
 *
 * @param markers those for all messages with the key, and those for single ones
 */
record CancelledMessages(CancelKey subject, List<CancelMarker> markers, OffsetOrder order) {
  /** Reads the {@link OffsetOrder} if there are markers. */
  static CancelledMessages of(CancelKey subject, List<CancelMarker> markers, MarkerStore store) {
    return new CancelledMessages(
        subject, markers, markers.isEmpty() ? OffsetOrder.NONE : new OffsetOrder(store.readLogs()));
  }

  boolean contains(RecordWriteOrder position) {
    return forAllMessages().anyMatch(marker -> covers(marker, position))
        || (!markers.isEmpty()
            && markers.contains(CancelMarker.forSingleMessage(subject, position)));
  }

  private boolean covers(CancelMarker marker, RecordWriteOrder message) {
    RecordWriteOrder position = marker.position();
    boolean isEarlierByTime = !message.isAfter(marker.upTo());
    if (message.timestamp().equals(position.timestamp())) {
      return isEarlierByTime;
    }
    if (order.isAfter(message, position)) {
      return false;
    }
    // The id index marks each message itself, and a repeat cancels no more than its original.
    return isEarlierByTime
        || (!marker.hasTag()
            && forAllMessages().noneMatch(other -> repeats(position, other, message)));
  }

  /** Returns whether the cancel repeats one from before the message, as a mirror may do. */
  private boolean repeats(RecordWriteOrder cancel, CancelMarker other, RecordWriteOrder message) {
    RecordWriteOrder original = other.upTo();
    return original.timestamp().equals(cancel.timestamp())
        && original.sharesPartition(cancel)
        && order.isAfter(message, original);
  }

  /** Returns the position of the latest marker for all messages with this key, if there is one. */
  @Nullable RecordWriteOrder upTo() {
    return forAllMessages().map(CancelMarker::upTo).reduce(RecordWriteOrder::later).orElse(null);
  }

  private Stream<CancelMarker> forAllMessages() {
    return markers.stream().filter(marker -> !marker.isForSingleMessage());
  }
}
