package io.delayline.feature.requests.watermark;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The limits of cancellation.
 *
 * @param window a message can be cancelled until this long before it is due; at least {@link
 *     CancelKey#MIN_WINDOW}
 * @param maxClockSkew the largest tolerated error of a replica's clock
 * @param markerRetention how long after its due time a duplicate of a message can still appear
 * @param tickPeriod how often packed markers are moved
 */
public record CancelPolicy(
    Duration window,
    Duration maxClockSkew,
    Duration markerRetention,
    Duration tickPeriod,
    MarkerLimits limits) {
  private static final Duration MIN_MARGIN = Duration.ofSeconds(30);

  /** The time in which intake without lag applies a request, and all replicas learn of that. */
  private static final Duration USUAL_INTAKE_TIME = Duration.ofSeconds(10);

  /** A request that is in the delay topic this long before the due time always takes effect. */
  public Duration guaranteedMargin() {
    return Collections.max(List.of(MIN_MARGIN, window.plus(USUAL_INTAKE_TIME)));
  }

  /**
   * Returns how far ahead of now the watermark may be raised without failing a cancel that arrives
   * before the window. Allows for a slow clock on the cancelling replica, a fast one on the raising
   * replica, and one second because the watermark closes whole seconds.
   */
  Duration watermarkLookahead() {
    return window.minusSeconds(1).minus(maxClockSkew.multipliedBy(2));
  }
}
