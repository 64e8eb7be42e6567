package io.delayline.sim.harness.fault;

import io.delayline.sim.harness.engine.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs a scenario's actions, such as killing the caller, at chosen phases of remote calls. */
public final class CallHooks {
  private static final class CallHook {
    final RemoteOperation operation;
    final CallPhase phase;
    final Predicate<SimProcess> action;
    int remaining;

    CallHook(RemoteOperation operation, CallPhase phase, int times, Predicate<SimProcess> action) {
      this.operation = operation;
      this.phase = phase;
      this.remaining = times;
      this.action = action;
    }
  }

  private final List<CallHook> hooks = new ArrayList<>();

  /**
   * Registers an action.
   *
   * @param times the maximum number of times that the action fires
   * @param action returns whether it fired
   */
  public void on(
      RemoteOperation operation, CallPhase phase, int times, Predicate<SimProcess> action) {
    hooks.add(new CallHook(operation, phase, times, action));
  }

  public void fire(RemoteOperation operation, CallPhase phase, SimProcess process) {
    for (CallHook hook : hooks) {
      if (hook.remaining > 0
          && hook.operation == operation
          && hook.phase == phase
          && process.alive()
          && hook.action.test(process)) {
        hook.remaining--;
      }
    }
  }
}
