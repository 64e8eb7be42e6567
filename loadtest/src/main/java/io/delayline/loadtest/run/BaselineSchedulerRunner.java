package io.delayline.loadtest.run;

import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.workload.SendSchedule;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.drill.Arrival;
import java.util.List;
import java.util.SplittableRandom;

/** Runs a workload on a {@link BaselineScheduler} and accounts for every record. */
public final class BaselineSchedulerRunner {
  private BaselineSchedulerRunner() {}

  /** Submits all records at once, with the due times that the workload's send rate gives them. */
  public static RunResult run(String name, Workload workload, BaselineScheduler scheduler) {
    long start = System.currentTimeMillis();
    var random = new SplittableRandom();
    var tracker = new WorkloadTracker("ref" + Long.toString(start, 36), workload);
    var schedule = new SendSchedule(workload, start, random);
    for (int n = 0; n < workload.records(); n++) {
      byte[] key = workload.generator().key(random);
      byte[] value = workload.generator().value(random);
      SendSchedule.ScheduledDelivery due = schedule.due(n, System.currentTimeMillis());
      tracker.expect(n, due, Arrival.fingerprint(key, value));
      scheduler.schedule(tracker.id(n), due.dueMillis(), key, value);
    }
    scheduler.deliver((id, millis, key, value) ->
        tracker.recordDelivery(id, millis, Arrival.fingerprint(key, value)));
    var free = new RunResult.CostPerRecord(0, 0, 0, 0, 0, 0, 0);
    return new RunResult(
        name,
        workload.toString(),
        0,
        tracker.outcome(0),
        tracker.tiers(),
        tracker.seconds(),
        List.of(),
        new RunResult.CostByPath(free, free));
  }
}
