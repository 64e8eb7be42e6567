package io.delayline.feature.tier;

import io.delayline.codec.BundlePacker;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Records the metrics, lifecycle events and problems of the S3 tier. Thread-safe. */
public final class TierMetrics {
  private static final Duration PROBLEM_DURATION = Duration.ofHours(1);

  final Counter regrouped;
  final Counter large;
  final Counter fallback;
  final Counter possibleDuplicates;
  private final Counter stored;
  private final Counter promoted;
  private final Counter lost;
  private final LifecycleEventRecorder history;
  private final RateLimitedLogger warnings;
  private final LongSupplier nanos;
  private volatile Optional<String> lastLoss = Optional.empty();
  private volatile long lastLossNanos;

  public TierMetrics(
      MeterRegistry registry,
      LifecycleEventRecorder history,
      RateLimitedLogger warnings,
      LongSupplier nanos) {
    this.history = history;
    this.warnings = warnings;
    this.nanos = nanos;
    stored = registry.counter(MeterNames.TIER_RECORDS, "kind", "stored");
    regrouped = registry.counter(MeterNames.TIER_RECORDS, "kind", "regrouped");
    large = registry.counter(MeterNames.TIER_RECORDS, "kind", "large");
    fallback = registry.counter(MeterNames.TIER_RECORDS, "kind", "fallback");
    lost = registry.counter(MeterNames.SLICES_LOST);
    promoted = registry.counter(MeterNames.RECORDS_PROMOTED);
    possibleDuplicates = registry.counter(MeterNames.REDELIVERED);
  }

  void stored(List<DelayedMessage> messages) {
    stored.increment(messages.size());
    messages.forEach(history::parked);
  }

  void promoted(BundlePacker.PackedBundle bundle) {
    promoted.increment(bundle.messages().size());
    history.promoted(bundle.bundle());
  }

  void lost(String cause) {
    String text =
        "Records in the S3 tier are unreadable and go to the dead-letter topic without their"
            + " content. "
            + cause;
    lost.increment();
    lastLossNanos = nanos.getAsLong();
    lastLoss = Optional.of(text);
    warnings.log("lost", text);
  }

  /** A status problem for an hour after a slice was found missing or corrupt. */
  public Optional<String> problem() {
    return lastLoss.filter(_ -> nanos.getAsLong() - lastLossNanos < PROBLEM_DURATION.toNanos());
  }
}
