package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.SeriesWorkload.Timetable.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates definitions that are read after the cancel window of a moved occurrence has begun. */
class SeriesMoveSimulationTest {
  private Scenario s = scenario("on");
  private final List<TrackedRecord> moves = new ArrayList<>();

  private static Scenario scenario(String cancelMode) {
    var setup =
        ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", cancelMode).with("ID_INDEX", "on");
    var scenario = new Scenario(Seeds.exploredOr(0), setup);
    scenario.skipFirstPromotion();
    return scenario;
  }

  private Request defineAt(double time) {
    return s.env().series().define("a", "t0", on(0, time), every(60, 10));
  }

  private void move(double at, double from, double to) {
    moves.add(new IdIndexWorkload(s.env()).move("a", on(0, at), from, to));
  }

  private void stopBetween(double from, double to) {
    s.at(from, () -> s.env().fleet().stop("a", 1_000));
    s.at(to, () -> s.env().fleet().start("a"));
  }

  /** Ignores 130: after an outage, it arrives only if the old definition has claimed 70. */
  private void assertOccurrences(Double... expected) {
    assertResultIsTrue();

    assertThat(s.env().series().requests())
        .flatMap(Request::delivered)
        .filteredOn(due -> due != 130)
        .containsOnly(expected);
  }

  @ParameterizedTest
  @CsvSource({"on, 170", "on, 184", "packed, 184"})
  void aMovedOccurrenceStaysMovedBehindAnOverdueOne(String cancelMode, double restart) {
    s = scenario(cancelMode);
    defineAt(5);
    move(20, 190, 220);
    stopBetween(30, restart);
    defineAt(40);

    assertOccurrences(10.0, 70.0, 250.0, 310.0);
  }

  @Test
  void severalMovesSurviveSeveralDefinitions() {
    defineAt(5);
    move(20, 190, 220);
    move(21, 250, 225);
    stopBetween(30, 184);
    List.of(40, 41, 100, 248).forEach(this::defineAt);

    assertOccurrences(10.0, 70.0, 310.0);
  }

  @Test
  void aMoveSurvivesADefinitionThatWaitsForTheTable() {
    defineAt(5);
    move(20, 190, 220);
    HangingService.TABLE.hang(s, 124, 180, "t0");
    defineAt(125);

    assertOccurrences(10.0, 70.0, 250.0, 310.0);
  }

  @ParameterizedTest
  @ValueSource(doubles = {180.1, 182, 186, 189.5})
  void aMoveSurvivesADefinitionJustBeforeTheOldTime(double time) {
    defineAt(5);
    move(20, 190, 220);
    defineAt(time);

    assertOccurrences(10.0, 70.0, 250.0, 310.0);
  }

  @ParameterizedTest
  @CsvSource({"182, 184", "180.1, 180.2"})
  void aMoveThatIsTooLateLeavesTheOccurrence(double moved, double defined) {
    defineAt(5);
    move(moved, 190, 220);
    defineAt(defined);

    assertOccurrences(10.0, 70.0, 190.0, 250.0, 310.0);
  }

  @ParameterizedTest
  @CsvSource({"on, 40, 0", "on, 184, 0", "on, 40, 100", "packed, 40, 100"})
  void aSkippedOccurrenceStaysSkipped(String cancelMode, double defined, double lagOfCancel) {
    s = scenario(cancelMode);
    s.env().series().cancel(defineAt(5), new Placement(1, 20, lagOfCancel), 190);
    defineAt(defined);

    assertOccurrences(10.0, 70.0, 250.0, 310.0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIntervalKeepsItsPhaseAndItsSkipThroughRestartsAndALoss(boolean losesQueue) {
    List<Request> definitions =
        Stream.of(10, 40, 40, 60, 100, 110, 280)
            .map(at -> s.env().series().defineWithoutStart("a", "t0", on(0, at), every(60, 70)))
            .toList();
    stopBetween(5, 50);
    s.env().series().cancel(definitions.getFirst(), on(0, 80), 250);
    if (losesQueue) {
      s.at(120, s.env().queue()::purge);
    }

    SimulationRunner.withoutLogs(() -> s.run(380));

    assertThat(definitions)
        .flatMap(Request::delivered)
        .contains(70.0, 130.0, 310.0, 370.0)
        .isSubsetOf(70.0, 130.0, 190.0, 310.0, 370.0)
        .doesNotHaveDuplicates();
  }

  @Test
  void aDefinitionThatIsReadAfterItsSeriesHasFinishedKeepsThePhase() {
    var times = every(60, 70).until(200);
    s.env().series().defineWithoutStart("a", "t0", on(0, 10), times);
    stopBetween(30, 210);
    Request late =
        s.env().series().defineWithoutStart("a", "t0", new Placement(0, 100, 200), times);

    SimulationRunner.withoutLogs(() -> s.run(320));

    assertThat(late.delivered()).containsOnly(130.0);
  }

  /** The queue loses the occurrence of 130 before a request withdraws it. */
  @ParameterizedTest
  @ValueSource(strings = {"skip", "move", "stop", "replacement"})
  void theSweepRevivesNoWithdrawnOccurrence(String request) {
    Request series = defineAt(5);
    s.at(80, s.env().queue()::purge);
    switch (request) {
      case "skip" -> s.env().series().cancel(series, on(0, 90), 130);
      case "move" -> move(90, 130, 140);
      case "stop" -> s.env().series().stop("a", "t0", on(0, 90));
      default -> s.env().series().define("a", "t0", on(0, 90), every(600, 600));
    }

    SimulationRunner.withoutLogs(() -> s.run(380));

    assertThat(series.delivered()).doesNotContain(130.0);
    assertThat(series.delivered().contains(370.0))
        .isEqualTo(List.of("skip", "move").contains(request));
  }

  /** The move has its index entry when its partition is revoked, and is read again very late. */
  @Test
  void theResultOfAnInterruptedMoveIsTrue() {
    defineAt(5);
    move(20, 190, 220);
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    s.failCalls(19, 30, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
    s.at(25, () -> s.env().topics().withhold(partition));
    s.env().series().define("a", "t0", on(1, 40), every(60, 10));
    s.at(184, () -> s.env().topics().offer(partition));

    assertResultIsTrue();
  }

  /** The move is read after a later definition, and its replica crashes between their markers. */
  @Test
  void theResultOfAnInterruptedLateMoveIsTrue() {
    defineAt(5);
    defineAt(15);
    moves.add(new IdIndexWorkload(s.env()).move("a", new Placement(1, 14, 126), 190, 220));
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);
    s.on(
        140,
        RemoteOperation.DECIDE_MARKER,
        CallPhase.AFTER_EFFECT,
        1,
        process -> {
          s.env().topics().withhold(partition);
          return s.env().fleet().kill(process, 1);
        });
    s.at(200, () -> s.env().topics().offer(partition));

    assertResultIsTrue();
  }

  /** The oracle expects the occurrence unless the move has reported success. */
  private void assertResultIsTrue() {
    SimulationRunner.withoutLogs(() -> s.run(320));
    assertThat(moves).allMatch(TrackedRecord::delivered);
    assertThat(new SeriesOracle(s.env()).violations()).isEmpty();
  }
}
