package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.SeriesWorkload.Timetable.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates applications that send a series' records again, unchanged or with another end. */
class SeriesRepeatSimulationTest {
  /** The times of an interval without a start that is first defined at 10. */
  private static final Timetable MINUTES = every(60, 70);

  private final Scenario s =
      new Scenario(
          Seeds.exploredOr(0),
          ScenarioConfig.DEFAULT.replicas(1).with("CANCEL", "on").with("ID_INDEX", "on"));

  SeriesRepeatSimulationTest() {
    s.skipFirstPromotion();
    s.env().behavior().withoutMissedDeletes();
  }

  private Request withStart(Placement at, Timetable times) {
    return s.env().series().define("a", "t0", at, times);
  }

  private Request withoutStart(Placement at, Timetable times) {
    return s.env().series().defineWithoutStart("a", "t0", at, times);
  }

  private Request define(boolean hasStart, Placement at, Timetable times) {
    return hasStart ? withStart(at, times) : withoutStart(at, times);
  }

  private void stop(Placement at) {
    s.env().series().stop("a", "t0", at);
  }

  private TrackedRecord move(Placement at, double from, double to) {
    return new IdIndexWorkload(s.env()).move("a", at, from, to);
  }

  private void assertOccurrencesUntil(double end, Integer... expected) {
    SimulationRunner.withoutLogs(() -> s.run(end));

    assertThat(s.env().series().requests())
        .flatMap(Request::delivered)
        .map(Double::intValue)
        .containsExactlyInAnyOrder(expected);
    assertThat(new SeriesOracle(s.env()).violations()).isEmpty();
  }

  /** An export gives each series a start, which the application's definition lacks. */
  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void aStartOnTheRunningTimesChangesNothing(boolean firstHasStart, boolean laterHasStart) {
    Request first = define(firstHasStart, on(0, 10), MINUTES);
    s.env().series().cancel(first, on(0, 20), 190);
    TrackedRecord moved = move(on(0, 21), 250, 280);
    define(laterHasStart, on(0, 95), MINUTES);
    withoutStart(on(0, 150), MINUTES);

    assertOccurrencesUntil(320, 70, 130, 310);
    assertThat(moved.delivered()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {250, 1_150})
  void aDefinitionWithoutAStartKeepsAStartThatIsSeveralIntervalsAway(int start) {
    withStart(on(0, 10), every(60, start));
    withoutStart(on(0, 25), every(60, start));
    withoutStart(on(0, 100), every(60, start));

    assertOccurrencesUntil(start + 70, start, start + 60);
  }

  @Test
  void theBacklogCountsASeriesOnceAtItsInheritedStartEvenIfThatIsSkipped() {
    Request series = withStart(on(0, 10), every(120, 900));
    withoutStart(on(0, 25), every(120, 900));
    s.env().series().cancel(series, on(0, 40), 900);
    SimulationRunner.withoutLogs(() -> s.run(110));

    assertThat(s.env().table().backlog().read(0, Long.MAX_VALUE))
        .filteredOn(minute -> minute.records() > minute.cancelled())
        .map(minute -> minute.start() / 60 + ": " + (minute.records() - minute.cancelled()))
        .containsExactly(SimEnvironment.instant(900).getEpochSecond() / 60 + ": 1");
  }

  @Test
  void anEndBeforeAnInheritedStartLeavesNoOccurrence() {
    withStart(on(0, 10), every(60, 250));
    withoutStart(on(0, 25), every(60, 250).until(200));

    assertOccurrencesUntil(320);
  }

  @ParameterizedTest
  @CsvSource({
    "false, 320, 380", "false, 500, 380", "false, 1e7, 380", "false, 320, 1e7",
    "true, 320, 380", "true, 500, 380", "true, 1e7, 380", "true, 320, 1e7"
  })
  void anotherEndKeepsTheTimesTheSkipsAndTheMoves(boolean hasStart, double before, double after) {
    Request first = define(hasStart, on(0, 10), MINUTES.until(before));
    s.env().series().cancel(first, on(0, 20), 190);
    TrackedRecord moved = move(on(0, 21), 250, 280);
    define(hasStart, on(0, 95), MINUTES.until(after));

    assertOccurrencesUntil(400, 70, 130, 310, 370);
    assertThat(moved.delivered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"250, 280, false", "250, 160, true", "130, 280, true"})
  void anEarlierEndCancelsAMoveOnlyIfItCutsOffBothTimes(int from, int to, boolean arrives) {
    withoutStart(on(0, 10), MINUTES);
    TrackedRecord moved = move(on(0, 20), from, to);
    withoutStart(on(0, 80), MINUTES.until(200));
    withoutStart(on(0, 85), MINUTES.until(200));

    SimulationRunner.withoutLogs(() -> s.run(320));

    assertThat(moved.delivered()).isEqualTo(arrives);
    assertThat(s.env().series().requests())
        .flatMap(Request::delivered)
        .isEqualTo(from == 130 ? List.of(70.0, 190.0) : List.of(70.0, 130.0, 190.0));
  }

  @Test
  void anUnchangedEndCutsOffNothing() {
    withoutStart(on(0, 10), MINUTES.until(150));
    move(on(0, 20), 130, 190);
    TrackedRecord movedAgain = move(on(0, 30), 190, 250);
    withoutStart(on(0, 40), MINUTES.until(150));
    withoutStart(on(0, 160), MINUTES.until(150));

    assertOccurrencesUntil(260, 70);
    assertThat(movedAgain.delivered()).isTrue();
  }

  @Test
  void aFinishedSeriesIsRememberedUntilItsEndCostsItAnOccurrence() {
    int month = 30 * 86_400;
    withStart(on(0, 10), every(month, 20).until(month));
    s.at(
        30,
        () -> s.env().table().editor().expire(ItemKind.INDEX, SimEnvironment.instant(month - 1)));

    assertOccurrencesUntil(40, 20);
    assertThat(s.env().table().contents().series()).hasSize(1).allMatch(SeriesState::hasEnded);
  }

  @Test
  void anOccurrenceWhoseMoveWasCutOffReturnsWithALaterEnd() {
    withoutStart(on(0, 10), MINUTES);
    TrackedRecord moved = move(on(0, 20), 250, 280);
    withoutStart(on(0, 80), MINUTES.until(200));
    Request extended = withoutStart(on(0, 140), MINUTES);

    SimulationRunner.withoutLogs(() -> s.run(320));

    assertThat(moved.delivered()).isFalse();
    assertThat(extended.delivered()).containsExactly(190.0, 250.0, 310.0);
  }

  /** The last occurrence is at 130. Many instances may have started since. */
  @ParameterizedTest
  @CsvSource({"150, 0", "180, 0", "150, 30"})
  void anExtensionAfterTheLastOccurrenceKeepsTheTimes(int extended, int restarts) {
    withoutStart(on(0, 10), MINUTES.until(170));
    for (int i = 0; i < restarts; i++) {
      withoutStart(on(0, 140 + i * 0.1), MINUTES.until(170));
    }
    withoutStart(on(0, extended), MINUTES);

    assertOccurrencesUntil(260, 70, 130, 190, 250);
  }

  /**
   * The first series delivers the second one's last occurrences while that definition is unread.
   */
  @Test
  void anExtensionKeepsTheTimesOfASeriesThatWasReadAfterItsLastOccurrence() {
    withoutStart(on(0, 10), MINUTES);
    withoutStart(new Placement(0, 60, 69), MINUTES.until(170));
    withoutStart(on(0, 150), MINUTES);

    assertOccurrencesUntil(260, 70, 130, 190, 250);
  }

  @Test
  void anExtensionAfterAnOmittedOccurrenceStartsTheIntervalAgain() {
    withoutStart(on(0, 10), MINUTES.until(170));
    withoutStart(on(0, 200), every(60, 260));

    assertOccurrencesUntil(270, 70, 130, 260);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEndThatLeavesNoOccurrenceCanBeTakenBack(boolean hasStart) {
    Request first = withoutStart(on(0, 10), MINUTES);
    s.env().series().cancel(first, on(0, 20), 190);
    withoutStart(on(0, 80), MINUTES.until(120));
    define(hasStart, on(0, 100), MINUTES);

    assertOccurrencesUntil(260, 70, 130, 250);
  }

  @Test
  void aStopAfterTheLastOccurrenceStartsTheIntervalAgain() {
    withoutStart(on(0, 10), MINUTES.until(170));
    stop(on(0, 140));
    withoutStart(on(0, 150), every(60, 210));

    assertOccurrencesUntil(220, 70, 130, 210);
  }

  /** One record of an outbox, which is first written at a time. */
  private record Row(double time, Consumer<Placement> write) {}

  /** Writes the rows, and then all of them again in one burst. */
  private void writeTwice(double repeatedAt, boolean keepsTimestamps, Row... rows) {
    for (int i = 0; i < rows.length; i++) {
      double first = rows[i].time();
      double again = repeatedAt + i * 0.005;
      rows[i].write().accept(on(0, first));
      rows[i]
          .write()
          .accept(keepsTimestamps ? new Placement(0, first, again - first) : on(0, again));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, 69", "false, true, 69", "true, false, 69", "true, true, 69",
    "false, false, 140", "false, true, 140", "true, false, 140", "true, true, 140",
    "false, false, 255", "false, true, 255", "true, false, 255", "true, true, 255",
    "false, false, 300", "false, true, 300", "true, false, 300", "true, true, 300"
  })
  void aRepeatedDefinitionAndSkipChangeNothing(boolean hasStart, boolean keepsTimestamps, int at) {
    Timetable times = MINUTES.until(280);
    writeTwice(
        at,
        keepsTimestamps,
        new Row(10, place -> define(hasStart, place, times)),
        new Row(20, place -> s.env().series().cancel(firstDefinition(), place, 190)));

    assertOccurrencesUntil(380, 70, 130, 250);
  }

  private Request firstDefinition() {
    return s.env().series().requests().getFirst();
  }

  /** With a new timestamp, the stop is a new one, which need not stop what is due within 3 s. */
  @ParameterizedTest
  @CsvSource({
    "false, false, 124", "false, true, 129", "true, false, 124", "true, true, 129",
    "false, false, 140", "false, true, 140", "true, false, 140", "true, true, 140"
  })
  void aRepeatedDefinitionAndStopReviveNothing(boolean hasStart, boolean keepsTimestamps, int at) {
    writeTwice(
        at,
        keepsTimestamps,
        new Row(10, place -> define(hasStart, place, MINUTES)),
        new Row(80, this::stop));

    assertOccurrencesUntil(260, 70);
  }

  /** Without a start and with new timestamps, the repeat looks like a deliberate restart. */
  @ParameterizedTest
  @CsvSource({
    "false, true, 129", "true, false, 129", "true, true, 129",
    "false, true, 140", "true, false, 140", "true, true, 140"
  })
  void aRepeatedStopAndDefinitionKeepTheTimes(boolean hasStart, boolean keepsTimestamps, int at) {
    withStart(on(0, 1), every(60, 30));
    writeTwice(
        at,
        keepsTimestamps,
        new Row(5, this::stop),
        new Row(10, place -> define(hasStart, place, MINUTES)));

    assertOccurrencesUntil(260, 70, 130, 190, 250);
  }

  @ParameterizedTest
  @CsvSource({
    "false, true, 129", "true, false, 129", "true, true, 129",
    "false, true, 140", "true, false, 140", "true, true, 140"
  })
  void twoRepeatedSchedulesLeaveTheSecond(boolean hasStart, boolean keepsTimestamps, int at) {
    writeTwice(
        at,
        keepsTimestamps,
        new Row(2, place -> define(hasStart, place, every(45, 47))),
        new Row(10, place -> define(hasStart, place, MINUTES)));

    assertOccurrencesUntil(260, 70, 130, 190, 250);
  }

  /** The repeat of the first definition comes after its end, and so stops the series briefly. */
  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void aRepeatedExtensionKeepsTheTimes(boolean hasStart, boolean keepsTimestamps) {
    writeTwice(
        140,
        keepsTimestamps,
        new Row(10, place -> define(hasStart, place, MINUTES.until(100))),
        new Row(80, place -> define(hasStart, place, MINUTES)));

    assertOccurrencesUntil(260, 70, 130, 190, 250);
  }

  /** The repeat of the first definition must not cut off what was moved under the second. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRepeatedExtensionAndMoveDeliverOnlyTheMovedOccurrence(boolean keepsTimestamps) {
    List<TrackedRecord> moves = new ArrayList<>();
    writeTwice(
        100,
        keepsTimestamps,
        new Row(10, place -> withoutStart(place, MINUTES.until(150))),
        new Row(50, place -> withoutStart(place, MINUTES)),
        new Row(60, place -> moves.add(move(place, 190, 220))));

    assertOccurrencesUntil(260, 70, 130, 250);
    assertThat(moves).anyMatch(TrackedRecord::delivered);
  }

  @ParameterizedTest
  @CsvSource({"false, 100", "true, 100", "false, 185", "true, 185", "false, 200", "true, 200"})
  void aRepeatedMoveDoesNotBringTheOccurrenceBack(boolean keepsTimestamps, int at) {
    List<TrackedRecord> moves = new ArrayList<>();
    writeTwice(
        at,
        keepsTimestamps,
        new Row(10, place -> withoutStart(place, MINUTES)),
        new Row(60, place -> moves.add(move(place, 190, 220))));

    assertOccurrencesUntil(260, 70, 130, 250);
    assertThat(moves).anyMatch(TrackedRecord::delivered);
  }
}
