package io.delayline.relay.promote;

import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.util.concurrent.Executor;

/** A fake host that runs tasks on an executor supplied by the test. */
final class FakeHostWithExecutor extends FakeHost {
  private final Executor threads;

  FakeHostWithExecutor(ManualClock clock, Executor threads) {
    super(clock);
    this.threads = threads;
  }

  @Override
  public Executor threads() {
    return threads;
  }
}
