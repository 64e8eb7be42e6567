package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FakeEmitterTest extends EmitterContract {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

  private final FakeEmitter emitter = new FakeEmitter(InstantSource.fixed(NOW));

  @BeforeEach
  void rejectRecordsForTheSmallTopic() {
    emitter.respondWith(
        "small",
        new SendOutcome.PermanentFailure(
            new Rejection(RejectReason.TARGET_REFUSED, "too large for topic small")));
  }

  @Override
  protected Emitter emitter() {
    return emitter;
  }

  @Override
  protected String target() {
    return "orders";
  }

  @Override
  protected String smallTarget() {
    return "small";
  }

  @Override
  protected List<WrittenRecord> written(String topic) {
    return emitter.written(topic);
  }

  @Override
  protected Instant now() {
    return NOW;
  }

  @Test
  void usesAQueuedOutcomeBeforeTheDefault() {
    emitter.respondOnceWith("orders", SendOutcome.unknownOutcome("connection reset"));

    assertThat(emit()).isEqualTo(SendOutcome.unknownOutcome("connection reset"));
    assertThat(emit()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(emitter.attempts()).hasSize(2);
    assertThat(emitter.delivered()).hasSize(1);
  }

  @Test
  void withholdsResponsesWhilePaused() {
    OutcomeCaptor callback = new OutcomeCaptor();
    emitter.pauseResponses();
    emitter.emit(message(), callback);
    assertThat(callback.pendingCount()).isZero();
    assertThat(emitter.delivered()).isEmpty();

    emitter.resumeResponses();
    assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  private SendOutcome emit() {
    OutcomeCaptor callback = new OutcomeCaptor();
    emitter.emit(message(), callback);
    return callback.await();
  }

  private static DelayedMessage message() {
    SourceRecord source =
        new SourceRecord(new RecordOrigin("delay", 0, 0), NOW, null, null, List.of());
    return new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId("a", NOW));
  }
}
