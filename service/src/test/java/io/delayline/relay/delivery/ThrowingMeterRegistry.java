package io.delayline.relay.delivery;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.cumulative.CumulativeCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** A registry whose counters throw when incremented. */
final class ThrowingMeterRegistry extends SimpleMeterRegistry {
  @Override
  protected Counter newCounter(Meter.Id id) {
    return new CumulativeCounter(id) {
      @Override
      public void increment(double amount) {
        throw new ArithmeticException("injected counter failure");
      }
    };
  }
}
