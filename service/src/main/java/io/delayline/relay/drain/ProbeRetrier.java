package io.delayline.relay.drain;

import io.delayline.runtime.LoopStep;
import java.util.function.BooleanSupplier;

/**
 * Runs the loop of {@link PostponedBundles}, and processes the probes of {@link DeadLetterWaits}
 * again. One thread does both, so that no probe is retried while its visibility is being changed.
 *
 * @param mayDeliver whether records could be delivered now
 */
public record ProbeRetrier(
    PostponedBundles postponed, ReceivedBatchProcessor processor, BooleanSupplier mayDeliver)
    implements LoopStep {
  @Override
  public boolean runOnce() throws InterruptedException {
    if (mayDeliver.getAsBoolean()) {
      postponed.takeDueProbes(processor::retry);
    }
    return postponed.runOnce();
  }
}
