package io.delayline.ops.query.find;

import static io.delayline.ops.fact.id.ParkedMessageFixture.DUE;
import static io.delayline.ops.fact.id.ParkedMessageFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.CallRefusedException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.id.ParkedMessageFixture;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Searches for one message, by its due time or its position. */
class MessageStateRuleTest {
  private static final String NOT_FOUND =
      "NOT FOUND: the search found no message for target orders with the id 'a' that is due at"
          + " 2026-06-01T12:00:00Z.";
  private static final Instant EARLY = DUE.minusSeconds(3_600);
  private static final Instant SOON = DUE.minusSeconds(300);
  private static final Instant NEAR = DUE.minusSeconds(2);
  private static final Instant PAST = DUE.plusSeconds(60);
  private static final String QUEUED = "IN THE DELAY QUEUE";

  private final FindFixture site = new FindFixture();
  private final ParkedMessageFixture table = site.parked;

  private List<String> at(Instant now) {
    return at(now, ParkedMessageFixture.ID);
  }

  private List<String> at(Instant now, MessageId id) {
    return site.find(now, finder -> finder.findById("orders", id.delayId(), id.due())).stream()
        // The fixture writes markers without their requests.
        .filter(line -> !line.contains("may have been moved"))
        .toList();
  }

  private String first(Instant now) {
    return at(now).getFirst();
  }

  @Test
  void followsMessageFromParkedToDelivered() {
    assertThat(first(EARLY)).isEqualTo(NOT_FOUND);
    table.park("a", written(90));
    assertThat(at(EARLY))
        .containsExactly(
            "PARKED in the table, row 1780315200#0, due 2026-06-01T12:00:00Z",
            "written to delay-3-910 at 2026-06-01T10:30:00Z",
            "moves to the delay queue at the first tick after 2026-06-01T11:45:00Z");
    table.promote("a");
    assertThat(first(SOON))
        .isEqualTo("IN THE DELAY QUEUE, or with a replica: promoted from the table");
    site.kafka.setMembers(new ConsumerGroupMembers(List.of("10.0.1.7:8080"), true));
    site.responses.put("/api/held", "{\"held\": true}");
    assertThat(first(SOON)).as("before the lead time").startsWith("IN THE DELAY QUEUE");
    assertThat(first(NEAR)).isEqualTo("HELD by the replica at 10.0.1.7:8080 until it is due");
    site.deliver("a", DUE);
    assertThat(first(PAST))
        .isEqualTo("DELIVERED at 2026-06-01T12:00:00.012Z, 12 ms after it was due: orders-0-0");
  }

  @Test
  void reportsCancelledUnlessProducedAgain() {
    table.park("a", written(90));
    table.table.editor().cancel(written(80));
    assertThat(at(EARLY))
        .containsExactly(
            "CANCELLED at 2026-06-01T10:40:00Z: records written up to then are not delivered");
    assertThat(at(PAST)).singleElement().asString().startsWith("CANCELLED");

    table.park("b", written(70));
    assertThat(first(EARLY)).startsWith("PARKED");
    site.deliver("a", DUE);
    table.promote("b");
    assertThat(first(PAST))
        .isEqualTo("DELIVERED at 2026-06-01T12:00:00.012Z, 12 ms after it was due: orders-0-0");
  }

  @Test
  void aMessageThatWasDroppedStaysCancelled() {

    table.park("a", written(90));
    table.promote("a");
    table.table.editor().cancel(written(80));

    assertThat(at(PAST)).singleElement().asString().startsWith("CANCELLED");
  }

  @Test
  void namesACancelThatHasAnotherMillisecond() {
    var queued = new MessageId("a", DUE.plusMillis(500));
    String warning = "A cancel names the due time 2026-06-01T12:00:00.501Z.";
    table.promote("a");
    cancel(new MessageId("a", DUE.plusMillis(501)));

    assertThat(at(SOON, queued).getFirst()).startsWith("IN THE DELAY QUEUE");
    assertThat(at(SOON, queued)).anyMatch(line -> line.startsWith(warning));
    assertThat(first(SOON)).as("a whole second").startsWith("CANCELLED");
    assertThat(at(SOON)).anyMatch(line -> line.startsWith(warning));

    cancel(queued);
    assertThat(at(SOON, queued).getFirst()).startsWith("CANCELLED");
    assertThat(at(SOON, queued)).noneMatch(line -> line.startsWith("A cancel names"));
  }

  private void cancel(MessageId id) {
    DelayedMessage request = written(80);
    table.table.editor().cancel(new DelayedMessage(request.source(), request.target(), id));
  }

  @Test
  void reportsFailedLookupsAndContinues() {
    site.deliver("b", DUE);
    site.failures.put(
        "scan orders", new CallRefusedException("Not authorized to access topics: [orders]"));
    site.responses.remove("/api/held");
    assertThat(at(PAST))
        .contains(
            NOT_FOUND,
            "Could not check topic orders: Not authorized to access topics: [orders]",
            "GET /api/held on replica replica:8080 failed: no response. The message may be on that"
                + " replica; check that its HTTP port is reachable from here.");
    site.reject("a", DUE, "BAD_TIME", "delay-0-0");
    assertThat(first(PAST)).startsWith("REJECTED").contains("BAD_TIME");
  }

  @Test
  void searchesTableWhenKafkaIsUnavailable() {
    site.failures.put("partitionCount", new ServiceUnavailableException("Kafka is unavailable."));
    String warning = "Topics and replicas were not checked: Kafka is unavailable.";
    assertThat(at(PAST)).contains(NOT_FOUND, warning);
    table.park("a", written(90));
    assertThat(at(EARLY)).hasSize(4).endsWith(warning).first().asString().startsWith("PARKED");
    table.promote("a");
    assertThat(at(PAST))
        .containsExactly(
            "IN THE DELAY QUEUE, or with a replica: promoted from the table, if it was not"
                + " delivered since",
            warning);
  }

  @Test
  void assumesThatAnUnseenMessageIsQueuedUntilItIsDueEvenIfPromotionLags() {
    assertThat(first(SOON)).startsWith(QUEUED);
    assertThat(first(DUE.minusMillis(500))).startsWith(QUEUED);
    assertThat(first(DUE)).isEqualTo(NOT_FOUND);
  }

  @Test
  void anEarlierCancelDoesNotHideACopyWithAVeryShortDelay() {
    table.table.editor().cancel(written(80));
    assertThat(first(NEAR)).startsWith("CANCELLED");
    site.send("a", DUE.minusSeconds(3), DUE);
    assertThat(first(NEAR)).startsWith(QUEUED);
  }

  @Test
  void aMessageWhoseRequestHasAnUnknownOrderIsRejected() {
    DelayedMessage message = site.accept("a", EARLY, DUE);
    var cancel = new RecordPosition(EARLY.plusMillis(10), new RecordOrigin("delay", 1, 0));
    table.table.editor().put(CancelMarker.of(CancelKey.of(message), cancel), MarkerState.CANCELLED);
    assertThat(site.find(NEAR, finder -> finder.findByOrigin(message.source().origin())))
        .anyMatch(line -> line.contains("becomes a dead letter"));
    site.reject("a", DUE, "ORDER_UNKNOWN", message.source().origin().toString());
    assertThat(site.find(PAST, finder -> finder.findByOrigin(message.source().origin())))
        .anyMatch(line -> line.startsWith("REJECTED") && line.contains("ORDER_UNKNOWN"));
    assertThat(first(PAST)).startsWith("REJECTED");
  }

  @Test
  void findsTheRowOfARetryWhosePolicyHasChangedSince() {
    recordPolicy(EARLY.minusSeconds(60), "1h; jitter=0%");
    SourceRecord retry =
        site.add("delay", EARLY, "delay-topic=orders", "delay-id=a", "delay-retry=slow");
    table.park(
        "a",
        new DelayedMessage(retry, new DeliveryTarget("orders", null), new MessageId("a#1", DUE)));
    recordPolicy(EARLY.plusSeconds(60), "2h; jitter=0%");

    assertThat(site.find(EARLY.plusSeconds(120), finder -> finder.findByOrigin(retry.origin())))
        .first()
        .isEqualTo("PARKED in the table, row 1780315200#0, due 2026-06-01T12:00:00Z");
  }

  private void recordPolicy(Instant at, String policy) {
    site.table
        .journal()
        .put(new JournalEntry.Settings(at, Map.of("DELAYLINE_RETRY_SLOW", policy), false));
  }

  private String byPosition(SourceRecord record) {
    return site.find(PAST, finder -> finder.findByOrigin(record.origin())).getFirst();
  }

  @Test
  void aDueMessageWaitsForItsTopicDuringTheGracePeriod() {
    site.settings.put("DELAYLINE_TARGET_GRACE", "5m");
    site.accept("a", EARLY, DUE);
    site.kafka.deleteTopic("orders");
    assertThat(String.join("\n", at(PAST)))
        .startsWith("Waiting: topic orders does not exist\nThe message is rejected")
        .contains("after 2026-06-01T12:05:00Z");
    assertThat(first(DUE.minusSeconds(1))).startsWith(QUEUED);
    assertThat(first(DUE.plusSeconds(3_600))).startsWith(QUEUED);
    table.table.editor().cancel(written(30));
    assertThat(first(PAST)).startsWith("CANCELLED");
  }

  /** The user may have mistyped the topic, and a script relies on the exit code. */
  @Test
  void aMessageThatNoSourceKnowsIsNotFoundAlthoughItsTopicIsMissing() {
    site.kafka.deleteTopic("orders");
    assertThat(at(PAST)).containsExactly(NOT_FOUND, "Topic orders does not exist.");
    site.settings.put("DELAYLINE_ID_INDEX", "off");
    var lines =
        site.find(
            PAST,
            finder -> {
              FindResult result = finder.findById("orders", "a", DUE);
              assertThat(result.found()).isFalse();
              return result;
            });
    assertThat(lines.get(1)).startsWith("If the message was sent");
  }

  @Test
  void reportsAWaitForCancelsOnlyWhileTheSecondIsOpenAndAReplicaReportsIt() {
    site.accept("a", EARLY, DUE);
    assertThat(first(PAST)).startsWith(QUEUED);
    site.reportAWaitForCancels();
    assertThat(first(PAST)).startsWith("WAITING until the replicas have read the cancels");
    assertThat(first(DUE.minusMillis(1))).startsWith(QUEUED);
    table.table.markers().raiseWatermark(Lane.ALL, DUE.getEpochSecond() + 1);
    assertThat(first(PAST)).startsWith(QUEUED);
  }

  @Test
  void presumesADeliveryThatHasAgedOutOnceItsSecondIsClosed() {
    site.accept("a", EARLY, DUE);
    site.deliver("a", DUE);
    site.kafka.configure("orders", "retention.ms", "600000");
    site.kafka.deleteBefore(new SourcePartition("orders", 0), 1);
    Instant later = DUE.plusSeconds(3_600);
    assertThat(first(later)).startsWith(QUEUED);

    table.table.markers().raiseWatermark(Lane.ALL, DUE.getEpochSecond() + 1);
    assertThat(first(later)).startsWith("DELIVERED, presumably");
    assertThat(first(PAST)).startsWith(QUEUED);
  }

  @Test
  void theDeadLetterOfALaterRecordDoesNotRejectACancelledMessage() {
    table.table.editor().cancel(site.accept("a", EARLY, DUE));
    site.reject("a", SOON, "EXPIRED", "delay-0-7");

    assertThat(first(PAST)).startsWith("CANCELLED");
  }

  @Test
  void reportsNoWaitForAMessageThatCannotBeCancelled() {
    site.reportAWaitForCancels();
    assertThat(byPosition(site.send("a", DUE.minusSeconds(5), DUE))).startsWith("WAITING");
    assertThat(byPosition(site.send("a", DUE.minusSeconds(4), DUE))).startsWith(QUEUED);
    assertThat(byPosition(site.add("delay", EARLY, "delay-topic=orders", "delay-until=" + DUE)))
        .startsWith(QUEUED);
  }

  @Test
  void assumesThatAnUnseenMessageWaitsOnlyIfNoIndexWouldHaveIt() {
    site.reportAWaitForCancels();
    assertThat(first(PAST)).startsWith("NOT FOUND");
    site.settings.put("DELAYLINE_ID_INDEX", "off");
    assertThat(first(PAST)).startsWith("WAITING, if it was sent,");
  }

  @Test
  void warnsOnceIfTheReplicasCannotBeAsked() {
    site.accept("a", EARLY, DUE);
    site.responses.remove("/api/status");
    assertThat(String.join("\n", at(PAST)))
        .startsWith(QUEUED)
        .endsWith(
            "waits for unread cancels: GET /api/status on replica replica:8080 failed. 'delayline"
                + " backlog' shows the consumer lag.");
    site.failures.put("partitionCount", new ServiceUnavailableException("Unreachable."));
    assertThat(at(PAST)).noneMatch(line -> line.contains("GET /api/status"));
  }
}
