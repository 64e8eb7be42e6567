package io.delayline.feature.requests.index;

import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.order.RecordPosition;
import java.time.Instant;

/**
 * A message in the id index. It may be pending, cancelled or delivered.
 *
 * @param series whether the message defines a series; the subject is then its first occurrence
 */
public record IndexedMessage(CancelKey subject, RecordPosition position, boolean series) {
  public IndexedMessage(CancelKey subject, RecordPosition position) {
    this(subject, position, false);
  }

  public Instant due() {
    return subject.due();
  }

  /** Returns whether the relay looks for a cancel before it delivers this message. */
  public boolean canBeCancelled() {
    return CancelVerdict.needsMarkers(subject, position, series);
  }

  /** Returns whether a cancel marker suppresses this message. */
  public boolean isCancelled(CancelStatusQuery cancels) {
    return cancels.isCancelled(subject, position, series);
  }
}
