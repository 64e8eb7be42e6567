package io.delayline.sim.relay.drain;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * More bundles wait for cancels than the queue allows in flight. The quota, and with it each
 * replica's share, is a hundredth of the real one. All times are in seconds.
 */
@ExtendWith(MutedLogs.class)
class InFlightQuotaSimulationTest {
  private static final int QUOTA = 1_200;
  private static final int REPLICAS = 20;
  private static final int STALL_BEGINS = 50;
  private static final int FIRST_DUE = 90;
  private static final int STALL_ENDS = 190;

  private static final ScenarioConfig CONFIG =
      ScenarioConfig.DEFAULT.with("CANCEL", "on").with("ID_INDEX", "on");

  @ParameterizedTest
  @ValueSource(strings = {"", "4", "20"})
  void messagesWithoutIdsStayOnTimeWhateverTheConfiguredMaximumIs(String maxReplicas) {
    ScenarioConfig config =
        maxReplicas.isEmpty() ? CONFIG : CONFIG.with("MAX_REPLICAS", maxReplicas);

    runWait(new Scenario(Seeds.exploredOr(0), config.replicas(REPLICAS)));
  }

  /** The first five replicas have the largest share, and have filled it when the others start. */
  @Test
  void messagesWithoutIdsStayOnTimeWhileTheFleetGrows() {
    var s = new Scenario(Seeds.exploredOr(0), CONFIG.replicas(5));
    for (int i = 5; i < REPLICAS; i++) {
      String name = "added-" + i;
      s.at(
          FIRST_DUE + 20,
          () -> {
            s.env().fleet().add(name, CONFIG.scale().config(CONFIG.variables()), 0);
            s.env().fleet().start(name);
          });
    }

    runWait(s);
  }

  private static void runWait(Scenario s) {
    s.withSteadyServices().skipFirstPromotion();
    s.env().queue().limitInFlight(QUOTA);
    var ids = new IdIndexWorkload(s.env());
    List<TrackedRecord> waiting = new ArrayList<>();
    List<TrackedRecord> withoutIds = new ArrayList<>();
    // Records share a bundle only if they are written and due in the same second.
    for (int due = FIRST_DUE; due < STALL_ENDS - 10; due++) {
      for (int at = 15; at < 45; at++) {
        waiting.add(ids.message(due + "-" + at, on(at % 4, at), due - at));
      }
      withoutIds.add(ids.messageWithoutId(on(0, 10), due - 10));
      withoutIds.add(ids.messageWithoutId(on(0, 20), due - 20)); // in a mixed bundle
    }
    stallIntake(s, ids);
    var inFlight = new IntSummaryStatistics();
    IntStream.range(FIRST_DUE, STALL_ENDS)
        .forEach(at -> s.at(at, () -> inFlight.accept(s.env().queue().inFlight())));

    s.run(STALL_ENDS - 1);

    System.out.printf(
        "With %d of %d bundles in flight, messages without ids are %.1f s late.%n",
        inFlight.getMax(), s.env().queue().size(), maxLateness(withoutIds));
    assertThat(waiting).noneMatch(TrackedRecord::delivered);
    assertThat(s.env().queue().size()).isGreaterThan(2 * QUOTA);
    assertThat(maxLateness(withoutIds)).isLessThan(Guarantees.ON_TIME);
    assertThat(inFlight.getMax()).as("below the alarm").isLessThan(QUOTA * 5 / 6);

    // The wait of a requeued bundle can double.
    s.run(2 * STALL_ENDS - STALL_BEGINS);
    assertThat(waiting).allMatch(TrackedRecord::delivered);
    assertThat(s.violationsExceptLateness()).isEmpty();
  }

  /** No partition counts as stuck, because all of them have an unread record. */
  private static void stallIntake(Scenario s, IdIndexWorkload ids) {
    var topics = s.env().topics();
    s.at(STALL_BEGINS, () -> topics.partitions().forEach(topics::withhold));
    topics
        .partitions()
        .forEach(each -> ids.cancel("unread", on(each.partition(), STALL_BEGINS + 1)));
    s.at(STALL_ENDS, () -> topics.partitions().forEach(topics::offer));
  }
}
