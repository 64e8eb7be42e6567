package io.delayline.ops.find;

import static io.delayline.ops.find.ParkedMessageFixture.DUE;
import static io.delayline.ops.find.ParkedMessageFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.Config;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.text.FindText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class MessageSearchTest {
  private static final Config.ShortDelaySettings WAITING =
      new Config.ShortDelaySettings("queue", Duration.ofSeconds(2), Duration.ofMinutes(15), 61_440);
  private static final String NOT_FOUND =
      "NOT FOUND: the search found no message for target orders with the id 'a' that is due at"
          + " 2026-06-01T12:00:00Z.";
  private static final Instant EARLY = DUE.minusSeconds(3_600);
  private static final Instant SOON = DUE.minusSeconds(300);
  private static final Instant NEAR = DUE.minusSeconds(2);
  private static final Instant PAST = DUE.plusSeconds(60);
  private static final MessageSearchEvidence DELIVERY =
      new MessageSearchEvidence.InTarget(
          List.of(
              new MessageSearchEvidence.TargetRecord(
                  new RecordOrigin("orders", 0, 5), DUE.plusMillis(12), 12, EARLY)));

  private static final class FakeMessageLookup implements KafkaAndReplicaLookup {
    private Optional<MessageSearchEvidence> delivered = Optional.empty();
    private Optional<MessageSearchEvidence> rejected = Optional.empty();
    private ReplicaQueryResult replicas = new ReplicaQueryResult(Optional.empty(), List.of());
    private boolean isUnavailable;
    private boolean isForbidden;

    @Override
    public void checkConnection() {
      if (isUnavailable) {
        throw new ServiceUnavailableException("Kafka is unavailable.");
      }
    }

    @Override
    public Optional<MessageSearchEvidence> findDeliveries() {
      if (isForbidden) {
        throw new TopicAuthorizationException("Not authorized to access topics: [orders]");
      }
      return delivered;
    }

    @Override
    public Optional<MessageSearchEvidence> findRejection() {
      return rejected;
    }

    @Override
    public ReplicaQueryResult queryReplicas() {
      return replicas;
    }
  }

  private final ParkedMessageFixture table = new ParkedMessageFixture();
  private final FakeMessageLookup lookup = new FakeMessageLookup();

  private List<String> at(Instant now) {
    return at(now, ParkedMessageFixture.ID);
  }

  private List<String> at(Instant now, MessageId id) {
    var search = new MessageSearch(table.parked(), lookup, WAITING, now);
    return FindText.lines(search.run("orders", id, false, false), false, false);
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
    lookup.replicas = new ReplicaQueryResult(Optional.of("10.0.1.7:8080"), List.of());
    assertThat(first(SOON)).as("before the lead time").startsWith("IN THE DELAY QUEUE");
    assertThat(first(NEAR)).isEqualTo("HELD by the replica at 10.0.1.7:8080 until it is due");
    lookup.delivered = Optional.of(DELIVERY);
    assertThat(first(PAST))
        .isEqualTo("DELIVERED at 2026-06-01T12:00:00.012Z, 12 ms after it was due: orders-0-5");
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
    lookup.delivered = Optional.of(DELIVERY);
    table.promote("b");
    assertThat(first(PAST))
        .isEqualTo("DELIVERED at 2026-06-01T12:00:00.012Z, 12 ms after it was due: orders-0-5");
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
    lookup.isForbidden = true;
    lookup.replicas = new ReplicaQueryResult(Optional.empty(), List.of("One replica timed out."));
    assertThat(at(PAST))
        .contains(
            NOT_FOUND,
            "Could not check topic orders: Not authorized to access topics: [orders]",
            "One replica timed out.");
    lookup.rejected =
        Optional.of(new MessageSearchEvidence.DeadLettered("BAD_TIME", "", null, null));
    assertThat(first(PAST)).isEqualTo("REJECTED: BAD_TIME");
  }

  @Test
  void searchesTableWhenKafkaIsUnavailable() {
    lookup.isUnavailable = true;
    String warning = "Topics and replicas were not checked: Kafka is unavailable.";
    assertThat(at(PAST)).contains(NOT_FOUND, warning);
    table.park("a", written(90));
    assertThat(at(EARLY)).hasSize(3).first().asString().startsWith("PARKED");
    table.promote("a");
    assertThat(at(PAST))
        .containsExactly(
            "IN THE DELAY QUEUE, or with a replica: promoted from the table, if it was not"
                + " delivered since",
            warning);
  }
}
