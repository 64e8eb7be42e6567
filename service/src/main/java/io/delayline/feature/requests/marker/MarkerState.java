package io.delayline.feature.requests.marker;

/**
 * The state of a marker or a pack. It changes once, from {@code ASKED}. Only for a message that a
 * stuck partition holds can {@code TOO_LATE} still become {@code CANCELLED}. The names are stored.
 */
public enum MarkerState {
  /** Undecided: the second may have been closed before the marker was written. */
  ASKED,
  /** In effect permanently, on every replica. */
  CANCELLED,
  /** Never takes effect, unless it extends a move to a later definition of a series. */
  TOO_LATE
}
