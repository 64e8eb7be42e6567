package io.delayline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.intake.SourcePartition;
import io.delayline.sim.IdIndexWorkload.Placement;

/**
 * The table units per second that one simulated replica consumes for a steady load with ids, beyond
 * those of an idle replica. The tests of the capacity model compare it with their own figures.
 */
public record SimulatedIdLoad(double writeUnits, double readUnits) {
  private static final int SECONDS = 5;
  private static final int START = 5;
  private static final int DELAY = 20;

  /**
   * Runs the load.
   *
   * @param indexed whether the id index is on, so that cancels are by id and not by due time
   */
  public static SimulatedIdLoad run(int perSecond, boolean indexed, int cancelledPercent) {
    PartitionThroughput idle = simulate(0, indexed, 0);
    PartitionThroughput busy = simulate(perSecond, indexed, cancelledPercent);
    return new SimulatedIdLoad(
        (busy.writes().consumedUnits() - idle.writes().consumedUnits()) / SECONDS,
        (busy.reads().consumedUnits() - idle.reads().consumedUnits()) / SECONDS);
  }

  private static PartitionThroughput simulate(int perSecond, boolean indexed, int percent) {
    ScenarioConfig setup = ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on");
    Scenario s = new Scenario(0, indexed ? setup.with("ID_INDEX", "on") : setup);
    s.env().faults().awsLatency(20);
    var load = new IdIndexWorkload(s.env());
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    int messages = perSecond * SECONDS;
    for (int i = 0; i < messages; i++) {
      double created = START + (double) i / perSecond;
      String id =
          "r" + s.env().ledger().entries().size(); // The ledger reads its number from the id.
      var message = load.message(id, Placement.on(0, created), DELAY);
      if (i * percent % 100 >= percent) {
        continue;
      }
      if (indexed) {
        load.cancel(message.id, Placement.on(0, created + 2));
      } else {
        var intent = new CancelIntent(message, false);
        CancelGenerator.write(s.env(), partition, created + 2, message.due, intent);
      }
    }
    SimulationRunner.withoutLogs(() -> s.run(START + SECONDS + DELAY + 2));
    assertThat(s.env().ledger().entries())
        .filteredOn(SimLedger.TrackedRecord::delivered)
        .hasSize(messages * (100 - percent) / 100);
    return s.env().table().throughput();
  }
}
