package io.delayline.feature.requests.decide;

import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Reports the results of cancels. Thread-safe.
 *
 * @param onCancelled receives the due time of each message that is reported as cancelled or moved
 */
public record CancelReporter(
    MeterRegistry registry, EventPublisher events, Consumer<Instant> onCancelled) {

  /**
   * Counts and publishes a result without blocking.
   *
   * @param onEventDone runs once the event is published or dropped
   */
  void publishResult(LifecycleEvent event, Runnable onEventDone) {
    if (event.kind() == EventType.CANCELLED || event.kind() == EventType.MOVED) {
      event.time("due").ifPresent(onCancelled);
    }
    publishForOccurrence(event, onEventDone);
  }

  /**
   * Like {@link #publishResult}, for a skipped or moved occurrence. The backlog counts a series
   * once, and the series goes on.
   */
  void publishForOccurrence(LifecycleEvent event, Runnable onEventDone) {
    registry.counter(MeterNames.CANCEL_RESULTS, "answer", event.kind().label()).increment();
    events.publish(event, onEventDone);
  }
}
