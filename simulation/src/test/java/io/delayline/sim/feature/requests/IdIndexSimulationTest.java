package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.RejectReason;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates cancels and replacements by id. {@link IdIndexOracle} checks every run. */
public class IdIndexSimulationTest {
  private static final ScenarioConfig WITHOUT_INDEX =
      ScenarioConfig.SCALED.with("CANCEL", "on").with("RETRY_SLOW", "30s; jitter=0%");
  private static final ScenarioConfig SETUP = WITHOUT_INDEX.with("ID_INDEX", "on");

  /** With the real tick period, the markers of short delays go into batches instead of packs. */
  private static final ScenarioConfig BATCHING =
      ScenarioConfig.DEFAULT.with("CANCEL", "on").with("ID_INDEX", "on");

  private static void simulate(ScenarioConfig setup, BiConsumer<Scenario, IdIndexWorkload> script) {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, setup);
      var load = new IdIndexWorkload(s.env());
      script.accept(s, load);
      return violations(s, load, 0);
    });
  }

  private static List<String> violations(Scenario s, IdIndexWorkload load, double indexedFrom) {
    List<String> violations =
        new IdIndexOracle(load.records(), results(s), SimEnvironment.instant(indexedFrom))
            .violations();
    violations.addAll(s.violations());
    return violations;
  }

  private static List<LifecycleEvent> results(Scenario s) {
    return s.env().cancelResults().resultsById();
  }

  private static Map<EventType, Long> resultCounts(Scenario s) {
    return results(s).stream()
        .collect(Collectors.groupingBy(LifecycleEvent::kind, Collectors.counting()));
  }

  private static List<TrackedRecord> delivered(Scenario s) {
    return s.env().ledger().entries().stream().filter(TrackedRecord::delivered).toList();
  }

  /** The messages fill more than two pages, and wait in SQS and in the table. */
  @Test
  void cancelsEveryEarlierMessageAndRetryWithOneEventEach() {
    simulate(
        SETUP,
        (s, load) -> {
          IntStream.range(0, 150).forEach(i -> load.message("a", on(i % 4, 5), s.between(18, 40)));
          load.retry("a", on(1, 5), "slow", 30);
          TrackedRecord otherId = load.message("a#1", on(1, 5), 25);
          load.cancel("a", on(0, 8));
          TrackedRecord later = load.message("a", on(0, 8.0001), 20);
          s.run(60);
          assertThat(delivered(s)).containsExactly(otherId, later);
          assertThat(resultCounts(s)).isEqualTo(Map.of(EventType.CANCELLED, 151L));
          assertThat(results(s))
              .map(event -> event.properties().get(LifecycleEvent.RESULTS))
              .filteredOn(Objects::nonNull)
              .containsExactly(151);
        });
  }

  @Test
  void onlyAnIndexedMessageCostsAWriteAndARead() {
    simulate(
        SETUP.with("ID_INDEX", "t0"),
        (s, load) -> {
          s.env().behavior().withoutShortPages();
          TrackedRecord indexed = load.message("a", on(0, 5), 15);
          load.message("too-short-to-cancel", on(0, 5), 4);
          load.messageWithoutId(on(0, 5), 15);
          s.env().produce(5, 15, "t1");
          s.run(30);
          TestTable table = s.env().table();
          assertThat(
                  List.of(
                      table.calls(TableCall.PUT_INDEX_ENTRY), table.calls(TableCall.READ_INDEX)))
              .containsExactly(1, 1);
          assertThat(table.contents().expiries(ItemKind.INDEX))
              .containsExactly(indexed.due.plus(Duration.ofDays(7)));
        });
  }

  /** Counts all calls to the table at 200 messages a second, with cancels 2 s after them. */
  @ParameterizedTest
  @CsvSource({
    "false, false, 1, 1.2",
    "false, true, 1, 2.2",
    "true, false, 0.1, 0.3",
    "true, true, 0.3, 0.6"
  })
  void idsShareTheirCalls(
      boolean partiQl,
      boolean halfCancelled,
      double minCallsPerMessage,
      double maxCallsPerMessage) {
    int messages = 3_000;
    Scenario s =
        new Scenario(
            Seeds.exploredOr(0),
            ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"));
    s.env().faults().awsLatency(20);
    s.env().behavior().withoutShortPages();
    s.skipFirstPromotion();
    var load = new IdIndexWorkload(s.env());
    if (!partiQl) {
      s.env().behavior().withoutPartiQl();
    }
    for (int i = 0; i < messages + 600; i++) {
      load.message("id" + i, on(i % 4, 4 + i / 200.0), 1_800);
      if (halfCancelled && i % 2 == 0) {
        load.cancel("id" + i, on(i % 4, 6 + i / 200.0));
      }
    }
    var calls = new AtomicInteger();
    for (RemoteOperation call : RemoteOperation.RemoteService.TABLE.operations()) {
      s.on(7, call, CallPhase.BEFORE_REQUEST, Integer.MAX_VALUE, _ -> calls.incrementAndGet() > 0);
    }

    SimulationRunner.withoutLogs(() -> s.run(22));
    double callsPerMessage = calls.doubleValue() / messages;
    SimulationRunner.withoutLogs(() -> s.run(26));

    assertThat(callsPerMessage).isBetween(minCallsPerMessage, maxCallsPerMessage);
    assertThat(resultCounts(s))
        .isEqualTo(halfCancelled ? Map.of(EventType.CANCELLED, 1_800L) : Map.of());
  }

  /** A write can arrive after its timeout, when a second write has decided the same cancel. */
  @ScenarioTest
  public void aDelayedBatchDoesNotUndoACancel(ScenarioRun run) {
    Scenario s = run.scenario(BATCHING);
    var load = new IdIndexWorkload(s.env());
    s.failCalls(0, 20, RemoteOperation.PUT_MARKER, CallFault.SLOW, 0.5);
    for (int i = 0; i < 40; i++) {
      load.message("id" + i, on(i % 4, 5), 40);
      load.cancel("id" + i, on(i % 4, 6 + i * 0.3));
    }
    run.assertNoViolations(violations(s.run(55), load, 0));
  }

  @Test
  void everyCancelTakesEffectAlthoughBatchesFailInPart() {
    simulate(
        BATCHING,
        (s, load) -> {
          var writes = Set.of(RemoteOperation.PUT_INDEX_ENTRY, RemoteOperation.PUT_MARKER);
          s.env().faults().addPartial(0, 20, writes, 0.6);
          s.env().faults().add(0, 20, writes, CallFault.CONNECTION_RESET, 0.1);
          for (int i = 0; i < 200; i++) {
            load.message("id" + i, on(i % 4, 5 + i * 0.005), 35);
            load.cancel("id" + i, on(i % 4, 7 + i * 0.005));
          }
          assertThat(delivered(s.run(50))).isEmpty();
          assertThat(resultCounts(s)).isEqualTo(Map.of(EventType.CANCELLED, 200L));
        });
  }

  @ScenarioTest
  public void appliesARequestThatOvertakesItsMessage(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    var load = new IdIndexWorkload(s.env());
    List<TrackedRecord> overtaken = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      overtaken.add(
          load.message("id" + i, new Placement(i % 4, 5 + i, i < 10 ? 0.002 * i : 8), 30));
      Placement request = on(s.random().nextInt(4), 5.001 + i);
      var _ = i % 3 == 0 ? load.replace("id" + i, request, 20) : load.cancel("id" + i, request);
    }
    List<String> violations = violations(s.run(70), load, 0);
    overtaken.stream()
        .filter(TrackedRecord::delivered)
        .forEach(message -> violations.add("delivered: " + message));
    run.assertNoViolations(violations);
  }

  /** The other replica reads the markers during the pause. */
  @ScenarioTest
  public void toleratesAPauseBeforeTheMarkerWrite(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    var load = new IdIndexWorkload(s.env());
    s.on(
        5,
        RemoteOperation.PUT_MARKER,
        CallPhase.BEFORE_REQUEST,
        8,
        process -> {
          s.env().fleet().pause(process.name(), s.between(8.5, 9.5));
          return true;
        });
    for (int i = 0; i < 8; i++) {
      load.message("id" + i, on(i % 4, 5 + 12 * i), 18);
      load.cancel("id" + i, on(i % 4, 12.7 + 12 * i));
    }
    run.assertNoViolations(violations(s.allowedLateness(Guarantees.FAILOVER).run(150), load, 0));
  }

  @Test
  void reportsOnceWhenAMessageAndItsCancelAreDispatchedTogether() {
    simulate(
        SETUP,
        (s, load) -> {
          s.failCalls(0, 30, RemoteOperation.PUT_INDEX_ENTRY, CallFault.SLOW_WITHIN_TIMEOUT, 0.5);
          for (int i = 0; i < 20; i++) {
            load.message("id" + i, on(i % 4, 5), 30);
            load.cancel("id" + i, on(i % 4, 5.0001 + 0.001 * i));
          }
          s.run(50);
          assertThat(resultCounts(s)).isEqualTo(Map.of(EventType.CANCELLED, 20L));
        });
  }

  /** With equal delays, the two also share a due time and thus a marker subject. */
  @Test
  void oneOfTwoSimultaneousReplacementsSurvives() {
    simulate(
        SETUP,
        (s, load) -> {
          List<TrackedRecord> winners = new ArrayList<>();
          for (int i = 0; i < 20; i++) {
            load.replace("id" + i, new Placement(0, 5, s.between(0, 0.05)), 25);
            winners.add(
                load.replace(
                    "id" + i, new Placement(1 + i % 3, 5, s.between(0, 0.05)), 25 + i % 2));
          }
          assertThat(delivered(s.run(45))).isEqualTo(winners);
        });
  }

  @Test
  void debouncingDeliversTheLastReplacementWithLinearReads() {
    simulate(
        SETUP,
        (s, load) -> {
          s.env().faults().awsLatency(20);
          List<TrackedRecord> all =
              IntStream.range(0, 300)
                  .mapToObj(i -> load.replace("a", on(0, 5 + i * 0.0001), 20))
                  .toList();
          assertThat(delivered(s.run(40))).containsExactly(all.getLast());
          assertThat(resultCounts(s))
              .isEqualTo(Map.of(EventType.NOT_FOUND, 1L, EventType.MOVED, 299L));
          assertThat(s.env().table().itemsRead(TableCall.READ_INDEX)).isLessThan(2 * all.size());
          assertThat(s.env().table().calls(TableCall.READ_INDEX)).isLessThan(all.size() / 4);
        });
  }

  @Test
  void debouncingAcrossPartitionsDeliversTheLastReplacement() {
    simulate(
        SETUP,
        (s, load) -> {
          for (int i = 0; i < 120; i++) {
            var at = new Placement(s.random().nextInt(4), 5 + i * 0.0002, s.between(0, 0.1));
            var _ = i % 5 == 0 ? load.message("a", at, 20) : load.replace("a", at, 20);
          }
          TrackedRecord last = load.replace("a", on(0, 5.03), 20);
          assertThat(delivered(s.run(40))).containsExactly(last);
        });
  }

  @Test
  void rejectedRequestsLeaveTheMessageInPlace() {
    simulate(
        SETUP.with("HORIZON", "1d"),
        (s, load) -> {
          s.env().deadLetters().expect(RejectReason.TOO_FAR);
          s.env().deadLetters().expect(RejectReason.BAD_TIME);
          TrackedRecord message = load.message("a", on(0, 5), 25);
          TrackedRecord tooFar = load.replace("a", on(0, 6), 200_000);
          TrackedRecord fromTheFuture = load.cancel("a", new Placement(0, 100, -94));
          assertThat(delivered(s.run(45))).containsExactly(message);
          assertThat(List.of(tooFar, fromTheFuture))
              .allMatch(record -> !record.rejectedBy.isEmpty());
        });
  }

  @Test
  void aCancelThatIsReadAgainAfterTheDeliveryKeepsItsResults() {
    simulate(
        SETUP,
        (s, load) -> {
          TrackedRecord tooLate = load.message("a", on(0, 5), 12);
          load.message("a", on(0, 5), 25);
          load.cancel("a", on(0, 12));
          TrackedRecord later = load.message("a", on(0, 13), 70);
          s.failCalls(10, 41, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
          s.at(40, () -> s.env().fleet().outage(2));
          assertThat(delivered(s.outageEndsAt(47).run(110))).containsExactly(tooLate, later);
          assertThat(resultCounts(s))
              .containsOnlyKeys(EventType.CANCELLED, EventType.TOO_LATE)
              .allSatisfy((_, count) -> assertThat(count).isGreaterThan(1));
        });
  }

  /** More records wait for the index than the in-flight and uncommitted limits allow. */
  @ParameterizedTest
  @EnumSource(names = {"THROTTLE", "LOST_REQUEST"})
  void tableOutageDoesNotDelayRecordsThatNeedNoIndex(CallFault fault) {
    simulate(
        SETUP.replicas(1).with("MAX_IN_FLIGHT_RECORDS", "100").with("MAX_UNCOMMITTED", "100"),
        (s, load) -> {
          s.env().faults().add(10, 50, RemoteOperation.RemoteService.TABLE.operations(), fault, 1);
          List<TrackedRecord> withoutId = new ArrayList<>();
          for (int i = 0; i < 120; i++) {
            double at = 8 + i / 3.0;
            load.message("id" + i, on(0, at), 70);
            withoutId.add(load.messageWithoutId(on(0, at), s.between(1, 10)));
            if (i % 4 == 0) {
              load.cancel("id" + i, on(0, at + 1));
            }
          }
          s.recoveredAt(65).run(140);
          assertThat(Scenario.maxLateness(withoutId)).isLessThan(Guarantees.ON_TIME);
          assertThat(delivered(s)).hasSize(120 + 90);
        });
  }

  @Test
  void resultsStayTrueWhileTheIndexIsRolledOut() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, WITHOUT_INDEX);
      s.env().deadLetters().expect(RejectReason.MISSING_TIME);
      var load = new IdIndexWorkload(s.env());
      Map.of("a", 15, "b", 35)
          .forEach((name, at) ->
              s.at(
                  at,
                  () -> {
                    s.env().fleet().configure(name, SETUP.scale().config(SETUP.variables()));
                    s.env().fleet().stop(name, 1);
                  }));
      TrackedRecord before = load.message("before", on(0, 5), 80);
      load.cancel("before", on(0, 60));
      for (int i = 0; i < 50; i++) {
        load.message("id" + i, on(s.random().nextInt(4), 5 + i), 35);
        load.cancel("id" + i, on(s.random().nextInt(4), 8 + i));
      }
      assertThat(delivered(s.allowedLateness(Guarantees.HANDOVER).run(110))).contains(before);
      assertThat(resultCounts(s)).containsKeys(EventType.NOT_FOUND, EventType.CANCELLED);
      assertThat(s.env().ledger().entries()).anyMatch(record -> !record.rejectedBy.isEmpty());
      return violations(s, load, 60);
    });
  }

  @Test
  void aRebalanceDuringIndexingCausesNoDuplicates() {
    simulate(
        SETUP,
        (s, load) -> {
          s.env().faults().awsLatency(20);
          s.at(3, () -> s.env().fleet().stop("b", 1_000));
          s.at(31, () -> s.env().fleet().start("b"));
          for (int i = 0; i < 150; i++) {
            load.message("id" + i, on(i % 4, 30.5 + i * 0.01), 15);
            load.messageWithoutId(on(i % 4, 30.5 + i * 0.01), 15);
          }
          assertThat(s.run(60).duplicateCount()).isZero();
        });
  }

  @Test
  void resultsStayTrueUnderCrashesAndFailingCalls() {
    simulate(
        SETUP.replicas(3),
        (s, load) -> {
          for (RemoteOperation call :
              List.of(
                  RemoteOperation.PUT_INDEX_ENTRY,
                  RemoteOperation.READ_INDEX,
                  RemoteOperation.PUT_MARKER,
                  RemoteOperation.DECIDE_MARKER)) {
            s.killOn(5, call, CallPhase.AFTER_EFFECT, 2, 0.02);
            s.failCalls(0, 70, call, CallFault.THROTTLE, 0.2);
            s.failCalls(0, 70, call, CallFault.SLOW, 0.05);
            s.failCalls(0, 70, call, CallFault.LOST_RESPONSE, 0.05);
          }
          var writes = Set.of(RemoteOperation.PUT_INDEX_ENTRY, RemoteOperation.PUT_MARKER);
          s.env().faults().addPartial(0, 70, writes, 0.3);
          Random random = s.random();
          for (int i = 0; i < 150; i++) { // Coarse times cause ties in timestamps and due times.
            String id = "id" + random.nextInt(5);
            var at =
                new Placement(
                    random.nextInt(4),
                    5 + 4 * random.nextInt(15),
                    random.nextInt(2) * s.between(0, 6));
            double delay = 4 + 16 * random.nextInt(4);
            switch (random.nextInt(4)) {
              case 0 -> load.cancel(id, at);
              case 1 -> load.replace(id, at, delay);
              default -> load.message(id, at, delay);
            }
          }
          s.outageEndsAt(75).run(200).allowForLaterCrashes();
        });
  }
}
