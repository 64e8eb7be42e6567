package io.delayline.sim.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.model.SourcePartition;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Simulates an outage while expiring records wait in Kafka, in SQS, in rows and in chunks. */
class ExpirySimulationTest {
  private static final SourcePartition PARTITION =
      new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
  private static final int LIMIT_SECONDS = 10;

  @Test
  void expiresStaleRecordsAfterAllReplicasWereDown() {
    ScenarioAssertions.assertNoViolations(
        (seed, _) -> run(seed, s -> s.at(30, () -> s.env().fleet().outage(60))));
  }

  @Test
  void expiresStaleRecordsAfterTheTargetWasDown() {
    ScenarioAssertions.assertNoViolations((seed, _) ->
        run(
            seed,
            s ->
                s.env()
                    .targetFaults()
                    .add(30, 90, "t0", TargetFaultSchedule.TargetFault.RETRIABLE, 1)));
  }

  /** The outage lasts from second 30 to second 90. */
  private static List<String> run(long seed, Consumer<Scenario> outage) {
    Scenario s = new Scenario(seed, ScenarioConfig.SCALED.with("CANCEL", "on"));
    s.env().deadLetters().expect(RejectReason.EXPIRED);
    s.env().catalog().useLargeRecords(2, s.env().table());
    List<SimLedger.TrackedRecord> stale = new ArrayList<>();
    List<SimLedger.TrackedRecord> fresh = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      stale.add(expiring(s, s.between(35, 60), 0, LIMIT_SECONDS));
      stale.add(expiring(s, s.between(24, 28), 10, LIMIT_SECONDS));
      stale.add(expiring(s, s.between(5, 10), 60, LIMIT_SECONDS));
      fresh.add(expiring(s, s.between(5, 10), 10, LIMIT_SECONDS));
      fresh.add(expiring(s, s.between(5, 10), 200, LIMIT_SECONDS));
      fresh.add(expiring(s, s.between(5, 10), 60, 3_600));
      fresh.add(s.env().produce(s.between(5, 10), 60, "t0"));
    }
    SimLedger.TrackedRecord cancelled = expiring(s, 5, 60, LIMIT_SECONDS);
    CancelGenerator.write(
        s.env(), PARTITION, 10, cancelled.due, new CancelIntent(cancelled, false));
    outage.accept(s);
    s.outageEndsAt(95).run(260);

    assertThat(stale).allMatch(entry -> !entry.delivered() && !entry.rejectedBy.isEmpty());
    assertThat(fresh).allMatch(entry -> entry.delivered() && entry.rejectedBy.isEmpty());
    assertThat(cancelled.rejectedBy).isEmpty();
    assertThat(s.counterSum(MeterNames.REJECTED, "reason", "EXPIRED"))
        .isEqualTo(stale.stream().mapToInt(entry -> entry.rejectedBy.size()).sum());
    return s.violations();
  }

  private static SimLedger.TrackedRecord expiring(
      Scenario s, double created, double delay, int limitSeconds) {
    return s.env()
        .produce(
            PARTITION,
            created,
            delay,
            "t0",
            entry -> {
              List<Header> headers = new ArrayList<>(CancelIntent.headers(entry));
              headers.add(Header.of(HeaderNames.EXPIRES_AFTER, limitSeconds + "s"));
              return headers;
            });
  }
}
