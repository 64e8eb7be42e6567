package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.ops.recovery.context.RecoveryOptions.Unverified;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group has no offsets, and the table cannot say whether it has ever had any. */
class RecoveryWithoutOffsetsTest extends IncidentTestBase {
  @Test
  void deliversTheOverdueMessagesOfAGroupThatHasNeverCommitted() {
    List<TrackedRecord> unread = writeOldMessages();
    s.env()
        .topics()
        .partitions()
        .forEach(partition -> {
          s.at(5, () -> s.env().topics().withhold(partition));
          s.at(incident.recoveredAt - 1, () -> s.env().topics().offer(partition));
        });

    RecoveryPlan plan = incident.run();
    s.run(1_100);

    assertThat(unread).allMatch(TrackedRecord::delivered);
    assertThat(plan.commitsOffsets()).isFalse();
  }

  @Test
  void repeatsNothingIfOnlyTheTargetShowsThatTheOffsetsHaveExpired() {
    List<TrackedRecord> old = writeOldMessages();
    incident.damages.add(Damage.OFFSETS_EXPIRED);

    assertThat(recoverAndCheck(1_100).commitsOffsets()).isTrue();
    assertThat(old).allMatch(record -> record.appends.size() == 1 + record.sqsDuplicates);
  }

  @ParameterizedTest
  @CsvSource({"SKIP, 1", "RESTORE, 2"})
  void asksTheOperatorIfTheTargetCannotTell(Unverified choice, int deliveries) {
    List<TrackedRecord> old = writeOldMessages();
    incident.damages.add(Damage.OFFSETS_EXPIRED);
    incident.kafka.deny("t0");
    incident.runUntilRecovery();

    assertThat(incident.dryRun().unrecoverable()).anyMatch(line -> line.contains("--unverified"));
    assertThatThrownBy(() -> incident.plan().requireChoice()).hasMessageContaining("--unverified");
    incident.unverified = Optional.of(choice);
    incident.recoverUntilInterrupted(-1);
    s.run(1_100);

    assertThat(old).allMatch(record -> record.appends.size() == deliveries + record.sqsDuplicates);
  }

  private List<TrackedRecord> writeOldMessages() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    return IntStream.range(0, 20).mapToObj(i -> workload.messageWithoutId(10 + i, 100)).toList();
  }
}
