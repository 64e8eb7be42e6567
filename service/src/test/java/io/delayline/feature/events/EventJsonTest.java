package io.delayline.feature.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks events against the properties and examples in {@code events.schema.json}. */
class EventJsonTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final MessageId ID =
      new MessageId("order-42", Instant.parse("2026-01-01T00:00:00Z"));
  private static final Instant WRITTEN = ID.due().minusSeconds(3_600);
  private static final Instant NOW = WRITTEN.plusMillis(123);
  private static final DelayedMessage MESSAGE =
      new DelayedMessage(
          new SourceRecord(
              new RecordOrigin("delay", 7, 42),
              WRITTEN,
              null,
              null,
              List.of(
                  new Header("delay-topic", "orders".getBytes(UTF_8)),
                  new Header("delay-id", "order-42".getBytes(UTF_8)))),
          new DeliveryTarget("orders", null),
          ID);

  private static JsonNode schema;

  @BeforeAll
  static void readSchema() throws IOException {
    schema = JSON.readTree(Path.of("events.schema.json").toFile());
  }

  /** One event of each kind. */
  private static List<LifecycleEvent> events() {
    FakeEventSink topic = new FakeEventSink();
    LifecycleEventRecorder history = history(topic);
    Bundle bundle = new Bundle(new byte[2]);
    history.accepted(MESSAGE);
    history.parked(bundle);
    history.promoted(bundle);
    history.delivered(MESSAGE, Duration.ofMillis(12));
    history.rejected(
        DeadLetter.of(MESSAGE.source(), new Rejection(RejectReason.TARGET_UNKNOWN, "Why.")));
    history.purged(MESSAGE, "5f3a9c1e");
    List<LifecycleEvent> all = new ArrayList<>(topic.events());
    all.add(
        cancelResult(EventType.CANCELLED).with(LifecycleEvent.CREATED_UP_TO, Optional.of(WRITTEN)));
    all.add(
        cancelResult(EventType.MOVED)
            .with(LifecycleEvent.CREATED_UP_TO, Optional.of(WRITTEN))
            .with(LifecycleEvent.MOVED_TO, Optional.of(ID.due().plusSeconds(86_400))));
    all.add(cancelResult(EventType.TOO_LATE));
    all.add(
        LifecycleEvent.notFound("orders", "order-42", NOW)
            .with(LifecycleEvent.REQUEST, "delay-7-43"));
    all.add(
        LifecycleEvent.ofId(EventType.STOPPED, "orders", "report", NOW)
            .with(LifecycleEvent.ORIGIN, "delay-7-42")
            .with(LifecycleEvent.LAST_DUE, Optional.of(WRITTEN))
            .with(LifecycleEvent.REQUEST, "delay-7-43")
            .with(LifecycleEvent.RESULTS, 1));
    all.add(
        LifecycleEvent.ofId(EventType.ENDED, "orders", "report", NOW)
            .with(LifecycleEvent.ORIGIN, "delay-7-42")
            .with("reason", "finished"));
    return all;
  }

  private static LifecycleEventRecorder history(FakeEventSink topic) {
    EventPublisher events =
        new EventPublisher(
            topic,
            Runnable::run,
            new SimpleMeterRegistry().counter("lost"),
            new RateLimitedLogger(() -> 0, line -> {}));
    return LifecycleEventRecorder.of(events, () -> NOW, bundle -> List.of(MESSAGE));
  }

  private static LifecycleEvent cancelResult(EventType kind) {
    return LifecycleEvent.of(kind, "orders", ID, NOW);
  }

  @Test
  void matchesTheSchemaExampleOfEachKind() throws IOException {
    List<JsonNode> written = new ArrayList<>();
    for (LifecycleEvent event : events()) {
      written.add(JSON.readTree(EventJson.of(event)));
    }
    assertThat(written).hasSize(EventType.values().length);
    assertThat(schema.path("examples")).containsExactlyElementsOf(written);
  }

  @Test
  void schemaDeclaresEveryProperty() {
    assertThat(schema.path("examples")).isNotEmpty();
    assertThat(schema.path("required")).isNotEmpty();
    for (JsonNode example : schema.path("examples")) {
      example
          .fieldNames()
          .forEachRemaining(name -> assertThat(schema.path("properties").has(name)).isTrue());
      schema.path("required").forEach(name -> assertThat(example.has(name.asText())).isTrue());
    }
  }

  /** The message that the cancel record names is unaffected. */
  @Test
  void doesNotAttributeARejectedCancelToItsMessage() {
    FakeEventSink topic = new FakeEventSink();
    List<Header> headers = new ArrayList<>(MESSAGE.source().headers());
    headers.add(new Header("delay-cancel", "yes".getBytes(UTF_8)));
    SourceRecord cancel =
        new SourceRecord(new RecordOrigin("delay", 7, 43), WRITTEN, null, null, headers);
    history(topic).rejected(DeadLetter.of(cancel, new Rejection(RejectReason.BAD_HEADER, "Why.")));
    assertThat(topic.events()).extracting(LifecycleEvent::delayId).containsExactly("delay-7-43");
  }
}
