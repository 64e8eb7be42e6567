package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.SeriesWorkload.Timetable.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Simulates recurring schedules. {@link SeriesOracle} checks every run. Most series are due at
 * multiples of 10 s, and a run ends between two of them, when no copy is moving.
 */
public class SeriesSimulationTest {
  private static final ScenarioConfig SETUP =
      ScenarioConfig.SCALED
          .with("CANCEL", "on")
          .with("ID_INDEX", "on")
          .with("RETRY_SLOW", "30s; jitter=0%");
  private static final Timetable TENS = every(10, 10);
  private static final BiFunction<Request, Instant, Double> ON_TIME = (_, _) -> Guarantees.ON_TIME;

  private static List<String> violations(Scenario s) {
    return violations(s, ON_TIME);
  }

  /**
   * @param allowed the lateness that the scenario's failures allow, which alone excuses a skip
   */
  private static List<String> violations(Scenario s, BiFunction<Request, Instant, Double> allowed) {
    var oracle = new SeriesOracle(s.env());
    List<String> violations = oracle.violations();
    violations.addAll(oracle.wrongCopyCounts());
    violations.addAll(oracle.skipped(allowed));
    var invariants = new InvariantChecker(s.env());
    violations.addAll(invariants.lost());
    violations.addAll(invariants.altered());
    violations.addAll(invariants.duplicates());
    violations.addAll(invariants.uncommittedOffsets());
    violations.addAll(invariants.tableRegressions());
    return violations;
  }

  private static List<String> violationsWithLateness(Scenario s) {
    List<String> violations = violations(s);
    violations.addAll(new SeriesOracle(s.env()).late(ON_TIME));
    return violations;
  }

  private static BiFunction<Request, Instant, Double> outageUntil(double end) {
    return (_, due) ->
        Math.max(Guarantees.ON_TIME, end + Guarantees.AFTER_OUTAGE - SeriesWorkload.seconds(due));
  }

  /** SQS returns no deleted message, so that a test can count deliveries and claims. */
  private static Scenario exactScenario(ScenarioConfig setup) {
    var s = new Scenario(Seeds.exploredOr(0), setup);
    s.env().behavior().withoutMissedDeletes();
    return s;
  }

  private static void once(ScenarioConfig setup, Consumer<Scenario> script) {
    once(setup, ON_TIME, script);
  }

  private static void once(
      ScenarioConfig setup,
      BiFunction<Request, Instant, Double> allowed,
      Consumer<Scenario> script) {
    try (var run = new ScenarioRun(Seeds.exploredOr(0), _ -> {})) {
      Scenario s = exactScenario(setup);
      script.accept(s);
      run.assertNoViolations(violations(s, allowed));
    }
  }

  private static List<Object> eventProperty(Scenario s, String name) {
    return s.env().series().events().stream().map(event -> event.properties().get(name)).toList();
  }

  private static void defineSeveral(Scenario s, int count) {
    IntStream.range(0, count)
        .forEach(i -> s.env().series().define("s" + i, "t0", on(i % 4, 5), TENS));
  }

  @ScenarioTest
  void deliversEachOccurrenceOnceAndOnTime(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    SeriesWorkload load = s.env().series();
    Request plain = load.define("plain", "t0", on(0, 5), TENS);
    Request dueAtOnce = load.define("now", "t0", on(1, 10), TENS);
    Request parked = load.define("parked", "t1", on(2, 5), every(20, 40));
    Request finite = load.define("finite", "t1", on(3, 5), TENS.until(30));
    load.define("spread", "t2", on(0, 5), TENS.spreadOver(3));
    Request cron = load.defineEachMinute("cron", "t2", on(1, 5));

    run.assertNoViolations(violationsWithLateness(s.run(66)));
    assertThat(plain.delivered()).containsOnly(10.0, 20.0, 30.0, 40.0, 50.0, 60.0);
    assertThat(dueAtOnce.delivered()).hasSameElementsAs(plain.delivered()).contains(10.0);
    assertThat(parked.delivered()).containsOnly(40.0, 60.0);
    assertThat(finite.delivered()).containsOnly(10.0, 20.0);
    assertThat(cron.delivered()).isNotEmpty();
    assertThat(eventProperty(s, "reason")).containsOnly("finished");
    assertThat(s.counterSum(MeterNames.SERIES_MISSED)).isZero();
  }

  /** Many instances start together, also while an occurrence is already claimed. */
  @ScenarioTest
  public void resendingADefinitionLeavesNoGapAndNoRepeat(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    for (int i = 0; i < 12; i++) {
      s.env().series().define("s" + i, "t0", on(0, 5), TENS);
      double start = 17 + i * 0.3;
      for (int instance = 0; instance < 1 + i % 3 * 6; instance++) {
        // Without a key, the records of an id are on all partitions, and some are read late.
        var at =
            new Placement(
                i % 2 * s.random().nextInt(4),
                start + s.between(0, 0.05),
                i % 4 == 3 ? s.between(0, 1) : 0);
        s.env().series().define("s" + i, "t0", at, TENS);
      }
    }
    run.assertNoViolations(violationsWithLateness(s.run(45)));
  }

  @Test
  void aReplacementThatIsReadLateContinuesAfterItsPredecessor() {
    once(
        SETUP,
        s -> {
          Request old = s.env().series().define("a", "t0", on(0, 5), TENS);
          Request replacement = s.env().series().define("a", "t0", new Placement(1, 15, 19), TENS);
          s.run(55);
          assertThat(old.delivered()).containsExactly(10.0, 20.0, 30.0);
          assertThat(replacement.delivered()).containsExactly(40.0, 50.0);
          assertThat(eventProperty(s, LifecycleEvent.LAST_DUE))
              .containsExactly(SimEnvironment.instant(30).toEpochMilli());
        });
  }

  /** Each id gets four requests near a due time, which are read in a random order. */
  @ScenarioTest
  void deliversNothingAfterTheLastDueOfAStop(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    for (int i = 0; i < 40; i++) {
      s.env().series().define("s" + i, "t0", on(i % 4, 5), TENS);
      for (int request = 0; request < 4; request++) {
        var at =
            new Placement(
                s.random().nextInt(4), s.between(17, 21), s.random().nextInt(3) * s.between(0, 6));
        var _ =
            s.random().nextBoolean()
                ? s.env().series().stop("s" + i, "t0", at)
                : s.env().series().define("s" + i, "t0", at, i % 2 == 0 ? TENS : every(20, 20));
      }
    }
    run.assertNoViolations(violations(s.run(65)));
  }

  @ScenarioTest
  public void continuesAfterACrashBetweenAnyTwoSteps(ScenarioRun run) {
    Scenario s = run.scenario(SETUP.replicas(3));
    defineSeveral(s, 4);
    double after = 0;
    for (RemoteOperation step :
        List.of(RemoteOperation.PUT_INDEX_ENTRY, RemoteOperation.SEND, RemoteOperation.DELETE)) {
      for (CallPhase phase : List.of(CallPhase.BEFORE_REQUEST, CallPhase.AFTER_EFFECT)) {
        s.killOn(after, step, phase, 1, 1);
        after += 25;
      }
    }
    List<String> violations = violations(s.run(195), (_, _) -> Guarantees.FAILOVER);
    if (s.counterSum(MeterNames.SERIES_CONTINUED) > 0) {
      violations.addFirst("lost: an occurrence that only the sweep has brought back");
    }
    run.assertNoViolations(violations);
  }

  /** A deleted message that returns, or a lost response, creates a second successor. */
  @ScenarioTest
  public void duplicatesDoNotForkASeries(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    defineSeveral(s, 4);
    s.failCalls(9, 31, RemoteOperation.SEND, CallFault.CONNECTION_RESET, 0.5);
    s.failCalls(9, 31, RemoteOperation.PUT_INDEX_ENTRY, CallFault.CONNECTION_RESET, 0.3);
    s.failCalls(9, 31, RemoteOperation.DELETE, CallFault.LOST_REQUEST, 0.5);
    run.assertNoViolations(violations(s.run(75), outageUntil(31)));
  }

  /** The occurrences are claimed before the table fails, and end their series afterwards. */
  @Test
  void aFailedEndRepeatsNoOccurrence() {
    once(
        SETUP.replicas(5),
        s -> {
          IntStream.range(0, 12)
              .forEach(i ->
                  s.env()
                      .series()
                      .define(
                          "s" + i, "t" + i % 3, on(0, 5), every(10, 10 + i * 5).until(15 + i * 5)));
          IntStream.range(0, 12)
              .forEach(i ->
                  s.failCalls(
                      9.99 + i * 5,
                      11.5 + i * 5,
                      RemoteOperation.PUT_INDEX_ENTRY,
                      CallFault.THROTTLE,
                      1));
          s.withSteadyServices().run(90);

          assertThat(s.env().series().requests())
              .allSatisfy(series -> assertThat(series.delivered()).hasSize(1));
          assertThat(eventProperty(s, "reason")).hasSize(12).containsOnly("finished");
        });
  }

  /** No offset is committed, so the next owner reads all definitions again. */
  @ScenarioTest
  public void readingADefinitionAgainRestartsNothing(ScenarioRun run) {
    Scenario s = run.scenario(SETUP.replicas(1));
    defineSeveral(s, 3);
    s.env().series().stop("s0", "t0", on(1, 33));
    s.env().series().define("finite", "t0", on(2, 5), TENS.until(35));
    s.failCalls(0, 46, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    s.at(44, () -> s.env().fleet().kill("a", 1));
    run.assertNoViolations(violations(s.run(85), (_, _) -> Guarantees.FAILOVER));
  }

  /** A late repeat of the first occurrence would pass over the second, and end the series. */
  @ScenarioTest
  void aDefinitionIsReadAgainWhileItsLastOccurrenceWaitsForAFailover(ScenarioRun run) {
    Scenario s = run.scenario(SETUP.replicas(1));
    Request series = s.env().series().define("two", "t0", on(0, 5), TENS.until(25));
    s.failCalls(0, 21, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    s.failCalls(17, 21, RemoteOperation.PUT_INDEX_ENTRY, CallFault.LOST_REQUEST, 1); // the claim
    s.at(20, () -> s.env().fleet().kill("a", 1));
    run.assertNoViolations(violations(s.run(65), (_, _) -> Guarantees.AFTER_OUTAGE));
    assertThat(series.delivered().stream().distinct()).containsExactly(10.0, 20.0);
  }

  @Test
  void anOutageDeliversTheOverdueOccurrenceOnceAndCountsTheMissedOnes() {
    once(
        SETUP,
        outageUntil(90),
        s -> {
          Request plain = s.env().series().define("plain", "t0", on(0, 5), every(20, 20));
          Request expiring =
              s.env()
                  .series()
                  .define(
                      "expiring",
                      "t0",
                      on(0, 5),
                      every(20, 20),
                      Header.of(HeaderNames.EXPIRES_AFTER, "5s"));
          s.at(25, () -> s.env().fleet().outage(60));
          s.env().deadLetters().expect(RejectReason.EXPIRED);
          s.run(110);
          assertThat(plain.delivered()).containsExactly(20.0, 40.0, 100.0);
          assertThat(expiring.delivered()).containsExactly(20.0, 100.0);
          assertThat(reasons(expiring)).containsExactly(RejectReason.EXPIRED);
          assertThat(s.counterSum(MeterNames.SERIES_MISSED)).isEqualTo(4);
        });
  }

  private static List<RejectReason> reasons(Request definition) {
    return definition.outputs.stream()
        .flatMap(output -> output.deadLetter().stream())
        .map(letter -> letter.rejection().reason())
        .toList();
  }

  @Test
  void cancelledAndRejectedOccurrencesHaveSuccessors() {
    once(
        SETUP,
        outageUntil(75),
        s -> {
          SeriesWorkload load = s.env().series();
          Request skipping = load.define("skipping", "t0", on(0, 5), TENS);
          load.cancel(skipping, on(1, 6), 30);
          Request refused = load.define("refused", "t1", on(0, 5), TENS.spreadOver(1));
          s.env().targetFaults().add(15, 35, "t1", TargetFault.PERMANENT, 1);
          Request homeless = load.define("homeless", "later", on(0, 5), TENS);
          s.at(75, () -> s.env().targetTopics().create("later", 1));
          s.run(125);
          assertThat(skipping.delivered()).startsWith(10.0, 20.0, 40.0);
          assertThat(refused.delivered()).startsWith(10.0, 40.0);
          assertThat(reasons(refused))
              .containsExactly(RejectReason.TARGET_REFUSED, RejectReason.TARGET_REFUSED);
          assertThat(reasons(homeless)).containsOnly(RejectReason.TARGET_UNKNOWN);
          assertThat(homeless.delivered()).endsWith(110.0, 120.0);
          assertThat(new SeriesOracle(s.env()).late((series, _) -> series == homeless ? 1e3 : 2))
              .isEmpty();
        });
  }

  @Test
  void aTargetThatIsNoLongerAllowedGetsDeadLettersUntilItIsAllowedAgain() {
    once(
        SETUP.replicas(1),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), TENS);
          s.env().deadLetters().expect(RejectReason.TARGET_NOT_ALLOWED);
          for (int at : List.of(13, 33)) {
            s.at(
                at,
                () -> {
                  s.env()
                      .fleet()
                      .configure(
                          "a",
                          SETUP
                              .scale()
                              .config(
                                  SETUP
                                      .with("TARGETS_ALLOWED", at == 13 ? "t1" : "t0")
                                      .variables()));
                  s.env().fleet().stop("a", 0.1);
                });
          }
          s.run(55);
          assertThat(series.delivered()).containsExactly(10.0, 40.0, 50.0);
          assertThat(reasons(series)).hasSize(2);
        });
  }

  @Test
  void aStopCancelsPendingRetriesAndASingleMessageCanReplaceASeries() {
    once(
        SETUP,
        s -> {
          var ids = new IdIndexWorkload(s.env());
          Request series = s.env().series().define("a", "t0", on(0, 5), TENS.until(25));
          SimLedger.TrackedRecord retry = ids.retry("a", on(0, 11), "slow", 30);
          SimLedger.TrackedRecord single = ids.replace("a", on(0, 23), 10);
          s.run(50);
          assertThat(series.delivered()).containsExactly(10.0, 20.0);
          assertThat(List.of(retry.delivered(), single.delivered())).containsExactly(false, true);
          assertThat(eventProperty(s, LifecycleEvent.MOVED_TO)).contains(single.due.toEpochMilli());
        });
  }

  @Test
  void theBacklogCountsOnlyTheSeriesThatRun() {
    once(
        SETUP.replicas(1),
        s -> {
          for (int second : List.of(5, 75, 145)) {
            s.env().series().define("sent-again", "t0", on(0, second), every(1_000, 900));
          }
          s.env().series().define("stopped-early", "t0", on(0, 5), every(1_000, 600));
          s.env().series().stop("stopped-early", "t0", on(0, 15));
          s.env().series().define("stopped-late", "t0", on(0, 5), every(1_200, 10));
          s.env().series().stop("stopped-late", "t0", on(0, 15));
          s.run(250);
          assertThat(s.env().table().backlog().read(0, Long.MAX_VALUE))
              .map(minute -> minute.records() - minute.cancelledRecords())
              .containsExactly(0L, 1L, 0L);
          s.run(1_250);
        });
  }

  @Test
  void aFailingSendOfTheSuccessorDoesNotRepeatTheDelivery() {
    once(
        SETUP.replicas(1),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(60, 10));
          s.failCalls(9, 45, RemoteOperation.SEND, CallFault.THROTTLE, 1);
          s.run(100);
          assertThat(series.delivered()).containsExactly(10.0, 70.0);
        });
  }

  @Test
  void aHangingTableDelaysNoOtherRecord() {
    once(
        SETUP.replicas(1).with("MAX_IN_FLIGHT_RECORDS", "2000"),
        s -> {
          IntStream.range(0, 1_500)
              .forEach(i ->
                  s.env()
                      .series()
                      .define("s" + i, "t0", on(i % 4, 5), every(100, 20).spreadOver(5)));
          s.env().faults().add(15, 45, RemoteService.TABLE.operations(), CallFault.LOST_REQUEST, 1);
          List<SimLedger.TrackedRecord> others =
              IntStream.range(0, 50).mapToObj(i -> s.env().produce(15 + i * 0.5, 4, "t1")).toList();
          s.run(110);
          assertThat(Scenario.maxLateness(others)).isLessThan(2);
          assertThat(s.env().series().requests()).allMatch(series -> !series.delivered().isEmpty());
        });
  }

  /** The successors pass through SQS, the table and SQS again. */
  @Test
  void aSeriesOutlivesAllTtlsAndAStoppedOneLeavesNothingBehind() {
    once(
        ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"),
        s -> {
          Request running = s.env().series().define("running", "t0", on(0, 5), every(1_900, 10));
          Request stopped = s.env().series().define("stopped", "t0", on(0, 5), every(1_900, 10));
          s.env().series().stop("stopped", "t0", on(0, 15));
          s.run(950);
          assertThat(s.env().table().writes().parkedRecords()).isEqualTo(2);
          assertThat(s.env().table().backlog().read(0, Long.MAX_VALUE))
              .map(BacklogMinute::records)
              .containsExactly(2L);

          s.env().table().editor().expire(ItemKind.INDEX, Instant.MAX);
          s.run(1_920);
          assertThat(running.delivered()).containsExactly(10.0, 1_910.0);
          assertThat(stopped.delivered()).containsExactly(10.0);
          assertThat(s.env().table().contents().series())
              .map(state -> state.definition().key().delayId())
              .containsExactly("running");
          assertThat(s.env().table().contents().expiries(ItemKind.INDEX)).isEmpty();
        });
  }

  @Test
  void aPurgeEndsASeriesUnlessItIsUndoneBeforeTheNextOccurrence() {
    once(
        SETUP,
        s -> {
          SeriesWorkload load = s.env().series();
          Request purged = load.define("purged", "t0", on(0, 5), TENS);
          Request restored = load.define("restored", "t0", on(0, 5), every(40, 10));
          Request redefined = load.define("redefined", "t0", on(0, 5), TENS);
          Request newer = load.define("redefined", "t0", on(0, 25), TENS);
          s.env().purges().undo(35, s.env().purges().add(11, "t0", 0, 10));
          s.run(55);
          assertThat(purged.delivered()).containsExactly(10.0);
          assertThat(restored.delivered()).containsExactly(10.0, 50.0);
          assertThat(redefined.delivered()).containsExactly(10.0);
          assertThat(newer.delivered()).containsExactly(30.0, 40.0, 50.0);
          assertThat(s.counterSum(MeterNames.SERIES_ENDED, "reason", "purged")).isEqualTo(2);
          assertThat(s.env().table().idIndex().list(Optional.empty(), Optional.empty(), 9))
              .map(entry -> entry.key().delayId())
              .containsExactly("redefined", "restored");
        });
  }

  /** The end is stored, but its response is lost, and the next attempt finds no purge. */
  @Test
  void anUndoDoesNotHideThatAPurgeHasEndedASeries() {
    once(
        SETUP,
        (_, _) -> Guarantees.AFTER_OUTAGE,
        s -> {
          s.env().series().define("a", "t0", on(0, 5), every(60, 30));
          s.env().purges().undo(34, s.env().purges().add(11, "t0", 0, 10));
          s.failCalls(29, 45, RemoteOperation.PUT_INDEX_ENTRY, CallFault.CONNECTION_RESET, 1);
          s.run(85);
          assertThat(eventProperty(s, "reason")).containsExactly("purged");
        });
  }

  /** The write of the end times out, and takes effect after the next attempt has continued. */
  @Test
  void reportsAnEndThatIsStoredAfterItsOccurrenceWasClaimed() {
    once(
        SETUP.replicas(1),
        (_, _) -> Guarantees.AFTER_OUTAGE,
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(30, 30));
          var index = s.env().table().idIndex();
          s.env().purges().undo(32, s.env().purges().add(11, "t0", 0, 10));
          s.failCalls(29, 38, RemoteOperation.PUT_INDEX_ENTRY, CallFault.LOST_REQUEST, 1);
          s.run(50);
          assertThat(series.delivered()).containsExactly(30.0);

          index.end(
              s.env().table().contents().series().getFirst().definition(),
              SimEnvironment.instant(30).plusMillis(1),
              SimEnvironment.instant(86_400));
          s.run(65);
          assertThat(eventProperty(s, "reason")).containsExactly("purged");
        });
  }

  /** The replica is killed before it deletes the refused copy, and the next one can store it. */
  @Test
  void aDuplicateOfARefusedOccurrenceIsNotReportedAsPurged() {
    once(
        ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"),
        s -> {
          s.env().series().define("a", "t0", on(0, 5), every(1_900, 10));
          s.env().deadLetters().expect(RejectReason.UNREADABLE);
          s.env().table().rejectRows();
          s.on(
              20,
              RemoteOperation.DELETE,
              CallPhase.BEFORE_REQUEST,
              1,
              process -> {
                s.env().table().acceptRows();
                s.env().faults().throttleNext(RemoteOperation.DELETE);
                return s.env().fleet().kill(process, 1);
              });
          s.run(1_915);
          assertThat(s.env().table().writes().parkedRecords()).isPositive();
          assertThat(eventProperty(s, "reason")).containsExactly("UNREADABLE");
        });
  }

  /** A fast clock gives the stop the very time at which a purge would end the series. */
  @Test
  void aStopJustAfterAnOccurrenceIsNotReportedAsAPurge() {
    once(
        SETUP,
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), TENS);
          s.env().series().stop("a", "t0", new Placement(0, 20.001, -8));
          s.run(45);
          assertThat(series.delivered()).containsExactly(10.0, 20.0);
          assertThat(s.counterSum(MeterNames.SERIES_ENDED)).isZero();
        });
  }

  /** SQS returns the first occurrence during the purge, because its replica was killed. */
  @Test
  void aPurgedDuplicateDoesNotEndItsSeries() {
    once(
        SETUP.replicas(1),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(60, 10));
          s.failCalls(9, 13, RemoteOperation.DELETE, CallFault.THROTTLE, 1);
          s.at(10.5, () -> s.env().fleet().kill("a", 1));
          s.env().purges().undo(50, s.env().purges().add(11, "t0", 0, 10));
          s.run(135);
          assertThat(s.counterSum(MeterNames.PURGED)).isPositive();
          assertThat(series.delivered()).containsExactly(10.0, 70.0, 130.0);
          assertThat(s.env().series().events()).isEmpty();
        });
  }

  /** The replica is killed between the claim and the send of the successor. */
  @Test
  void aPurgedCopyThatHasTheClaimSendsTheSuccessor() {
    once(
        SETUP.replicas(1),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(60, 10));
          s.killOn(10, RemoteOperation.SEND, CallPhase.BEFORE_REQUEST, 1, 1);
          s.env().purges().undo(50, s.env().purges().add(11, "t0", 0, 10));
          s.run(75);
          assertThat(s.counterSum(MeterNames.PURGED)).isPositive();
          assertThat(series.delivered()).containsExactly(10.0, 70.0);
          assertThat(s.counterSum(MeterNames.SERIES_CLAIMS, "result", "granted")).isEqualTo(3);
        });
  }

  @Test
  void theDeadLetterOfAnOccurrenceThatTheSeriesHasPassedDoesNotEndIt() {
    Scenario s =
        exactScenario(
            ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"));
    Request series = s.env().series().define("a", "t0", on(0, 5), every(3_600, 10));
    var index = s.env().table().idIndex();
    s.env().table().rejectRows();
    s.at(
        12,
        () ->
            index.claim(
                s.env().table().contents().series().getFirst().definition(),
                SimEnvironment.instant(7_210),
                "other"));

    SimulationRunner.withoutLogs(() -> s.run(920));

    assertThat(reasons(series)).containsExactly(RejectReason.UNREADABLE);
    assertThat(s.env().table().contents().series()).noneMatch(SeriesState::hasEnded);
  }

  @Test
  void aGracefulStopAtAnyMomentRepeatsNothing() {
    once(
        SETUP,
        s -> {
          IntStream.range(0, 30)
              .forEach(i ->
                  s.env().series().define("s" + i, "t0", on(i % 4, 5), every(10, 8 + i * 0.1)));
          s.at(19.5, () -> s.env().fleet().stop("a", 1));
          s.at(30.05, () -> s.env().fleet().stop("b", 1));
          s.run(55);
          assertThat(new SeriesOracle(s.env()).late(ON_TIME)).isEmpty();
        });
  }

  /** The clock jumps while the target has not yet acknowledged the occurrence. */
  @Test
  void aClockThatJumpsAheadDoesNotSuspendASeries() {
    once(
        SETUP.replicas(1),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(20, 10));
          s.env().targetFaults().add(9, 11, "t0", TargetFault.SLOW, 1);
          s.at(10.1, () -> s.env().fleet().skew("a", 7_200));
          s.at(12, () -> s.env().fleet().skew("a", 0));
          s.run(55);
          assertThat(series.delivered()).containsSubsequence(10.0, 30.0, 50.0);
        });
  }

  /** The producer needs 25 s for the first occurrence, during which the clock jumps. */
  @Test
  void aSlowSendSkipsOccurrencesAlthoughTheClockIsSkewed() {
    Scenario s = exactScenario(SETUP.replicas(1));
    s.env().targetFaults().limitSendRate(1);
    IntStream.range(0, 25)
        .forEach(i -> s.env().series().define("b" + i, "t1", on(0, 5), every(600, 9.9)));
    Request series = s.env().series().define("a", "t0", on(0, 5), every(10, 10));
    s.at(34, () -> s.env().fleet().skew("a", 7_200));
    s.at(38, () -> s.env().fleet().skew("a", 0));

    SimulationRunner.withoutLogs(() -> s.run(58));

    assertThat(series.delivered()).containsExactly(10.0, 40.0, 50.0);
  }

  /** With a skewed clock, the drain takes a successor on its way to the table for a due one. */
  @Test
  void aSkewedClockClaimsNoDistantOccurrence() {
    Scenario s =
        exactScenario(
            ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"));
    s.env().series().define("a", "t0", on(0, 5), every(86_400, 10));
    s.on(
        11,
        RemoteOperation.RECEIVE,
        CallPhase.AFTER_EFFECT,
        1,
        _ -> {
          double now = SeriesWorkload.seconds(s.env().scheduler().instant());
          s.env().fleet().skew("a", 7_200);
          s.at(now + 2, () -> s.env().fleet().skew("a", 0));
          return true;
        });
    Request replacement = s.env().series().define("a", "t0", on(0, 952), TENS);

    SimulationRunner.withoutLogs(() -> s.run(975));

    assertThat(replacement.delivered()).containsExactly(960.0, 970.0);
    assertThat(new SeriesOracle(s.env()).violations()).isEmpty();
  }

  @Test
  void occurrencesThatWaitForAMissingTargetAreNotClaimedAgainAndAgain() {
    Scenario s = exactScenario(SETUP.replicas(1));
    IntStream.range(0, 200)
        .forEach(
            i -> s.env().series().define("s" + i, "later", on(0, 5), every(600, 10).spreadOver(5)));

    SimulationRunner.withoutLogs(() -> s.run(38));

    assertThat(s.counterSum(MeterNames.SERIES_CLAIMS)).isEqualTo(200);
  }

  /**
   * The stop overtakes the backfill. The replacement waits, and so the old series continues. The
   * limits are the lowest that docs/operator/limits.md allows for a backfill.
   */
  @Test
  void aBackfillDelaysNeitherASeriesNorItsReplacement() {
    Scenario s =
        exactScenario(
            ScenarioConfig.DEFAULT
                .replicas(1)
                .partitions(1)
                .with("CANCEL", "on")
                .with("ID_INDEX", "on")
                .with("MAX_IN_FLIGHT_RECORDS", "2001")
                .with("MAX_UNCOMMITTED", "2001"));
    SeriesWorkload load = s.env().series();
    s.skipFirstPromotion();
    s.env().behavior().withoutPartiQl();
    s.env().faults().awsCapacity(200); // Indexing the backfill takes 70 s.
    s.stream("t1", 14_000, 3, 0, () -> 1_000);
    Request stopped = load.define("stopped", "t0", on(0, 5), TENS);
    load.stop("stopped", "t0", on(0, 12.01)); // behind the deferred definition
    Request running = load.define("running", "t0", on(0, 5), TENS);
    Request old = load.define("replaced", "t0", on(0, 5), TENS);
    load.define(
        "replaced", "t0", on(0, 12), every(10, 1_000), Header.of(HeaderNames.REPLACES, "any"));

    SimulationRunner.withoutLogs(() -> s.run(22));

    assertThat(new SeriesOracle(s.env()).late(ON_TIME)).isEmpty();

    SimulationRunner.withoutLogs(() -> s.run(65)); // A wait would begin after 30 s.

    assertThat(s.env().topics().committed(old.tracked.partition)).isLessThan(old.tracked.offset);
    assertThat(old.delivered()).containsExactly(10.0);
    assertThat(stopped.delivered()).containsExactly(10.0);
    assertThat(running.delivered()).containsExactly(10.0, 20.0, 30.0, 40.0, 50.0, 60.0);
    assertThat(new SeriesOracle(s.env()).late((_, _) -> Guarantees.BESIDE_A_BULK)).isEmpty();
  }

  @Test
  void aSeriesThatCannotBeParkedEndsWithADeadLetterAndAnEvent() {
    once(
        ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"),
        s -> {
          Request series = s.env().series().define("a", "t0", on(0, 5), every(3_600, 10));
          s.env().deadLetters().expect(RejectReason.UNREADABLE);
          s.env().table().rejectRows();
          s.run(920);
          assertThat(reasons(series)).containsExactly(RejectReason.UNREADABLE);
          assertThat(eventProperty(s, "reason")).containsExactly("UNREADABLE");
          assertThat(s.env().table().contents().series())
              .allMatch(SeriesState::hasEnded)
              .hasSize(1);
        });
  }

  @Test
  void aDefinitionThatWouldNeedChunksIsDeadLetteredInsteadOfDeliveredOnce() {
    Scenario s = exactScenario(SETUP.replicas(1));
    s.env().catalog().useLargeRecords(2, s.env().table());
    var large = new Header("large", SampleMessages.random(s.random(), 2_000));
    Request series = s.env().series().define("a", "t0", on(0, 5), TENS, large);

    SimulationRunner.withoutLogs(() -> s.run(15));

    assertThat(series.outputs)
        .singleElement()
        .extracting(output -> output.deadLetter().orElseThrow().rejection().detail())
        .asString()
        .contains("MaximumMessageSize");
  }

  /** The rate is that of 10,000 series that are due every minute. */
  @Test
  void oneReplicaKeepsUpWithManySeriesAndBatchesTheirSuccessors() {
    once(
        SETUP.replicas(1),
        s -> {
          s.env().faults().awsLatency(20);
          IntStream.range(0, 1_700)
              .forEach(i ->
                  s.env()
                      .series()
                      .define("s" + i, "t0", on(i % 4, 5), every(20, 15).spreadOver(10)));
          s.run(48);
          assertThat(new SeriesOracle(s.env()).late(ON_TIME)).isEmpty();
          assertThat(s.env().queue().size()).isLessThan(100);
        });
  }

  @Test
  void aDefinitionThatReachesKafkaLateSkipsWhatItHasMissed() {
    once(
        SETUP,
        s -> {
          Request late = s.env().series().define("a", "t0", new Placement(0, 19, 15), TENS);
          s.run(55);
          assertThat(late.delivered()).containsExactly(20.0, 40.0, 50.0);
        });
  }
}
