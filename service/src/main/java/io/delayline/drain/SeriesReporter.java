package io.delayline.drain;

import java.time.Instant;
import io.delayline.index.SeriesStore;
import io.delayline.index.IndexEntry;
import io.delayline.events.EventPublisher;
import io.delayline.events.LifecycleEvent;
import io.delayline.model.DelayedMessage;
import io.delayline.model.PrintableText;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;

/** Reports the progress and the end of series in metrics, events and the log. Thread-safe. */
public record SeriesReporter(
    MeterRegistry registry, EventPublisher events, RateLimitedLogger warnings, InstantSource wall) {
  /** The reason of a series that has reached its {@code delay-ends}. */
  public static final String FINISHED = "finished";

  public static final String PURGED = "purged";

  void claimed(boolean granted) {
    registry
        .counter(MeterNames.SERIES_CLAIMS, "result", granted ? "granted" : "refused")
        .increment();
  }

  void missed(DelayedMessage overdue, long occurrences) {
    if (occurrences > 0) {
      registry.counter(MeterNames.SERIES_MISSED).increment((double) occurrences);
      warnings.log(
          "missed",
          "%s skipped %d occurrences, because the one due at %s was overdue. The series continues."
              .formatted(name(SeriesStore.entryOf(overdue)), occurrences, overdue.due()));
    }
  }

  void ended(IndexEntry definition, Instant lastDue, String reason) {
    registry.counter(MeterNames.SERIES_ENDED, "reason", reason).increment();
    events.publish(
        LifecycleEvent.ofId(
                LifecycleEvent.EventType.ENDED,
                definition.key().topic(),
                definition.key().delayId(),
                wall.instant())
            .with(LifecycleEvent.ORIGIN, definition.position().origin().toString())
            .with("reason", reason),
        () -> {});
    if (!reason.equals(FINISHED)) {
      warnings.log(
          "ended " + reason,
          "%s has ended at its occurrence due at %s (%s). To restart it, send its definition again."
              .formatted(name(definition), lastDue, reason));
    }
  }

  static String name(IndexEntry definition) {
    return "The series %s for the target %s"
        .formatted(
            PrintableText.quoted(definition.key().delayId()),
            PrintableText.quoted(definition.key().topic()));
  }
}
