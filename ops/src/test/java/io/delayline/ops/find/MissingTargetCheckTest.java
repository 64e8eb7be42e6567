package io.delayline.ops.find;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.ops.text.FindText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingTargetCheckTest {
  private static final Instant DUE = Instant.parse("2026-01-01T00:00:00Z");
  private static final MessageSearchEvidence INDEXED =
      new MessageSearchEvidence.InQueue(MessageSearchEvidence.QueueInference.ID_INDEX, true);

  @Test
  void namesAMissingTopicInsteadOfConsumerLag() {
    var absent = new MessageSearchEvidence.Absent(List.of("the table"), true);
    var status = MessageStatus.of("ordres", new MessageId("a", Instant.EPOCH), absent);
    var result = FindResult.of(List.of(status), List.of(FindWarning.missingTarget("ordres")));

    assertThat(FindText.lines(result, false, false))
        .containsExactly(
            "NOT FOUND: the search found no message for target ordres with the id 'a' that is due"
                + " at 1970-01-01T00:00:00Z.",
            "Topic ordres does not exist.");
  }

  @Test
  void aDueMessageWaitsDuringTheGracePeriod() {
    assertThat(describe(INDEXED, 60))
        .startsWith("Waiting: topic payments does not exist\nThe message is rejected")
        .contains("after 2026-01-01T00:05:00Z");
    assertThat(describe(new MessageSearchEvidence.Absent(List.of(), true), 60))
        .contains("If the message was sent");
  }

  /** The user may have mistyped the topic, and a script relies on the exit code. */
  @Test
  void aMessageThatNoSourceKnowsIsNotFound() {
    var absent = new MessageSearchEvidence.Absent(List.of(), true);
    MessageStatus status = MessageStatus.of("paymnts", new MessageId("a", DUE), absent);

    assertThat(MissingTargetCheck.asWaiting(status, Duration.ofMinutes(5), DUE).state())
        .isEqualTo(MessageState.NOT_FOUND);
  }

  @Test
  void otherMessagesKeepTheirState() {
    assertThat(describe(INDEXED, -1)).startsWith("IN THE DELAY QUEUE");
    assertThat(describe(INDEXED, 3600)).startsWith("IN THE DELAY QUEUE");
    assertThat(describe(new MessageSearchEvidence.CancelledUpTo(DUE, null), 60))
        .startsWith("CANCELLED");
  }

  private static String describe(MessageSearchEvidence evidence, int secondsAfterDue) {
    MessageStatus status = MessageStatus.of("payments", new MessageId("a", DUE), evidence);
    return String.join(
        "\n",
        MessageStatusText.lines(
            MissingTargetCheck.asWaiting(
                status, Duration.ofMinutes(5), DUE.plusSeconds(secondsAfterDue))));
  }
}
