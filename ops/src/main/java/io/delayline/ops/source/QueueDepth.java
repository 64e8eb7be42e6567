package io.delayline.ops.source;

import java.time.Duration;
import java.util.Optional;

/**
 * The approximate message counts that SQS reports for a queue.
 *
 * @param delayed messages whose delay has not ended
 * @param visible messages that wait for a receiver
 * @param inFlight messages that were received but not yet deleted
 */
public record QueueDepth(int delayed, int visible, int inFlight) {
  /** Healthy replicas leave fewer bundles waiting. */
  public static final int MAX_VISIBLE_BUNDLES = 1_000;

  /**
   * Returns how late deliveries may be, if the queue suggests that they are. Healthy replicas hold
   * more due bundles than they leave. SQS does not tell the age, so a large backlog may be old.
   */
  public Optional<Duration> lateness() {
    if (visible > MAX_VISIBLE_BUNDLES) {
      return Optional.of(Duration.ofHours(1));
    }
    return Optional.of(Duration.ZERO).filter(_ -> visible > 0 && visible >= inFlight);
  }
}
