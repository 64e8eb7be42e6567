package io.delayline.sim.feature.journal;

import static io.delayline.sim.harness.SimEnvironment.instant;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalEntry.Lag;
import io.delayline.feature.journal.JournalEntry.Overflow;
import io.delayline.feature.journal.JournalEntry.Regrouped;
import io.delayline.feature.journal.JournalEntry.Settings;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.Bundle;
import io.delayline.model.SliceReference;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Replicas note in the journal what a recovery needs, and nothing else. */
class JournalSimulationTest {
  private static final ScenarioConfig ONE = ScenarioConfig.SCALED.replicas(1);

  /** Cheap objects send even a few small records through S3. */
  private static final ScenarioConfig TIERED =
      ONE.with("S3_BUCKET", "bucket").with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");

  private static <T extends JournalEntry> List<T> entries(Scenario s, Class<T> kind) {
    return s.env().table().journal().read(kind, Instant.EPOCH);
  }

  @ScenarioTest
  void recordsTheSettingsOfANewTableAndEachChange(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(0));
    s.at(3, () -> s.env().fleet().stop("b", 1));
    List<Settings> first = entries(s.run(12), Settings.class);
    assertThat(first).isNotEmpty().allMatch(entry -> entry.at().isBefore(instant(3)));
    assertThat(first.getFirst().isNewTable()).isTrue();

    s.env().fleet().configure("b", SimTimeScale.SCALED.config(Map.of("RETRY_SLOW", "7m")));
    s.at(13, () -> s.env().fleet().kill("b", 1));

    List<Settings> all = entries(s.run(17), Settings.class);
    assertThat(all).hasSize(first.size() + 1);
    assertThat(all.getLast().values()).containsEntry("DELAYLINE_RETRY_SLOW", "7m");
    assertThat(all.getLast().isNewTable()).isFalse();
  }

  @Test
  void anExportNamesATargetThatHasFailedForOverAnHour() {
    var s = new Scenario(0, ScenarioConfig.DEFAULT.replicas(1));
    s.env().targetFaults().add(0, 3_900, "t0", TargetFault.RETRIABLE, 1);
    new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t0")
        .messageWithoutId(Placement.on(0, 10), 60);
    Supplier<List<String>> notes =
        () ->
            PendingWiring.export(s.env().cluster().ports(), _ -> {})
                .run(null, null, _ -> {})
                .notes();

    SimulationRunner.withoutLogs(() -> s.run(1_800));
    assertThat(entries(s, JournalEntry.Overdue.class)).isEmpty();

    SimulationRunner.withoutLogs(() -> s.run(3_850));
    assertThat(notes.get()).singleElement().asString().contains("'t0'", instant(70).toString());

    SimulationRunner.withoutLogs(() -> s.run(4_300));
    assertThat(notes.get()).isEmpty();
  }

  @Test
  void anExportOfAnyTargetIsIncompleteWhileTheReplicasWorkOffALongOutage() {
    var s = new Scenario(0, ScenarioConfig.DEFAULT.replicas(1));
    var cluster = s.env().cluster();
    s.failCalls(20, 3_900, RemoteOperation.RECEIVE, CallFault.THROTTLE, 1);
    new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t0")
        .messageWithoutId(Placement.on(0, 10), 60);
    Supplier<List<String>> notes =
        () -> PendingWiring.export(cluster.ports(), _ -> {}).run("t1", null, _ -> {}).notes();

    SimulationRunner.withoutLogs(() -> s.run(3_960));
    assertThat(notes.get())
        .singleElement()
        .asString()
        .contains("any target", instant(70).toString());

    SimulationRunner.withoutLogs(() -> s.run(4_300));
    assertThat(notes.get()).isEmpty();
  }

  @ScenarioTest
  void recordsTheRunningSettingsAgainOnlyAfterADeploymentIsAbandoned(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.at(3, () -> s.env().fleet().stop("b", 1));
    s.run(20);
    s.env().fleet().configure("b", SimTimeScale.SCALED.config(Map.of("RETRY_SLOW", "7m")));
    s.at(21, () -> s.env().fleet().stop("b", 1));
    List<Settings> beside = entries(s.run(300), Settings.class);
    assertThat(beside.getLast().values()).containsEntry("DELAYLINE_RETRY_SLOW", "7m");

    s.at(301, () -> s.env().fleet().stop("b", 1_000));

    List<Settings> all = entries(s.run(560), Settings.class);
    assertThat(all).hasSize(beside.size() + 1);
    assertThat(all.getLast().values()).doesNotContainKey("DELAYLINE_RETRY_SLOW");
  }

  @ScenarioTest
  void runsWithoutTheJournalAndNotesOnlyTheSettingsOfOrdinaryTraffic(ScenarioRun run) {
    Scenario s = run.scenario(ONE);
    s.failCalls(0, 30, RemoteOperation.USE_JOURNAL, CallFault.THROTTLE, 1);
    s.stream(50, 4, 0.2, () -> s.between(1, 30));
    s.at(6, () -> s.env().table().checkpoints().raiseFrontier(instant(32).getEpochSecond()));
    s.produce(0, 6, 25); // a late write

    run.assertNoViolations(s.run(60).violations());
    assertThat(s.counterSum(MeterNames.LANDED)).isPositive();
    assertThat(s.env().table().contents().journal())
        .singleElement()
        .matches(entry -> entry instanceof Settings settings && !settings.isNewTable());
  }

  @ScenarioTest
  void notesTheOldestRecordAfterAnOutageOfTheReplicas(ScenarioRun run) {
    Scenario s = run.scenario(ONE.partitions(1));
    s.at(3, () -> s.env().fleet().outage(70));
    s.stream(3, 4, 2, () -> 80);

    assertThat(entries(s.run(85), Lag.class))
        .singleElement()
        .matches(lag -> lag.at().isAfter(instant(73)) && lag.oldest().equals(instant(4)));
  }

  @ScenarioTest
  void notesOverflowWhenTheTableIsBack(ScenarioRun run) {
    Scenario s = run.scenario(ONE);
    s.env().faults().add(4, 12, RemoteService.TABLE.operations(), CallFault.SERVER_ERROR, 1);
    s.stream(2, 5, 3, () -> 100);
    assertThat(entries(s.run(11.9), Overflow.class)).isEmpty();

    assertThat(entries(s.run(15), Overflow.class))
        .singleElement()
        .matches(entry -> entry.at().isAfter(instant(9)));
  }

  @ScenarioTest
  void writesAtAStopWhatTheRateLimitHeldBack(ScenarioRun run) {
    Scenario s = run.scenario(ONE);
    s.failCalls(0, 100, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    s.stream(2, 4, 5, () -> 200);
    assertThat(entries(s.run(14), Overflow.class)).hasSize(1);

    s.at(15, () -> s.env().fleet().stop("a", 100));

    assertThat(entries(s.run(40), Overflow.class).getLast().at()).isAfter(instant(9));
  }

  /** The bundle is in the queue as a series' successor would be, and the drain parks it. */
  @ScenarioTest
  void notesOverflowInTheDrainOnlyIfItCannotPark(ScenarioRun run) {
    Scenario s = run.scenario(ONE);
    s.env().behavior().withoutMissedDeletes();
    s.at(3, () -> enqueueDistantBundle(s));
    assertThat(s.run(10).counterSum(MeterNames.PARKED)).isOne();
    assertThat(entries(s, Overflow.class)).isEmpty();

    s.failCalls(10, 100, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    s.at(11, () -> enqueueDistantBundle(s));

    assertThat(entries(s.run(18), Overflow.class)).hasSize(1);
  }

  private static void enqueueDistantBundle(Scenario s) {
    var message = SampleMessages.message(0, instant(s.env().now() + 200), 10);
    Bundle bundle = Bundle.of(List.of(new BundleCodec().encode(List.of(message)).bytes()));
    s.env().queue().put(BundleBase64.of(bundle), Duration.ZERO);
    s.env().queuePolls().wakeAt(s.env().scheduler().now() + 1);
  }

  @ScenarioTest
  void notesARowThatIsEnqueuedBecauseTheFrontierCannotBeRead(ScenarioRun run) {
    Scenario s = run.scenario(ONE);
    s.failCalls(4, 15, RemoteOperation.READ_FRONTIER, CallFault.THROTTLE, 1);
    s.produce(0, 5, 100);

    assertThat(entries(s.run(15), Overflow.class)).hasSize(1);
    assertThat(s.counterSum(MeterNames.ROWS_WRITTEN)).isOne();
  }

  @ScenarioTest
  void notesAMixedSliceOnlyWhenItsRecordsHaveNewOwners(ScenarioRun run)
      throws UnreadableBundleException {
    Scenario s = run.scenario(TIERED);
    s.env().behavior().withoutMissedDeletes();
    s.stream(200, 5, 0.05, () -> s.between(40, 90));
    s.failCalls(0, 25, RemoteOperation.READ_OBJECT, CallFault.SERVER_ERROR, 1);
    Set<String> mixed = new HashSet<>();
    for (int second = 5; second < 25; second++) {
      mixed.addAll(waitingMixedSlices(s.run(second)));
    }
    assertThat(mixed).isNotEmpty();
    assertThat(entries(s, Regrouped.class)).isEmpty();

    run.assertNoViolations(s.recoveredAt(40).run(110).violations());
    assertThat(entries(s, Regrouped.class))
        .flatMap(Regrouped::checksums)
        .containsExactlyInAnyOrderElementsOf(mixed);
    assertThat(entries(s, Overflow.class)).isEmpty();
  }

  private static List<String> waitingMixedSlices(Scenario s) throws UnreadableBundleException {
    var limits = SimTimeScale.SCALED.config(Map.of()).shortDelay().limits();
    var schedule = new SliceSchedule(limits, s.env().scheduler()::instant);
    List<SliceReference> slices = new ArrayList<>();
    for (StoredItem row : s.env().table().unpromoted()) {
      slices.addAll(SliceReferenceCodec.decode(((StoredRow) row).bundle()));
    }
    return slices.stream().filter(schedule::isMixed).map(SliceReference::checksum).toList();
  }

  @ScenarioTest
  void notesOverflowOfRegroupedRecords(ScenarioRun run) {
    Scenario s = run.scenario(TIERED);
    s.stream(200, 5, 0.05, () -> s.between(40, 90));
    s.failCalls(17, 100, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    assertThat(entries(s.run(17), Overflow.class)).isEmpty();

    // Each note of regrouped slices follows the note of their overflow.
    assertThat(entries(s.run(35), Overflow.class))
        .hasSizeBetween(1, entries(s, Regrouped.class).size() + 1);
  }
}
