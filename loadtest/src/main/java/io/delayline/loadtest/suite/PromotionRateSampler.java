package io.delayline.loadtest.suite;

import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.run.PeriodicSampler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the promotion rate from the relays' counter. */
final class PromotionRateSampler implements AutoCloseable {
  /** Each sample costs the relay about 10 ms of CPU time. */
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private record Sample(double promoted, long nanos) {}

  private final SystemUnderTest system;
  private final PeriodicSampler sampler;

  /** The last sample before the counter first increased, and each one in which it increased. */
  private final List<Sample> samples = new ArrayList<>();

  PromotionRateSampler(SystemUnderTest system) {
    this.system = system;
    samples.add(new Sample(system.counters().promoted(), System.nanoTime()));
    this.sampler = PeriodicSampler.every(INTERVAL, this::sample);
  }

  private void sample() {
    Sample now = new Sample(system.counters().promoted(), System.nanoTime());
    synchronized (samples) {
      if (now.promoted() > samples.getLast().promoted()) {
        samples.add(now);
      } else if (samples.size() == 1) {
        samples.set(0, now);
      }
    }
  }

  /** Records per second; NaN if none was promoted. */
  double perSecond() {
    synchronized (samples) {
      double records = samples.getLast().promoted() - samples.getFirst().promoted();
      long nanos = samples.getLast().nanos() - samples.getFirst().nanos();
      return records / nanos * TimeUnit.SECONDS.toNanos(1);
    }
  }

  @Override
  public void close() {
    sampler.close();
  }
}
