package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutgoingHeadersTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  @Test
  void stripsErrorHeadersFromReplayedDeadLetters() {
    List<Header> headers =
        List.of(header("trace"), header("delayed-error"), header("delayed-error-detail"));
    SourceRecord source =
        new SourceRecord(new RecordOrigin("delay", 1, 7), NOON, null, new byte[0], headers);
    DelayedMessage message =
        new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId("a", NOON));

    assertThat(OutgoingHeaders.delivered(message))
        .extracting(Header::name)
        .containsExactly(
            "trace",
            "delayed-id",
            "delayed-until",
            "delayed-origin",
            "delayed-created",
            "delayed-trace");
  }

  @Test
  void endsADeadLetterWithTheRecordsTimestamp() {
    List<Header> headers = List.of(header("delayed-created"), header("mine"));
    var source = new SourceRecord(new RecordOrigin("delay", 1, 7), NOON, null, null, headers);
    List<Header> rejected =
        OutgoingHeaders.rejected(DeadLetter.of(source, new Rejection(RejectReason.BAD_ID, "Why.")));

    assertThat(rejected).hasSize(5);
    assertThat(rejected.getLast().name()).isEqualTo("delayed-created");
    assertThat(rejected.getLast().text()).isEqualTo("1780315200000");
  }

  private static Header header(String name) {
    return new Header(name, new byte[] {1});
  }
}
