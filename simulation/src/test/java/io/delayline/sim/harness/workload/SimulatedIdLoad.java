package io.delayline.sim.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fake.PartitionThroughput;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.util.Random;
import java.util.UUID;

/**
 * The table units that simulated replicas consume for each second of a load with ids, beyond those
 * for the same messages with cancellation off. The tests of the capacity model compare them with
 * their own figures.
 *
 * @param seconds how long the replicas ran
 */
public record SimulatedIdLoad(double writeUnits, double readUnits, double seconds) {
  /** Stands for the names of real topics, which are longer than the simulated ones. */
  private static final String ID_PREFIX = "orders.payment-timeouts-";

  private static final int CANCELLED_AFTER = 2;

  /** The cancels begin with a tick period. */
  private static final int START = 60 - CANCELLED_AFTER;

  private static final int PARTITIONS_PER_REPLICA = 4;

  /**
   * Messages that arrive at random.
   *
   * @param minDelay in seconds; the delays are spread evenly up to {@code maxDelay}
   */
  public record Messages(int perSecond, int seconds, double minDelay, double maxDelay) {}

  /**
   * The cancels of the messages.
   *
   * @param mode the value of DELAYLINE_CANCEL
   * @param indexed whether the id index is on, so that cancels are by id and not by due time
   */
  public record Cancels(String mode, boolean indexed, int percent) {}

  /** Runs until every message is delivered or suppressed. */
  public static SimulatedIdLoad untilDue(int replicas, Messages messages, Cancels cancels) {
    return run(replicas, messages, cancels, messages.maxDelay() + 2);
  }

  /** Runs until a tick has moved the last marker from the log. */
  public static SimulatedIdLoad untilNextTick(int replicas, Messages messages, Cancels cancels) {
    return run(replicas, messages, cancels, SimTimeScale.DEFAULT.tickPeriod() + 30);
  }

  private static SimulatedIdLoad run(
      int replicas, Messages messages, Cancels cancels, double afterLast) {
    double end = START + messages.seconds() + afterLast;
    PartitionThroughput plain = simulate(replicas, messages, new Cancels("off", false, 0), end);
    PartitionThroughput busy = simulate(replicas, messages, cancels, end);
    return new SimulatedIdLoad(
        (busy.writes().consumedUnits() - plain.writes().consumedUnits()) / messages.seconds(),
        (busy.reads().consumedUnits() - plain.reads().consumedUnits()) / messages.seconds(),
        end);
  }

  private static PartitionThroughput simulate(
      int replicas, Messages messages, Cancels cancels, double end) {
    int partitions = replicas * PARTITIONS_PER_REPLICA;
    ScenarioConfig setup =
        ScenarioConfig.DEFAULT
            .replicas(replicas)
            .partitions(partitions)
            .with("CANCEL", cancels.mode());
    Scenario s =
        new Scenario(Seeds.exploredOr(0), cancels.indexed() ? setup.with("ID_INDEX", "on") : setup);
    s.env().faults().awsLatency(20);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", false));
    var load = new IdIndexWorkload(s.env());
    Random random = s.random();
    int percent = cancels.percent();
    int expected = 0;
    for (int i = 0; i < messages.perSecond() * messages.seconds(); i++) {
      double created = s.between(START, START + messages.seconds());
      double due = created + s.between(messages.minDelay(), messages.maxDelay());
      String id = ID_PREFIX + new UUID(random.nextLong(), random.nextLong());
      int partition = random.nextInt(partitions);
      load.messageUntil(id, Placement.on(partition, created), due);
      var cancelAt = Placement.on(partition, created + CANCELLED_AFTER);
      if (i * percent % 100 >= percent) {
        expected += due < end ? 1 : 0;
      } else if (cancels.indexed()) {
        load.cancel(id, cancelAt);
      } else {
        load.cancelByDueTime(id, cancelAt, due);
      }
    }
    SimulationRunner.withoutLogs(() -> s.run(end));
    assertThat(s.env().ledger().entries())
        .filteredOn(SimLedger.TrackedRecord::delivered)
        .hasSize(expected);
    return s.env().table().throughput();
  }
}
