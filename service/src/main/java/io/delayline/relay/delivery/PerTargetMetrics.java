package io.delayline.relay.delivery;

import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts deliveries per target topic. Only configured topics get their own meters, because
 * producers can name any number of topics and meters are never removed.
 */
final class PerTargetMetrics {
  private record TargetCounters(Counter delivered, Counter late) {
    static TargetCounters of(String target, MeterRegistry registry) {
      return new TargetCounters(
          registry.counter(MeterNames.TARGET_DELIVERED, "target", target),
          registry.counter(MeterNames.TARGET_LATE, "target", target));
    }
  }

  private final Map<String, TargetCounters> named = new HashMap<>();
  private final TargetCounters others;

  PerTargetMetrics(MeterRegistry registry, Collection<String> targets) {
    targets.forEach(target -> named.put(target, TargetCounters.of(target, registry)));
    others = TargetCounters.of(DeliveryMetrics.OTHER_TARGETS, registry);
  }

  void delivered(String target, boolean late) {
    TargetCounters counts = named.getOrDefault(target, others);
    counts.delivered().increment();
    if (late) {
      counts.late().increment();
    }
  }
}
