package io.delayline.sim.relay.delivery;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.workload.ShopLoad.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RejectReason;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.ShopLoad;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rejected records wait in SQS while the dead-letter topic fails. All times are in seconds. */
@ExtendWith(MutedLogs.class)
class DeadLetterOutageSimulationTest {
  private static final double END = 120;

  /** The topic is missing, denied or too small, and more records wait than any limit allows. */
  @ParameterizedTest
  @EnumSource(names = {"RETRIABLE", "DENIED", "PERMANENT"})
  void theRecordsAndRequestsBehindThemAreOnTime(TargetFault fault) {
    var s =
        new Scenario(
            Seeds.exploredOr(0),
            ShopLoad.CONFIG.with("MAX_UNCOMMITTED", "2500").with("MAX_IN_FLIGHT_RECORDS", "2500"));
    var shop = new ShopLoad(s.withSteadyServices());
    s.env().catalog().useLargeRecords(997, s.env().table());
    s.env().targetFaults().add(0, END, SimEnvironment.DEAD_LETTER_TOPIC, fault, 1);
    List<TrackedRecord> invalid = new ArrayList<>();
    for (int i = 0; i < 6_000; i++) {
      invalid.add(s.env().produce(partition(2), 10 + i / 500.0, 0, ""));
    }
    shop.orders(5, 60, 2, 45, 14);
    List<TrackedRecord> probes = new ArrayList<>(shop.probes(2, 5, 95));
    probes.addAll(shop.probesWithoutIds(2, 5, 95));
    Set<RejectReason> reasons = EnumSet.noneOf(RejectReason.class);
    s.env().onDeadLetter(letter -> reasons.add(letter.rejection().reason()));

    s.run(END);
    assertThat(maxLateness(probes)).isLessThan(Guarantees.ON_TIME);
    assertThat(shop.violationsOfResults()).isEmpty();
    assertThat(shop.problems()).isNotEmpty().allMatch(text -> text.contains("delay.dlt"));

    assertThat(s.run(END + Guarantees.AFTER_OUTAGE).violations()).isEmpty();
    assertThat(invalid).allMatch(record -> record.rejectedBy.size() == 1);
    assertThat(reasons).containsExactly(RejectReason.MISSING_TARGET);
  }
}
