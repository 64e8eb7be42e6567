package io.delayline.ops.fact.output;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.CallRefusedException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputsTest {
  private static final SourcePartition ORDERS = new SourcePartition("orders", 0);

  private final InMemoryCluster cluster =
      new InMemoryCluster(InstantSource.fixed(NOON)).withTopics("orders");
  private final Outputs outputs = new Outputs(cluster, InstantSource.fixed(NOON));

  @Test
  void aDeliveryCountsOnlyForItsOwnRecordAndDueTime() {
    Instant written = NOON.minusSeconds(600);
    deliver(message(written, NOON));

    ArrivedMessages arrived = outputs.deliveries("orders", NOON);

    assertThat(arrived.has(message(written, NOON))).isTrue();
    assertThat(arrived.has(message(written, NOON.plusSeconds(60))))
        .as("the next occurrence of a series")
        .isFalse();
    assertThat(arrived.has(message(written.plusSeconds(1), NOON)))
        .as("the same offset of a recreated topic")
        .isFalse();
    assertThat(arrived.coverage().hasAllSince(Instant.EPOCH)).isTrue();
  }

  @Test
  void coversOnlyWhatTheTopicHasRetained() {
    cluster.configure("orders", "retention.bytes", "10");
    deliver(message(Instant.EPOCH, NOON.minusSeconds(60)));
    deliver(message(Instant.EPOCH, NOON));
    cluster.deleteBefore(ORDERS, 1);

    Coverage coverage = outputs.deliveries("orders", Instant.EPOCH).coverage();

    assertThat(coverage.hasAllSince(NOON)).isTrue();
    assertThat(coverage.hasAllSince(NOON.minusSeconds(1))).isFalse();
  }

  @Test
  void tellsAMissingTopicFromOneThatCannotBeRead() {
    cluster.fail("orders", new CallRefusedException("Read is denied."));

    assertThat(outputs.deliveries("gone", NOON).coverage()).isEqualTo(new Coverage.NoTopic());
    assertThat(outputs.deliveries("orders", NOON).coverage())
        .isEqualTo(new Coverage.Failed("Read is denied."));
  }

  private static DelayedMessage message(Instant written, Instant due) {
    var source = new SourceRecord(new RecordOrigin("delay", 0, 7), written, null, null, List.of());
    return new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId("a", due));
  }

  private void deliver(DelayedMessage message) {
    cluster.append(
        ORDERS,
        new SourceRecord(
            message.source().origin(),
            message.due(),
            null,
            null,
            OutgoingHeaders.delivered(message)));
  }
}
