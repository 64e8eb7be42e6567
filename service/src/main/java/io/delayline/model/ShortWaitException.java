package io.delayline.model;

import java.time.Duration;

/** No call has failed, but the work can only be done after a known wait of at most a second. */
public final class ShortWaitException extends ServiceUnavailableException {
  private static final long serialVersionUID = 1L;

  private final Duration remaining;

  public ShortWaitException(String message, Duration remaining) {
    super(message);
    this.remaining = remaining;
  }

  public Duration remaining() {
    return remaining;
  }
}
