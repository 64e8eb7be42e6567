package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Releasing partitions on a rebalance, on clock skew and at shutdown. */
@Timeout(120) // Intake's own timeouts never expire on a stopped clock.
class RebalanceHandlerTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  private double gauge(String name) {
    return fixture.registry.get(name).gauge().value();
  }

  private void deliverAllHeld() throws InterruptedException {
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
  }

  @Test
  void revocationAwaitsOutstandingSendsAndCommits() throws Exception {
    fixture.emitter.pauseResponses();
    fixture.write(ZERO, "orders", 0);
    fixture.write(ZERO, "orders", 1_500);
    fixture.start();
    fixture.timer.runOnce();
    fixture.timer.runOnce();
    assertThat(fixture.emitter.attempts()).hasSize(1);

    fixture.calls.runImmediately();
    fixture.delayTopics.withhold(ZERO);
    Thread revoking = Thread.ofPlatform().start(fixture.intake::runOnce);
    while (revoking.getState() != Thread.State.TIMED_WAITING && revoking.isAlive()) {
      Thread.onSpinWait();
    }
    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    fixture.emitter.resumeResponses();
    revoking.join();

    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(2);
    assertThat(gauge(MeterNames.ASSIGNED)).isEqualTo(1);
  }

  @Test
  void commitsSettledRecordsBeforeWaiting() throws Exception {
    fixture.emitter.pauseResponses();
    fixture.write(ZERO, "orders", 60_000);
    fixture.write(ZERO, "orders", 0);
    fixture.start();
    fixture.timer.runOnce();
    fixture.delayTopics.withhold(ZERO);
    Thread revoking = Thread.ofPlatform().start(fixture.intake::runOnce);
    while (revoking.getState() != Thread.State.TIMED_WAITING && revoking.isAlive()) {
      Thread.onSpinWait();
    }
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
    fixture.clock.advance(Duration.ofSeconds(2));
    revoking.join();

    assertThat(fixture.delayTopics.committed(ZERO))
        .as("the hanging record stays uncommitted")
        .isEqualTo(1);
    assertThat(reread()).isZero();
    fixture.emitter.resumeResponses();
    assertThat(reread()).as("the next owner rereads the record").isEqualTo(1);
  }

  private double reread() {
    return fixture.registry.counter(MeterNames.REREAD).count();
  }

  @Test
  void countsRereadsWhenFinalCommitFails() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.source.failCommits(2);
    fixture.delayTopics.withhold(ZERO);
    fixture.runIteration();

    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    assertThat(reread()).isEqualTo(2);
  }

  @Test
  void closeRetriesCommitBeforeLeavingGroup() throws Exception {
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.source.failCommits(3);
    fixture.intake.close(Duration.ofSeconds(1));

    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
    assertThat(fixture.delayTopics.owned(fixture.source)).isEmpty();
    assertThat(reread()).isZero();
  }

  @Test
  void rereadsLostPartitionWithoutCommitting() throws Exception {
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.delayTopics.expel(fixture.source);
    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();
    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    fixture.runIteration();
    fixture.commit();

    assertThat(fixture.queue.size()).as("once per assignment").isEqualTo(2);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
  }

  @Test
  void rejoinsAndRereadsFencedRecordsAfterStall() throws Exception {
    fixture.write(ZERO, "orders", 1_500);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.clock.advance(fixture.source.session().plusMillis(1));
    deliverAllHeld();
    assertThat(fixture.emitter.attempts()).as("the partition may be reassigned").isEmpty();

    assertThat(fixture.intake.runOnce()).as("intake leaves the group").isFalse();
    assertThat(fixture.delayTopics.owned(fixture.source)).isEmpty();
    fixture.runIteration();
    deliverAllHeld();
    fixture.commit();
    assertThat(fixture.emitter.delivered()).hasSize(1);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(2);
    assertThat(fixture.budget.records()).isZero();
  }

  @Test
  void leavesGroupDuringClockSkewAndRereadsAfterwards() throws Exception {
    fixture.write(ZERO, "orders", 1_500);
    fixture.start();
    fixture.clock.step(Duration.ofHours(-1));
    assertThat(fixture.intake.runOnce()).isFalse();
    assertThat(fixture.delayTopics.owned(fixture.source)).isEmpty();
    assertThat(fixture.delayTopics.committed(ZERO)).isZero();

    fixture.clock.step(Duration.ofHours(1));
    fixture.confirmClock();
    fixture.runIteration();
    deliverAllHeld();
    fixture.commit();
    assertThat(fixture.emitter.delivered()).as("by the second assignment only").hasSize(1);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
    assertThat(fixture.budget.records()).isZero();
  }

  @Test
  void rereadsRecordsPolledDuringClockJump() {
    ClockJumpingSource stepping = new ClockJumpingSource(fixture);
    IntakeLoop intake = fixture.intake(stepping);
    fixture.write(ZERO, "orders", 60_000);
    stepping.failOnLeave = true;
    assertThatThrownBy(intake::runOnce).isInstanceOf(ServiceUnavailableException.class);
    fixture.clock.step(Duration.ofHours(1));
    fixture.confirmClock();
    stepping.failOnLeave = false;
    assertThat(intake.runOnce()).as("intake retries leaving the group").isFalse();
    assertThat(fixture.rejected()).isEmpty();
    intake.runOnce();
    fixture.calls.runAll();

    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.budget.records()).isZero();
  }

  @Test
  void closeCommitsSettledRecordsAndDropsTheRest() throws Exception {
    fixture.write(ZERO, "orders", 60_000);
    fixture.write(ZERO, "orders", 1_500);
    fixture.start();
    fixture.intake.close(Duration.ZERO);

    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
    deliverAllHeld();
    assertThat(fixture.emitter.attempts()).as("the next owner delivers the record").isEmpty();
  }

  @Test
  void closeStopsWaitingAtTimeout() throws Exception {
    fixture.emitter.pauseResponses();
    fixture.write(ZERO, "orders", 0);
    fixture.start();
    fixture.timer.runOnce();
    fixture.intake.close(Duration.ZERO);

    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    assertThat(fixture.emitter.attempts()).hasSize(1);
  }
}
