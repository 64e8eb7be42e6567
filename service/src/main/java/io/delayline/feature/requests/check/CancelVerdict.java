package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.order.RecordPosition;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Whether cancel markers suppress a message. {@link #of} is the only rule for that: the replicas,
 * the commands and a recovery differ only in how they fetch the markers.
 */
public enum CancelVerdict {
  CANCELLED,
  NOT_CANCELLED,
  /** The answer depends on markers that were not read. */
  UNKNOWN,
  /** The message becomes a dead letter, because its request may have been sent before it. */
  ORDER_UNKNOWN;

  /** Returns whether the message is known not to arrive. */
  public boolean preventsDelivery() {
    return this == CANCELLED || this == ORDER_UNKNOWN;
  }

  /** Returns false if the message is not cancelled whatever its markers are. */
  public static boolean needsMarkers(
      CancelKey subject, RecordPosition position, boolean isOccurrence) {
    return isOccurrence || CancellationCheck.allowsCancel(position.timestamp(), subject.due());
  }

  /**
   * Decides without any read.
   *
   * @param position the position of the message, or of the definition of an occurrence
   * @param effective the markers of the message's key that are in effect
   * @param inAnyState the single markers of that key, whether in effect or not; null if they were
   *     not read. Only an occurrence that was moved before its definition was written needs them.
   */
  public static CancelVerdict of(
      RecordPosition position,
      boolean isOccurrence,
      CancelledMessages effective,
      @Nullable Collection<CancelMarker> inAnyState) {
    CancelKey subject = effective.subject();
    if (!needsMarkers(subject, position, isOccurrence)) {
      return NOT_CANCELLED;
    } else if (!isOccurrence) {
      return ofMessage(position, effective);
    } else if (effective.hasUnknownOrderById(position)) {
      return ORDER_UNKNOWN;
    } else if (effective.upTo().isEmpty()) {
      // A later definition's marker can be written before the move is refused, so it counts only
      // beside the marker of the move.
      return NOT_CANCELLED;
    } else if (effective.contains(position)) {
      return CANCELLED;
    } else if (inAnyState == null) {
      return UNKNOWN;
    }
    return inAnyState.contains(CancelMarker.forSingleMessage(subject, position))
        ? CANCELLED
        : NOT_CANCELLED;
  }

  private static CancelVerdict ofMessage(RecordPosition position, CancelledMessages effective) {
    if (effective.containsForCertain(position)) {
      return CANCELLED;
    }
    return effective.hasUnknownOrder(position) ? ORDER_UNKNOWN : NOT_CANCELLED;
  }
}
