package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The table is lost at second 1,000, but the operator names second 100. */
class RecoverySeriesProgressTest extends IncidentTestBase {
  private static final Timetable TIMES = Timetable.every(300, 150);

  private Request prepareSeries(Header... more) {
    prepare(NEW_TABLE, 100, Damage.TABLE_EMPTIED);
    incident.damages.clear();
    incident.stoppedAt = 960;
    incident.recoveredAt = 1_100;
    incident.restartedAt = 1_110;
    s.at(1_000, new SimTableMaintenance(s.env().table(), s.random())::deleteAll);
    s.at(1_000, s.env().queue()::purge);
    return s.env().series().define("s", "t0", Placement.on(0, 10), TIMES, more);
  }

  private RecoveryPlan recover() {
    RecoveryPlan plan = incident.run();
    s.run(1_360);
    return plan;
  }

  @ParameterizedTest
  @EnumSource
  void continuesAfterTheLastOccurrenceInTheTarget(Copy copy) {
    Request series = prepareSeries();
    incident.withCopy(copy, 50).interruptions = 2;

    recover();

    assertThat(series.delivered()).containsExactly(150.0, 450.0, 750.0, 1_050.0, 1_350.0);
  }

  @Test
  void repeatsNoOccurrenceThatTheCopyHasParked() {
    prepare(NEW_TABLE, 1_200, Damage.TABLE_EMPTIED);
    incident.withCopy(Copy.IN_PLACE, 50);
    Request series =
        s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(450, 1_100));

    incident.run();
    s.run(1_560);

    assertThat(series.delivered()).containsExactly(1_100.0, 1_550.0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void continuesAfterTheOccurrencesOfAnEarlierDefinition(boolean wasRead) {
    Request first = prepareSeries();
    Request second =
        s.env().series().define("s", "t0", new Placement(1, 500, wasRead ? 0 : 490), TIMES);

    recover();

    assertThat(Stream.concat(first.delivered().stream(), second.delivered().stream()))
        .containsExactly(150.0, 450.0, 750.0, 1_050.0, 1_350.0);
  }

  /** The topic has deleted the records before {@code retained}. */
  @ParameterizedTest
  @CsvSource({"NONE, 0", "NONE, 300", "IN_PLACE, 0", "IN_PLACE, 100"})
  void keepsThePhaseAndTheSkipOfAnIntervalThatIsSentAgain(Copy copy, double retained) {
    prepareSeries();
    incident.withCopy(copy, 50).interruptions = 1;
    retainFrom(retained);
    List<Request> definitions =
        Stream.of(20, 200, 400, 700, 900, 950)
            .map(at ->
                s.env()
                    .series()
                    .defineWithoutStart("i", "t0", Placement.on(0, at), Timetable.every(150, 170)))
            .toList();
    s.env().series().cancel(definitions.getFirst(), Placement.on(0, 800), 1_220);

    incident.run();
    s.run(1_400);

    assertThat(definitions)
        .flatMap(Request::delivered)
        .containsExactly(170.0, 320.0, 470.0, 620.0, 770.0, 920.0, 1_070.0, 1_370.0);
  }

  @ParameterizedTest
  @CsvSource({"NONE, 170", "IN_PLACE, 170", "NONE, 920", "NONE, 1220", "IN_PLACE, 1220"})
  void keepsTheStartOfAnImportThroughDefinitionsWithOtherEnds(Copy copy, int start) {
    prepareSeries();
    incident.withCopy(copy, 50);
    Timetable times = Timetable.every(150, start);
    var series = s.env().series();
    List<Request> definitions =
        List.of(
            series.define("i", "t0", Placement.on(0, 20), times.until(1_300)),
            series.defineWithoutStart("i", "t0", Placement.on(0, 200), times.until(1_250)),
            series.defineWithoutStart("i", "t0", Placement.on(0, 400), times));

    incident.run();
    s.run(1_400);

    assertThat(definitions)
        .flatMap(Request::delivered)
        .isEqualTo(Stream.iterate((double) start, due -> due < 1_400, due -> due + 150).toList());
  }

  /** The index is lost, but the first occurrence is still parked. */
  @Test
  void keepsAnInheritedStartThatIsSeveralIntervalsAway() {
    prepare(NEW_TABLE, 600, Damage.QUEUES_PURGED);
    incident.beforeRecovery = () -> deleteAll(ItemKind.INDEX);
    Timetable times = Timetable.every(150, 2_000);
    s.env().series().define("i", "t0", Placement.on(0, 20), times);
    Request later = s.env().series().defineWithoutStart("i", "t0", Placement.on(0, 200), times);

    incident.run();
    s.run(2_010);

    assertThat(later.delivered()).containsExactly(2_000.0);
  }

  /** Only the parked occurrence shows the start, which the next definition inherits in turn. */
  @Test
  void keepsAnInheritedStartAfterKafkaHasDeletedItsRecord() {
    prepare(NEW_TABLE, 600, Damage.QUEUES_PURGED);
    incident.beforeRecovery =
        () -> {
          deleteAll(ItemKind.INDEX);
          incident.retainFrom(SimEnvironment.instant(100));
        };
    Timetable times = Timetable.every(150, 2_400);
    s.env().series().define("i", "t0", Placement.on(0, 20), times);
    s.env().series().defineWithoutStart("i", "t0", Placement.on(0, 200), times);
    Request last = s.env().series().defineWithoutStart("i", "t0", Placement.on(0, 1_200), times);

    incident.run();
    s.run(2_410);

    assertThat(last.delivered()).containsExactly(2_400.0);
  }

  @Test
  void repeatsNothingOfAStoppedSeries() {
    Request series = prepareSeries();
    s.env().series().stop("s", "t0", Placement.on(0, 500));

    recover();

    assertThat(series.delivered()).containsExactly(150.0, 450.0);
  }

  @ParameterizedTest
  @CsvSource({"400, true", "500, false"})
  void continuesAfterAnUndoOnlyIfThePurgeHadDroppedNoOccurrence(double undone, boolean continues) {
    prepare(NEW_TABLE, 600, Damage.QUEUES_PURGED);
    incident.beforeRecovery = () -> deleteAll(ItemKind.INDEX);
    Request series = s.env().series().define("s", "t0", Placement.on(0, 10), TIMES);
    s.env().purges().undo(undone, s.env().purges().add(200, "t0", 0, 20));

    recover();

    assertThat(series.delivered().contains(1_350.0)).isEqualTo(continues);
  }

  @Test
  void continuesAfterACancelledOccurrence() {
    Request series = prepareSeries();
    s.env().series().cancel(series, Placement.on(0, 500), 750);

    recover();

    assertThat(series.delivered()).containsExactly(150.0, 450.0, 1_050.0, 1_350.0);
  }

  @Test
  void continuesAfterADeadLetter() {
    Request series = prepareSeries(Header.of(HeaderNames.EXPIRES_AFTER, "150s"));
    s.env().deadLetters().expect(RejectReason.EXPIRED);
    s.at(700, () -> s.env().fleet().outage(210));

    recover();

    assertThat(series.outputs).filteredOn(output -> output.deadLetter().isPresent()).hasSize(1);
    assertThat(series.delivered()).containsExactly(150.0, 450.0, 1_050.0, 1_350.0);
  }

  /** A new definition would skip everything up to that time. */
  @Test
  void passesNoCancelledOccurrenceBeforeItIsDue() {
    Request series = prepareSeries();
    s.env().series().cancel(series, Placement.on(0, 500), 1_050);
    s.env().series().cancel(series, Placement.on(0, 500), 1_350);

    incident.run();

    assertThat(s.env().table().contents().series().getFirst().lastClaimed())
        .isEqualTo(SimEnvironment.instant(1_050));
  }

  @Test
  void takesNoOtherMessageOfTheIdForAnOccurrence() {
    Request series = prepareSeries();
    s.at(700, s.env().queue()::purge);
    incident.stoppedAt = 790;
    new IdIndexWorkload(s.env()).message("s", Placement.on(0, 770), 5);

    recover();

    assertThat(series.delivered()).containsExactly(150.0, 450.0, 750.0, 1_350.0);
  }

  @Test
  void continuesFromTheGivenTimeIfTheTargetIsUnreadable() {
    Request series = prepareSeries();
    incident.kafka.deny("t0");

    assertThat(recover().unrecoverable()).anyMatch(limit -> limit.contains("occurrences in t0"));

    assertThat(series.delivered()).containsExactly(150.0, 450.0, 750.0, 150.0, 1_350.0);
  }
}
