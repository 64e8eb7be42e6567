package io.delayline.sim.harness.fault;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;

/** What accepts requests and never answers. Only the burst queue does not recover. */
public enum HangingService {
  NOTHING,
  TABLE,
  BUCKET,
  BURST_QUEUE,
  TARGET,
  /** All SQS queues. */
  QUEUE,
  BROKER;

  /** Makes this service hang between two times, in seconds. */
  public void hang(Scenario scenario, double from, double to, String target) {
    fail(scenario, from, to, target, CallFault.LOST_REQUEST, TargetFault.LOST_REQUEST);
  }

  /** Like {@link #hang}, but the calls fail at once. */
  public void refuse(Scenario scenario, double from, double to, String target) {
    fail(scenario, from, to, target, CallFault.THROTTLE, TargetFault.RETRIABLE);
  }

  private void fail(
      Scenario scenario, double from, double to, String target, CallFault call, TargetFault send) {
    SimEnvironment env = scenario.env();
    switch (this) {
      case NOTHING -> {}
      case TABLE -> env.faults().add(from, to, RemoteService.TABLE.operations(), call, 1);
      case BUCKET -> env.faults().add(from, to, RemoteService.BUCKET.operations(), call, 1);
      case BURST_QUEUE -> scenario.at(from, env::hangBurstQueue);
      case TARGET -> env.targetFaults().add(from, to, target, send, 1);
      case QUEUE -> {
        env.faults().add(from, to, RemoteService.QUEUE.operations(), call, 1);
        env.faults().add(from, to, RemoteService.TICKS.operations(), call, 1);
      }
      case BROKER -> {
        env.faults().add(from, to, RemoteService.KAFKA.operations(), call, 1);
        env.targetFaults().add(from, to, TargetFaultSchedule.ALL, send, 1);
      }
    }
  }
}
