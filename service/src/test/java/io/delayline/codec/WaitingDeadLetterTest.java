package io.delayline.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WaitingDeadLetterTest {
  private static final Instant NOW = SampleMessages.NOON;
  private static final Rejection REJECTION =
      new Rejection(RejectReason.BAD_TIME, "Wrong.", Optional.of("orders.dlt"));
  private static final SourceRecord RECORD =
      new SourceRecord(
          new RecordOrigin("delay", 1, 7),
          NOW.minusSeconds(60),
          null,
          "value".getBytes(UTF_8),
          List.of(
              Header.of(HeaderNames.ID, "a"),
              Header.of(HeaderNames.EVERY, "often"),
              Header.of("delayed-escaped-own", "x"),
              Header.of(HeaderNames.DELAYED_ERROR, "EXPIRED")));

  private final DelayedMessage waiting = WaitingDeadLetter.of(RECORD, REJECTION, NOW);

  @Test
  void keepsTheRecordAndItsRejectionInABundle() throws Exception {
    var codec = new BundleCodec();
    DelayedMessage read =
        codec.decode(Bundle.of(List.of(codec.encode(List.of(waiting)).bytes()))).getFirst();

    assertThat(WaitingDeadLetter.is(read)).isTrue();
    assertThat(WaitingDeadLetter.recordOf(read)).usingRecursiveComparison().isEqualTo(RECORD);
    assertThat(WaitingDeadLetter.rejectionOf(read)).isEqualTo(REJECTION);
  }

  @Test
  void hasTheStoredFormat() {
    assertThat(waiting.target().topic()).isEqualTo("__delayline.rejected1");
    assertThat(waiting.id().delayId()).isEqualTo("delay-1-7");
    assertThat(waiting.source().headers())
        .map(header -> header.name() + ": " + header.text())
        .containsExactly(
            "delay-id: a",
            "delayed-escaped-delay-every: often",
            "delayed-escaped-delayed-escaped-own: x",
            "delayed-error: EXPIRED",
            "delayed-error: BAD_TIME orders.dlt",
            "delayed-error-detail: Wrong.");
  }

  /** These two checks decide what release 0.8.0 does with the message. */
  @Test
  void isNeitherAnOccurrenceNorDeliverable() {
    var rules = new TargetRules(Set.of("delay"), Set.of(), List.of("*"));

    assertThat(Occurrence.is(waiting)).isFalse();
    assertThat(rules.validate("delay", waiting.target().topic())).isPresent();
  }

  @Test
  void waitsForNoCancel() {
    assertThat(CancellationCheck.canBeCancelled(waiting)).isFalse();
  }

  @Test
  void namesTheOffsetOfARecordThatNoBundleCanHold() {
    byte[] value = new byte[BundlePacker.MAX_MESSAGE_BYTES];
    var huge = new SourceRecord(RECORD.origin(), NOW, null, value, List.of());

    DelayedMessage message = WaitingDeadLetter.of(huge, REJECTION, NOW);

    assertThat(message.source().value()).isNull();
    assertThat(WaitingDeadLetter.rejectionOf(message).detail()).contains("partition 1 offset 7");
  }
}
