package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.SourcePartition;
import io.delayline.ops.cli.text.RecoveryText;
import io.delayline.ops.recovery.context.RecoveryOptions.Unverified;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents of installations whose settings or topics have changed before the recovery. */
class RecoveryHistoryTest extends IncidentTestBase {
  private static final String UNCERTAIN = "have delay-retry or delay-level";

  @ParameterizedTest
  @ValueSource(strings = {"journal", "dead letters"})
  void restoresNothingThatAForbiddenTargetHasRejected(String evidence) {
    prepare(NEW_TABLE.with("TARGETS_ALLOWED", "t0"), 600, Damage.QUEUES_PURGED);
    TrackedRecord message = workload.forbiddenMessage(10, 700);
    var series = s.env().series().define("s", "t1", Placement.on(0, 10), Timetable.every(60, 700));
    incident.deploy(200, NEW_TABLE);
    if (evidence.equals("journal")) {
      incident.kafka.deny("delay.dlt");
    } else {
      forgetJournal();
    }

    RecoveryPlan plan = incident.run();
    s.run(1_100);

    assertThat(message.rejectedBy).hasSize(1);
    assertThat(message.appends).isEmpty();
    assertThat(series.delivered()).isEmpty();
    assertThat(plan.messages() + plan.series()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoresADeadLetterThatWaitedInTheLostQueue(boolean replicasRun) {
    ScenarioConfig setup = NEW_TABLE.with("TARGETS_ALLOWED", "t0");
    if (replicasRun) {
      purge(setup, 100, 130);
    } else {
      prepare(setup, 100, Damage.QUEUES_PURGED);
    }
    TrackedRecord written = workload.forbiddenMessage(10, 5);
    TrackedRecord waiting = workload.forbiddenMessage(60, 5);
    s.env().targetFaults().add(50, 110, "delay.dlt", TargetFault.DENIED, 1);

    incident.run();
    s.run(s.env().now() + 200);

    assertThat(List.of(written, waiting))
        .allMatch(record -> record.rejectedBy.size() == 1 && !record.delivered());
  }

  @Test
  void restoresNoMessageThatWasDeadLetteredAtItsDueTime() {
    prepare(NEW_TABLE, 600, Damage.QUEUES_PURGED);
    TrackedRecord message = s.env().produce(10, 400, "t1");
    s.env().targetTopics().delete("t1");
    s.at(590, () -> s.env().targetTopics().create("t1", 3));

    incident.run();
    s.run(1_100);

    assertThat(message.rejectedBy).hasSize(1);
    assertThat(message.appends).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"RETRY_SLOW, delay-retry, slow", "LEVELS, delay-level, 1"})
  void keepsTheDueTimeOfAShortenedDelay(String setting, String header, String value) {
    prepare(NEW_TABLE.with(setting, "840s"), 600, Damage.QUEUES_PURGED);
    TrackedRecord message = workload.write(200, 840, "t0", header, value);
    incident.deploy(400, NEW_TABLE.with(setting, "5s"));

    RecoveryPlan plan = incident.run();
    s.run(1_300);

    assertThat(plan.messages()).isOne();
    assertThat(plan.unrecoverable()).noneMatch(limit -> limit.contains(UNCERTAIN));
    assertThat(message.lateness().toMillis()).isBetween(0L, 2_000L);
  }

  @Test
  void namesTheDueTimesThatItCannotKnow() {
    prepare(NEW_TABLE.with("LEVELS", "840s"), 600, Damage.QUEUES_PURGED);
    workload.messageWithLevel(200, 840);
    incident.deploy(400, NEW_TABLE.with("LEVELS", "5s"));
    forgetJournal();

    assertThat(incident.run().unrecoverable())
        .anyMatch(limit -> limit.startsWith("1 records " + UNCERTAIN));
  }

  @Test
  void deliversNothingEarlyThatALaggingReplicaReadWithALongerDelay() {
    prepare(NEW_TABLE.with("LEVELS", "5s"), 600, Damage.QUEUES_PURGED);
    var lagging = new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);
    s.at(100, () -> s.env().topics().withhold(lagging));
    s.at(450, () -> s.env().topics().offer(lagging));
    workload.messageWithLevel(200, 840);
    incident.deploy(400, NEW_TABLE.with("LEVELS", "840s"));

    assertThat(recoverAndCheck(1_300).unrecoverable()).anyMatch(limit -> limit.contains(UNCERTAIN));
  }

  @ParameterizedTest
  @CsvSource({"UNDER_ANOTHER_NAME, false", "IN_PLACE, false", "IN_PLACE, true"})
  void usesTheReplicasSettingsWhereTheShellHasNoneOrIgnoresCancels(Copy copy, boolean isOff) {
    String value = isOff ? "off" : SimTimeScale.UNSET;
    prepare(NEW_TABLE.with("LEVELS", "840s"), 600, Damage.TABLE_DELETED);
    incident.withCopy(copy, 100).shell = Map.of("CANCEL", value, "ID_INDEX", value);
    workload.cancelById(workload.message(200, 1_000), 300);
    workload.cancelByDue(workload.message(200, 1_000), 300);
    workload.messageWithLevel(200, 840);

    recoverAndCheck(1_300);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "retry"})
  void refusesSettingsThatRejectWhatTheReplicasHaveAccepted(String record) {
    prepare(NEW_TABLE.with("RETRY_SLOW", "840s"), 600, Damage.TABLE_DELETED);
    incident.shell = Map.of();
    if (record.equals("cancel")) {
      workload.cancelByDue(workload.message(200, 1_000), 300);
    } else {
      workload.write(200, 840, "t0", "delay-retry", "slow");
    }

    assertThatThrownBy(incident::run)
        .hasMessageContaining("The replicas have accepted the record")
        .hasMessageContaining("restored to " + SimEnvironment.instant(600 - 1_800))
        .hasMessageContaining(record.equals("cancel") ? "DELAYLINE_CANCEL" : "DELAYLINE_RETRY_");
  }

  @ParameterizedTest
  @CsvSource({"compacted, SKIP, 1", "compacted, RESTORE, 2", "expired, SKIP, 1"})
  void letsTheOperatorChooseIfATargetMayHaveRemovedADelivery(
      String kind, Unverified choice, int deliveries) {
    prepare(NEW_TABLE, 600, Damage.QUEUES_PURGED);
    TrackedRecord removed = workload.message(605, 10);
    TrackedRecord waiting = workload.message(500, 500);
    incident.runUntilRecovery();
    if (kind.equals("compacted")) {
      incident.kafka.compact("t0");
    } else {
      incident.kafka.retainFrom("t0", SimEnvironment.instant(700));
    }

    RecoveryPlan plan = incident.plan().plan();
    assertThat(plan.unverified()).isOne();
    assertThat(plan.unrecoverable()).anyMatch(limit -> limit.contains("removed them there (t0)"));
    assertThatThrownBy(() -> incident.recoverUntilInterrupted(-1))
        .hasMessageContaining("--unverified");
    incident.unverified = Optional.of(choice);
    incident.recoverUntilInterrupted(-1);
    s.run(1_100);

    assertThat(removed.appends).hasSize(deliveries);
    assertThat(waiting.appends).hasSize(1);
  }

  @Test
  void ignoresRecordedSettingsThatItDoesNotKnow() {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    workload.message(10, 500);
    var later =
        new JournalEntry.Settings(
            SimEnvironment.instant(90), Map.of("DELAYLINE_FUTURE", "on"), false);
    incident.beforeRecovery = () -> s.env().table().journal().put(later);

    assertThat(incident.run().messages()).isOne();
  }

  @Test
  void countsTheMessagesThatAreReadAgainAfterEarlyOffsets() {
    prepare(NEW_TABLE, 100, Damage.OFFSETS_EXPIRED);
    incident.kafka.deny("t0");
    IntStream.range(0, 20).forEach(i -> workload.messageWithoutId(110 + i, 5));

    assertThat(recoverAndCheck(500).possibleDuplicates()).isEqualTo(20);
    assertThat(s.duplicateCount()).isEqualTo(20);
  }

  @Test
  void repeatsNoHandledRecordAfterEarlyOffsets() {
    prepare(
        NEW_TABLE.with("TARGETS_ALLOWED", "t0").with("LEVELS", "20s"), 5, Damage.OFFSETS_EXPIRED);
    incident.stoppedAt = 150;
    TrackedRecord rejected = workload.forbiddenMessage(10, 5);
    IntStream.range(0, 20).forEach(i -> workload.messageWithLevel(20 + i, 20));
    TrackedRecord parked = workload.messageWithoutId(70, 1_200);
    TrackedRecord unread = workload.message(180, 5);
    incident.deploy(100, NEW_TABLE.with("LEVELS", "5s"));

    assertThat(recoverAndCheck(1_400).messages()).isZero();
    assertThat(rejected.appends).isEmpty();
    assertThat(List.of(parked, unread)).allMatch(TrackedRecord::delivered);
    assertThat(s.duplicateCount()).isZero();
  }

  /** Neither the target nor the table shows that a replica has read the records. */
  @ParameterizedTest
  @ValueSource(strings = {"5s", "890s"})
  void keepsTheDelayOfAChangedLevelAfterEarlyOffsets(String changed) {
    prepare(NEW_TABLE.with("LEVELS", "800s"), 5, Damage.OFFSETS_EXPIRED);
    incident.stoppedAt = 200;
    incident.recoveredAt = 300;
    incident.restartedAt = 310;
    TrackedRecord message = workload.messageWithLevel(20, 800);
    incident.deploy(150, NEW_TABLE.with("LEVELS", changed));

    recoverAndCheck(1_000);

    assertThat(message.appends)
        .isNotEmpty()
        .allMatch(append -> append.at().isBefore(message.due.plusSeconds(2)));
  }

  @Test
  void leavesAnInvalidRecordWithoutADeadLetterToTheReplicas() {
    prepare(NEW_TABLE.with("TARGETS_ALLOWED", "t0"), 5, Damage.OFFSETS_EXPIRED);
    TrackedRecord invalid = workload.forbiddenMessage(10, 5);
    IntStream.range(0, 20).forEach(i -> workload.messageWithoutId(20 + i, 5));
    incident.beforeRecovery = () -> incident.kafka.erase("delay.dlt");

    recoverAndCheck(500);

    assertThat(invalid.rejectedBy).hasSize(2);
  }

  /** The dead-letter topic cannot show whether a replica has read the invalid record. */
  @Test
  void passesNoInvalidRecordForAChangedLevel() {
    ScenarioConfig setup = NEW_TABLE.with("TARGETS_ALLOWED", "t0");
    prepare(setup.with("LEVELS", "800s"), 5, Damage.OFFSETS_EXPIRED);
    incident.stoppedAt = 200;
    incident.recoveredAt = 300;
    incident.restartedAt = 310;
    incident.kafka.deny("delay.dlt");
    TrackedRecord invalid = workload.forbiddenMessage(10, 5);
    workload.messageWithLevel(20, 800);
    incident.deploy(150, setup.with("LEVELS", "890s"));

    incident.run();
    s.run(400);

    assertThat(invalid.rejectedBy).hasSize(2);
  }

  @Test
  void asksAgainToRepeatThePurgesAfterAnEarlierRun() {
    prepare(NEW_TABLE, 600, Damage.TABLE_DELETED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    s.env().purges().add(50, "t0", 0, 10);
    incident.runUntilRecovery();

    incident.recoverUntilInterrupted(-1);

    assertThat(incident.plan().plan().unrecoverable())
        .anyMatch(limit -> limit.contains("repeat those purges and undos"));
  }

  @ParameterizedTest
  @CsvSource({"QUEUES_PURGED, false", "TABLE_DELETED, true"})
  void namesARestoreTimeOnlyIfACopyWouldHelp(Damage damage, boolean needsCopy) {
    prepare(NEW_TABLE, 100, damage);

    String text = RecoveryText.plan(incident.run(), List.of()).toString();

    assertThat(text.contains("restored to")).isEqualTo(needsCopy);
  }
}
