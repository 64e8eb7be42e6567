package io.delayline.relay.payload;

import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts payload writes, payload loads and chunk deletions. */
public final class PayloadMetrics {
  final Counter stored;
  final Counter loaded;
  final Counter alreadySettled;
  final Counter deleted;
  final Counter leftToTtl;

  public PayloadMetrics(MeterRegistry registry) {
    stored = registry.counter(MeterNames.LARGE, "kind", "stored");
    loaded = registry.counter(MeterNames.LARGE, "kind", "loaded");
    alreadySettled = registry.counter(MeterNames.LARGE, "kind", "gone");
    deleted = registry.counter(MeterNames.CHUNKS, "kind", "removed");
    leftToTtl = registry.counter(MeterNames.CHUNKS, "kind", "left");
  }
}
