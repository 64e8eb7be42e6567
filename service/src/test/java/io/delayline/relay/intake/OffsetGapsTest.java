package io.delayline.relay.intake;

import static io.delayline.relay.intake.IntakeLoopFixture.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Offsets without a visible record: transaction markers, aborted and compacted records. */
class OffsetGapsTest {
  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  @Test
  void commitsAGapWithoutAnyRecord() {
    fixture.delayTopics.addOffsetGap(ZERO);
    fixture.start();
    fixture.commit();
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
  }

  @Test
  void commitsAGapOnlyAfterTheRecordBeforeItIsSettled() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.delayTopics.addOffsetGap(ZERO);
    fixture.clock.advance(Duration.ofMillis(500));
    fixture.intake.runOnce();
    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    for (int i = 0; i < 4; i++) {
      fixture.commit();
    }
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(2);
  }
}
