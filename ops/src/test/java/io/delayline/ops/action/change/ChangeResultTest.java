package io.delayline.ops.action.change;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.change.ChangeResult.AffectedMessage;
import io.delayline.order.RecordPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeResultTest {
  private static final RecordPosition REQUEST =
      new RecordPosition(NOON, new RecordOrigin("delay", 0, 1));
  private static final AffectedMessage DELIVERED =
      new AffectedMessage("a", NOON.minusSeconds(60), ChangeOutcome.TOO_LATE);
  private static final AffectedMessage IMMINENT =
      new AffectedMessage("a", NOON.plusSeconds(1), ChangeOutcome.TOO_LATE);
  private static final AffectedMessage CANCELLED =
      new AffectedMessage("a", NOON.plusSeconds(60), ChangeOutcome.CANCELLED);

  private static ChangeOutcome outcome(AffectedMessage... messages) {
    return ChangeResult.decided(REQUEST, List.of(messages), null).outcome();
  }

  @Test
  void succeedsOnlyIfEveryMessageStillToComeIsCancelled() {
    assertThat(outcome()).isEqualTo(ChangeOutcome.NOT_FOUND);
    assertThat(outcome(DELIVERED)).isEqualTo(ChangeOutcome.TOO_LATE);
    assertThat(outcome(CANCELLED, DELIVERED)).isEqualTo(ChangeOutcome.CANCELLED);
    assertThat(outcome(CANCELLED, IMMINENT, CANCELLED)).isEqualTo(ChangeOutcome.TOO_LATE);
  }

  @Test
  void saysThatALateReplacementIsDeliveredToo() {
    assertThat(ChangeResult.decided(REQUEST, List.of(IMMINENT), NOON.plusSeconds(60)).detail())
        .endsWith("Its replacement is also scheduled, for 2026-06-01T12:01:00Z.");
  }

  @Test
  void succeedsForAnOverdueMessageThatWasStillWaiting() {
    var waiting = new AffectedMessage("a", NOON.minusSeconds(20), ChangeOutcome.CANCELLED);
    assertThat(outcome(waiting, DELIVERED)).isEqualTo(ChangeOutcome.CANCELLED);
    assertThat(outcome(waiting, IMMINENT)).isEqualTo(ChangeOutcome.TOO_LATE);
  }

  @Test
  void doesNotConcludeThatNothingIsPendingWhileRecordsAreUnread() {
    assertThat(holds()).isFalse();
    assertThat(holds(DELIVERED)).isFalse();
    assertThat(holds(IMMINENT)).isTrue();
    assertThat(holds(CANCELLED)).isTrue();
  }

  private static boolean holds(AffectedMessage... messages) {
    return ChangeResult.decided(REQUEST, List.of(messages), null)
        .holdsDespiteUnreadRecords(REQUEST);
  }

  @Test
  void reportsOnlyTheCopiedMessageAsMoved() {
    ChangeResult result =
        ChangeResult.replaced(
            REQUEST, List.of(CANCELLED, CANCELLED, CANCELLED), 0, NOON.plusSeconds(90));
    assertThat(result.outcome()).isEqualTo(ChangeOutcome.MOVED);
    assertThat(result.messages())
        .map(AffectedMessage::outcome)
        .containsExactly(ChangeOutcome.MOVED, ChangeOutcome.CANCELLED, ChangeOutcome.CANCELLED);
    assertThat(result.detail()).endsWith("the others were cancelled.");
  }

  @Test
  void tellsAMovedMessageFromAnUnknownOne() {
    ChangeResult result =
        ChangeResult.movedEarlier(
            null, new MessageId("a", NOON), new MessageId("a", NOON.plusSeconds(60)), NOON);
    assertThat(result.withNote("More.").label()).isEqualTo("ALREADY_MOVED");
    assertThat(result.isUnknown()).isFalse();
  }
}
