package io.delayline.ops.find;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.text.FindText;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class CancelWaitCheckTest {
  private static final String QUEUED = "IN THE DELAY QUEUE";
  private static final RecordOrigin ORIGIN = new RecordOrigin("delay", 3, 17);

  private MessageSearchEvidence evidence =
      new MessageSearchEvidence.InQueue(MessageSearchEvidence.QueueInference.ID_INDEX, true);
  private String id = "order-2026-17";
  private Optional<RecordPosition> record =
      Optional.of(new RecordPosition(NOON.minusSeconds(5), ORIGIN));
  private long watermark = NOON.getEpochSecond();
  private BooleanSupplier replicasWait = () -> true;
  private boolean hasIdIndex = true;
  private Instant now = NOON.plusSeconds(60);
  private List<FindWarning> warnings = List.of();

  private String text() {
    var message = new MessageId(id, NOON);
    var found = FindResult.of(List.of(MessageStatus.of("orders", message, evidence)), warnings);
    var check =
        new CancelWaitCheck(() -> watermark, replicasWait, Set.of("delay"), hasIdIndex, now);
    return String.join("\n", FindText.lines(check.apply(found, message, record), false, false));
  }

  @Test
  void reportsAWaitOnlyWhileTheSecondIsOpen() {
    assertThat(text()).startsWith("WAITING until the replicas have read the cancels");
    watermark++;
    assertThat(text()).startsWith(QUEUED);
  }

  @Test
  void reportsNoWaitBeforeTheDueTime() {
    now = NOON.minusMillis(1);
    assertThat(text()).startsWith(QUEUED);
  }

  @Test
  void reportsNoWaitUnlessAReplicaDoes() {
    replicasWait = () -> false;
    assertThat(text()).startsWith(QUEUED);
  }

  @Test
  void reportsNoWaitForAMessageWithoutAnId() {
    id = ORIGIN.toString();
    assertThat(text()).startsWith(QUEUED);
  }

  @Test
  void reportsNoWaitForADelayThatIsTooShortToCancel() {
    record = Optional.of(new RecordPosition(NOON.minusSeconds(4), ORIGIN));
    assertThat(text()).startsWith(QUEUED);
  }

  @Test
  void assumesThatAnUnseenMessageWaitsOnlyIfNoIndexWouldHaveIt() {
    evidence = new MessageSearchEvidence.Absent(List.of("the table"), true);
    assertThat(text()).startsWith("WAITING");
    record = Optional.empty();
    assertThat(text()).startsWith("NOT FOUND");
    hasIdIndex = false;
    assertThat(text()).startsWith("WAITING, if it was sent,");
  }

  @Test
  void warnsOnceIfTheReplicasCannotBeAsked() {
    replicasWait =
        () -> {
          throw new ServiceUnavailableException("No response.");
        };
    assertThat(text()).startsWith(QUEUED).endsWith("waits for unread cancels: No response.");
    warnings = List.of(FindWarning.noKafka(new ServiceUnavailableException("Unreachable.")));
    assertThat(text()).doesNotContain("No response.");
  }
}
