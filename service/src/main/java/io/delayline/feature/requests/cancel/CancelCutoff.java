package io.delayline.feature.requests.cancel;

import java.time.Duration;
import java.time.Instant;

/**
 * When the clock begins to refuse the cancels of a message. A refusal is final only once the cancel
 * window has begun for the whole due second, so an earlier refusal must wait until then.
 */
public enum CancelCutoff {
  /**
   * At the start of the message's own window. This suits a test clock, where results must be exact
   * and a wait costs nothing.
   */
  EXACT,

  /**
   * When the window has begun for all messages of the due second. Until then the watermark decides,
   * so a replacement or a new series does not wait for a refusal.
   */
  WHOLE_SECOND;

  boolean hasPassed(Instant due, Duration window, Instant now) {
    Instant end = this == EXACT ? due : Instant.ofEpochSecond(due.getEpochSecond() + 1);
    return !now.isBefore(end.minus(window));
  }
}
