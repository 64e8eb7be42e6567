package io.delayline.ops.fact.id;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.ops.TierFixture;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.withdrawal.ArrivalFixture;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SliceSearchTest {
  private final TierFixture tier = new TierFixture(new TestTable().rows());
  private final List<DelayedMessage> all = tier.fill();

  private ParkedMessageLookup.ParkedState find(MessageId id, Duration timeLimit) {
    var table = new TestTable();
    table.checkpoints().createFrontier(new Frontier(NOON.getEpochSecond() + 900, 2));
    return new ParkedMessageLookup(
            tier.locator.rows(),
            Optional.of(new SliceSearch(tier.locator, timeLimit)),
            table.checkpoints(),
            table.backlog(),
            new ArrivalFixture().query(),
            Optional.empty())
        .find("orders", IdSelector.toSecond(id));
  }

  @Test
  void findsRegroupedAndMixedMessagesWithFewReads() {
    var regrouped = find(all.getFirst().id(), Deadline.UNLIMITED).active().orElseThrow();
    var mixed = find(all.getLast().id(), Deadline.UNLIMITED).active().orElseThrow();

    assertThat(regrouped.message().source().value()).isEqualTo(all.getFirst().source().value());
    assertThat(regrouped.key().start()).isEqualTo("2026-06-01T13:00:00Z");
    assertThat(mixed.message().source().value()).isEqualTo(all.getLast().source().value());
    assertThat(mixed.key().start()).isEqualTo("2026-06-01T12:19:59Z");
    assertThat(mixed.queuedWith()).isEqualTo("2026-06-01T13:55:00Z");
    assertThat(find(new MessageId("unknown", all.getLast().due()), Deadline.UNLIMITED).active())
        .isEmpty();
    assertThat(tier.bucket.reads()).as("two hits, and at most one false positive").isBetween(2, 3);
  }

  @Test
  void reportsWhyASliceWasNotRead() {
    MessageId id = all.getFirst().id();
    assertThat(find(id, Duration.ZERO).unread().orElseThrow()).contains("time limit");
    tier.bucket.objects().clear();
    assertThat(find(id, Deadline.UNLIMITED).unread().orElseThrow()).contains("object is missing");
    tier.bucket.deny(_ -> true);
    assertThat(find(id, Deadline.UNLIMITED).unread()).contains("AccessDenied");
  }
}
