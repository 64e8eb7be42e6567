package io.delayline.sim.harness;

import io.delayline.sim.harness.engine.SimulationRunner;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Mutes the replicas' logs during a test class that creates its own scenarios. */
public final class MutedLogs implements BeforeAllCallback, AfterAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    SimulationRunner.muteLogs();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    SimulationRunner.restoreLogs();
  }
}
