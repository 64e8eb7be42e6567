package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RecordStateTest {
  /** Otherwise a revocation would leave the record counted as in progress. */
  @Test
  void everyStepCanFailAndLeaveItsRecordToTheNextOwner() {
    assertThat(Arrays.stream(RecordState.values()).filter(RecordState::startsWork))
        .isNotEmpty()
        .allMatch(step -> step.leadsTo(RecordState.WAITING));
    assertThat(RecordState.WAITING.leadsTo(RecordState.DROPPED)).isTrue();
  }

  @Test
  void anAcknowledgedOrDroppedRecordIsNeverSentAgain() {
    for (RecordState next : RecordState.values()) {
      assertThat(RecordState.SETTLED.leadsTo(next)).isFalse();
      assertThat(RecordState.DROPPED.leadsTo(next)).isFalse();
      assertThat(RecordState.REPORTING.leadsTo(next)).isEqualTo(next == RecordState.SETTLED);
    }
  }
}
