package io.delayline.sim.relay.intake;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourcePartition;
import io.delayline.order.RecordPosition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The delay topic {@code other} tries to reach t0, which only {@code delay} may use. */
class TopicTargetsSimulationTest {
  private static final String OTHER = "other";
  private static final double DAY = 86_400;
  private static final ScenarioConfig SETUP =
      withLists(ScenarioConfig.SCALED).with("RETRY_SLOW", "30s");

  private static ScenarioConfig withLists(ScenarioConfig setup) {
    return setup
        .with("CANCEL", "on")
        .with("ID_INDEX", "on")
        .with("TOPIC", "delay,other")
        .with("TOPIC_TARGETS", "delay=t0,t2; other=t1,t2");
  }

  @Test
  void noKindOfRecordAffectsAnotherListsTargetDuringCrashes() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP);
      s.env().deadLetters().expect(RejectReason.TARGET_NOT_ALLOWED);
      var owner = new IdIndexWorkload(s.env());
      var other = new IdIndexWorkload(s.env(), OTHER);
      List<TrackedRecord> allowed = new ArrayList<>();
      for (int i = 0; i < 28; i++) {
        TrackedRecord message = owner.message("id" + i, on(i % 4, 2 + i), s.between(20, 70));
        allowed.add(message);
        allowed.add(s.env().produce(partition(i), 2 + i, s.between(0, 60), "t1"));
        interfere(s, other, message, i);
      }
      s.at(s.between(5, 30), () -> s.env().fleet().kill("a", 3));
      s.at(s.between(5, 30), () -> s.env().fleet().stop("b", 3));
      s.allowedLateness(Guarantees.FAILOVER).run();

      assertThat(s.env().ledger().entries())
          .allSatisfy(entry -> {
            assertThat(entry.delivered()).as("%s", entry).isEqualTo(allowed.contains(entry));
            assertThat(entry.rejectedBy.isEmpty()).as("%s", entry).isEqualTo(entry.delivered());
          });
      assertThat(s.env().cancelResults().resultsById()).isEmpty();
      return s.violations();
    });
  }

  private static void interfere(Scenario s, IdIndexWorkload other, TrackedRecord message, int i) {
    double at = 3 + i;
    var place = on(s.random().nextInt(4), at);
    var forged =
        new RecordPosition(
            message.created.plusMillis(1), new RecordOrigin(SimEnvironment.DELAY_TOPIC, 0, 0));
    switch (i % 7) {
      case 0 -> other.message(message.id, place, s.between(0, 60));
      case 1 -> other.retry(message.id, place, "slow", 30);
      case 2 -> other.cancel(message.id, place);
      case 3 -> other.replace(message.id, place, 20);
      case 4 -> other.cancelCopy(message.id, place, forged);
      default -> {
        boolean replaces = i % 7 == 5;
        var due = replaces ? message.due.plusSeconds(1) : message.due;
        var request =
            CancelGenerator.write(
                s.env(), partition(i), at, due, new CancelIntent(message, replaces));
        s.at(at + 1e-6, () -> s.env().catalog().registerOrigin(originOf(request), request.number));
      }
    }
  }

  /**
   * Polling is behind a backfill, so only the read-ahead sees the requests in time. The limit is
   * the lowest at which the manual leaves room for the read-ahead.
   */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theReadAheadAppliesOnlyAllowedRequests(boolean allowed, boolean isQuiet) {
    ScenarioConfig setup =
        withLists(ScenarioConfig.DEFAULT.replicas(1).partitions(1))
            .with("MAX_IN_FLIGHT_RECORDS", "2001")
            .with("TOPIC_TARGETS", allowed ? "delay=t0; other=t0,t1" : "delay=t0; other=t1");
    Scenario s = new Scenario(Seeds.exploredOr(0), setup);
    s.failCalls(4, 30, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.failCalls(4, 30, RemoteOperation.SEND, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    var owner = new IdIndexWorkload(s.env());
    var other = new IdIndexWorkload(s.env(), OTHER);
    List<TrackedRecord> messages =
        List.of(owner.message("a", on(0, 1), 25), owner.message("b", on(0, 1), 25));
    IntStream.range(0, 15_000)
        .forEach(_ -> s.env().produce(partition(0), 4, s.between(DAY, 7 * DAY), "t1"));
    IntStream.range(0, isQuiet ? 0 : 400).forEach(_ -> other.messageWithoutId(on(0, 4.5), DAY));
    TrackedRecord cancel = other.cancel("a", on(0, 5));
    other.replace("b", on(0, 5), DAY);

    SimulationRunner.withoutLogs(() -> s.run(10));

    assertThat(s.env().topics().committed(partition(0))).isLessThan(cancel.offset / 2);
    assertThat(cancel.rejectedBy).hasSize(isQuiet && !allowed ? 1 : 0);
    assertThat(messages).map(s.env().cancelResults()::isCancelled).containsOnly(allowed);
  }

  @Test
  void aTargetThatLeavesTheListGetsNoWaitingMessage() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP);
      s.env().deadLetters().expect(RejectReason.TARGET_NOT_ALLOWED);
      s.env().catalog().useLargeRecords(10, s.env().table());
      s.stream("t2", 15, 2, 0.2, () -> s.between(20, 70));
      IntStream.range(0, 15)
          .forEach(i -> s.env().produce(partition(i), 2 + i * 0.2, s.between(20, 70), "t2"));
      ScenarioConfig narrowed = SETUP.with("TOPIC_TARGETS", "delay=t0,t2; other=t1");
      for (String name : List.of("a", "b")) {
        s.at(
            12,
            () -> {
              s.env().fleet().configure(name, narrowed.scale().config(narrowed.variables()));
              s.env().fleet().stop(name, 1);
            });
      }
      s.allowedLateness(Guarantees.HANDOVER).run();

      assertThat(s.env().ledger().entries())
          .allMatch(entry -> entry.delivered() != entry.partition.topic().equals(OTHER));
      return s.violations();
    });
  }

  private static SourcePartition partition(int number) {
    return new SourcePartition(OTHER, number % 4);
  }

  private static RecordOrigin originOf(TrackedRecord record) {
    return new RecordOrigin(OTHER, record.partition.partition(), record.offset);
  }
}
