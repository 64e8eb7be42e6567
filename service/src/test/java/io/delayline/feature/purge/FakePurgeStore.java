package io.delayline.feature.purge;

import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds failing and counted reads to the in-memory purge store. */
public final class FakePurgeStore extends InMemoryPurgeStore {
  private @Nullable RuntimeException failure;
  private int reads;

  public FakePurgeStore() {
    super(LifecycleEventRecorder.NONE);
  }

  /** Creates a monitor of this store, which has not read it yet. */
  public PurgeMonitor newMonitor(ManualClock clock, MeterRegistry registry) {
    return new PurgeMonitor(
        this, clock, clock::nanos, new FakeSleeper(clock), LifecycleEventRecorder.NONE, registry);
  }

  /** Replaces the rules, as an operator does. */
  public void set(List<PurgeRule> rules) {
    set(rules, List.of());
  }

  public synchronized void set(List<PurgeRule> rules, List<PurgeRule> ended) {
    var _ = replace(new PurgeRules(super.read().revision() + 1, rules, ended));
  }

  /** Makes reads throw this exception, or succeed again if it is null. */
  public synchronized void failReads(@Nullable RuntimeException exception) {
    failure = exception;
  }

  public synchronized int reads() {
    return reads;
  }

  @Override
  public synchronized PurgeRules read() {
    reads++;
    if (failure != null) {
      throw failure;
    }
    return super.read();
  }
}
