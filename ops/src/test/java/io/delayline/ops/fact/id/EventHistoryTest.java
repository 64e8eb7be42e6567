package io.delayline.ops.fact.id;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.EventJson;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.cli.text.FindText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventHistoryTest {
  private static final MessageId ID = new MessageId("a", OpsFixtures.NOON.plusMillis(250));

  private static final String COMMON_FIELDS =
      "\"topic\":\"orders\",\"delayId\":\"a\",\"at\":1780315200270,\"origin\":\"delay-3-17\"";

  private EventHistory history = new EventHistory("orders", "a", OpsFixtures.NOON);

  private void accept(String key, String value) {
    history.accept(
        new SourceRecord(
            new RecordOrigin("events", 0, 0),
            OpsFixtures.NOON,
            key.getBytes(UTF_8),
            value.getBytes(UTF_8),
            List.of()));
  }

  private static LifecycleEvent event(EventType kind, String topic, MessageId id, int second) {
    return LifecycleEvent.of(kind, topic, id, OpsFixtures.NOON.plusSeconds(second));
  }

  private void accept(LifecycleEvent event) {
    accept(event.delayId(), EventJson.of(event));
  }

  @Test
  void listsOnlyMatchingEventsInTimeOrder() {
    accept(event(EventType.PARKED, "orders", ID, -59));
    accept(event(EventType.ACCEPTED, "orders", ID, -60));
    Optional<Instant> later = Optional.of(OpsFixtures.NOON.plusSeconds(60));
    accept(event(EventType.MOVED, "orders", ID, -30).with(LifecycleEvent.MOVED_TO, later));
    accept(event(EventType.ACCEPTED, "audit", ID, -60));
    accept(event(EventType.ACCEPTED, "orders", new MessageId("a", later.get()), -30));
    accept(event(EventType.ACCEPTED, "orders", new MessageId("b", ID.due()), -60));
    accept("a", "not JSON");
    assertThat(history.events())
        .map(FindText::line)
        .containsExactly(
            "2026-06-01T11:59:00Z  accepted",
            "2026-06-01T11:59:01Z  parked",
            "2026-06-01T11:59:30Z  moved      to 2026-06-01T12:01:00Z");
  }

  @Test
  void omitsThePromotionOfACancelledRecordButNotOfALaterOne() {
    accept(event(EventType.ACCEPTED, "orders", ID, -60).with(LifecycleEvent.ORIGIN, "delay-0-1"));
    accept(event(EventType.CANCELLED, "orders", ID, -50));
    accept(event(EventType.PROMOTED, "orders", ID, -30).with(LifecycleEvent.ORIGIN, "delay-0-1"));
    assertThat(history.events()).map(HistoryEvent::event).containsExactly("accepted", "cancelled");

    accept(event(EventType.ACCEPTED, "orders", ID, -40).with(LifecycleEvent.ORIGIN, "delay-0-3"));
    accept(event(EventType.PROMOTED, "orders", ID, -30).with(LifecycleEvent.ORIGIN, "delay-0-3"));
    assertThat(history.events())
        .map(HistoryEvent::event)
        .containsExactly("accepted", "cancelled", "accepted", "promoted");
  }

  @Test
  void includesRetriesButNotIdsThatLookLikeThem() {
    history = new EventHistory("orders", "a", null, retry -> retry.attempt() == 1);
    accept(event(EventType.ACCEPTED, "orders", new MessageId("a#1", ID.due()), -60));
    accept(event(EventType.PARKED, "orders", new MessageId("a#4711", ID.due()), -60));
    assertThat(history.events()).map(HistoryEvent::event).containsExactly("accepted");
  }

  @Test
  void showsTheExactDueTimeOfACancel() {
    accept(
        event(EventType.CANCELLED, "orders", ID, -30)
            .with(LifecycleEvent.CREATED_UP_TO, Optional.of(OpsFixtures.NOON.minusSeconds(31))));
    assertThat(history.events())
        .map(FindText::line)
        .containsExactly(
            "2026-06-01T11:59:30Z  cancelled  records written up to 2026-06-01T11:59:29Z and due at"
                + " exactly 2026-06-01T12:00:00.250Z");
  }

  @Test
  void includesLatenessAndRejectionReason() {
    accept(
        "a",
        "{\"event\":\"delivered\",\"due\":1780315200250,\"lateness\":12," + COMMON_FIELDS + "}");
    accept("a", "{\"event\":\"rejected\",\"reason\":\"TARGET_UNKNOWN\"," + COMMON_FIELDS + "}");
    assertThat(history.events())
        .map(FindText::line)
        .containsExactly(
            "2026-06-01T12:00:00.270Z  delivered  delay-3-17, 12 ms after it was due",
            "2026-06-01T12:00:00.270Z  rejected   delay-3-17: TARGET_UNKNOWN");
  }

  /** The rejection has no due time, but the accepted event of the same origin does. */
  @Test
  void omitsRejectionOfRecordWithDifferentDueTime() {
    accept("a", "{\"event\":\"accepted\",\"due\":1780315260000," + COMMON_FIELDS + "}");
    accept("a", "{\"event\":\"rejected\",\"reason\":\"TARGET_UNKNOWN\"," + COMMON_FIELDS + "}");
    assertThat(history.events()).map(FindText::line).isEmpty();
  }
}
