package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.loadtest.result.LoadTestResults;
import io.delayline.loadtest.result.RunResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaThroughputTest {
  @Test
  void usesTheBestRatePerReplica() {
    ReplicaThroughput rates =
        ReplicaThroughput.of(
            measurement(
                run("burst", 1, 4_000, 9_000, 1_000),
                run("pair", 2, 10_000, 16_000, 1_000),
                run("others", 0, 1e6, 1e6, 1_000)),
            "run.json");
    assertThat(rates.in()).isEqualTo(5_000);
    assertThat(rates.out()).isEqualTo(9_000);
    assertThat(rates.source()).startsWith("the highest rates in run.json");
  }

  /** A trickle's delivery rate reflects its due times, not the replica's capacity. */
  @Test
  void onlyABurstShowsHowFastAReplicaDelivers() {
    RunResult trickle = run("trickle", 1, 100, 50, 100);
    assertThat(ReplicaThroughput.of(measurement(trickle, run("burst", 1, 90, 40, 1_000)), "").out())
        .isEqualTo(40);
    assertThatThrownBy(() -> ReplicaThroughput.of(measurement(trickle), ""))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("--due-at-once");
  }

  @Test
  void rejectsRunsWithUnknownReplicaCount() {
    assertThatThrownBy(() -> ReplicaThroughput.of(measurement(run("", 0, 4_000, 9_000, 1_000)), ""))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static LoadTestResults measurement(RunResult... runs) {
    LoadTestResults.MachineInfo machine = new LoadTestResults.MachineInfo("", 2, 4_096, "25");
    return new LoadTestResults("", "", machine, "", List.of(runs));
  }

  /**
   * A run of 1,000 records.
   *
   * @param peakDue the number of records in its busiest due second
   */
  private static RunResult run(String name, int replicas, double in, double out, long peakDue) {
    RunResult.CostPerRecord path = new RunResult.CostPerRecord(0, 0, 0, 0, 0, 0, 0);
    return new RunResult(
        name,
        "",
        replicas,
        new RunResult.DeliveryTotals(1_000, 1_000, 0, 0, 0, 0, in, out, out),
        List.of(),
        List.of(new RunResult.TimelineSecond(0, peakDue, peakDue, 0, 0, 0)),
        List.of(),
        new RunResult.CostByPath(path, path));
  }
}
