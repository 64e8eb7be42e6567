package io.delayline.ops.backlog;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.backlog.ScalingForecast;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.ops.TierFixture;
import io.delayline.ops.client.ArrivalFixture;
import io.delayline.ops.client.PromotionProgress;
import io.delayline.ops.client.SliceLocator;
import io.delayline.ops.text.PendingText;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.ReplicaLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PendingScanTest {
  private static final Instant LATER = NOON.plus(Duration.ofDays(3));
  private static final PendingFilter WEEK =
      new PendingFilter(
          NOON.plusSeconds(3_600), NOON.plus(Duration.ofDays(7)), "orders", false, false);

  private final ManualClock clock = new ManualClock(NOON);

  private final ArrivalFixture stores = new ArrivalFixture();
  private final TestTable table = stores.table;
  private final BacklogCounter counter =
      new BacklogCounter(
          table.backlog(),
          new ScalingForecast(Optional.empty(), 10_000, clock, new ReplicaLifecycle()),
          clock,
          clock::nanos);
  private final List<String> listed = new ArrayList<>();
  private final TierFixture tier = new TierFixture(table.rows());
  private Optional<SliceLocator> slices = Optional.empty();

  private static DelayedMessage message(String topic, String id, Instant due) {
    var source = new SourceRecord(new RecordOrigin("delay", 0, 1), NOON, null, null, List.of());
    return new DelayedMessage(source, new DeliveryTarget(topic, null), new MessageId(id, due));
  }

  private void park(int shard, String sortKey, List<DelayedMessage> messages) {
    Instant due = messages.getFirst().due();
    Bundle bundle = new BundlePacker(new BundleCodec(), 61_440).pack(messages).getFirst().bundle();
    table
        .editor()
        .putRow(new RowPartitionKey(due.getEpochSecond(), shard), sortKey, bundle.bytes());
    messages.forEach(counter::accepted);
  }

  private PendingPage page(
      PendingFilter filter, @Nullable String cursor, int limit, boolean proceed) {
    long frontier = NOON.plusSeconds(900).getEpochSecond();
    var snapshot =
        new CheckpointSnapshot(
            new Frontier(frontier, 2),
            Map.of(0, Cursor.at(frontier), 1, Cursor.at(frontier)),
            List.of());
    var rows =
        new PendingScan.TableSources(
            tier.locator.rows(),
            slices,
            table.backlog(),
            stores.query()::willArrive,
            stores.query().purges().note().stream().toList(),
            Optional.of(new PromotionProgress(snapshot, frontier, Duration.ofMinutes(1))));
    return new PendingScan(
            rows, filter, Optional.ofNullable(cursor).map(PendingCursor::parse), limit, NOON)
        .run(message -> listed.add(message.id()), _ -> proceed);
  }

  @Test
  void omitsPurgedMessages() {
    Instant due = NOON.plusSeconds(1_000);
    park(0, "a", List.of(message("orders", "purged", due), message("emails", "kept", due)));
    stores.table.setPurges(
        List.of(new PurgeRule("p", "orders", NOON, NOON, NOON, due.plus(Duration.ofDays(1)))));
    page(new PendingFilter(due, due.plusSeconds(1), null, false, false), null, 10, true);
    assertThat(listed).containsExactly("kept");
  }

  @Test
  void listsWithANoteIfThePurgeRulesAreUnreadable() {
    Instant due = NOON.plusSeconds(1_000);
    park(0, "a", List.of(message("orders", "kept", due)));
    stores.table.editor().setPurgeVersion(2);
    var filter = new PendingFilter(due, due.plusSeconds(1), null, false, false);
    assertThat(page(filter, null, 10, true).notes())
        .containsExactly(
            "Purges are not applied to this result. The purge rules in the table 'delayline' have"
                + " format version 2, but this Delayline reads version 1. Upgrade it.");
    assertThat(listed).containsExactly("kept");
  }

  @Test
  void findsAMessageJustSentWithOneQueryPerShard() {
    park(1, "a", List.of(message("orders", "reminder-7", LATER.plusSeconds(31))));
    counter.flushAndRefresh();
    assertThat(page(WEEK, null, 100, true).next()).isNull();
    assertThat(listed).containsExactly("reminder-7");
    assertThat(table.calls(TableCall.READ_ROWS)).isEqualTo(2);
  }

  @Test
  void isCompleteOnlyIfItReadEverySecond() {
    park(0, "a", List.of(message("orders", "uncounted", LATER)));
    assertThat(page(WEEK, null, 100, true).complete()).isFalse();
    assertThat(listed).isEmpty();
    var thorough = new PendingFilter(LATER, LATER.plusSeconds(200), null, true, false);
    assertThat(page(thorough, null, 100, true).complete()).isTrue();
    assertThat(listed).containsExactly("uncounted");
  }

  @Test
  void addsAtMostFortyWordsToAnyPageOfAHealthyInstallation() {
    slices = Optional.of(tier.locator);
    tier.fill().forEach(counter::accepted);
    tier.fillFiveMinutesLater().forEach(counter::accepted);
    counter.flushAndRefresh();
    var filter = new PendingFilter(null, LATER, null, false, false);

    for (int limit : List.of(1, 100_000)) {
      listed.clear();
      PendingPage page = page(filter, null, limit, true);
      String footer = String.join(" ", PendingText.footer(page, listed.size(), limit, true));
      assertThat(footer).contains("in SQS", limit == 1 ? "--after" : "--to shows later ones");
      assertThat(footer.split(" ")).hasSizeLessThanOrEqualTo(40);
    }
  }

  @Test
  void printsOnlyTheCountForACompletePage() {
    var filter = new PendingFilter(LATER, LATER.plusSeconds(60), null, false, false);
    assertThat(PendingText.footer(page(filter, null, 100, true), 0, 100, false))
        .containsExactly("0 shown, due from 2026-06-04T12:00:00Z to 2026-06-04T12:01:00Z");
  }

  @Test
  void saysWhereTheSearchOfAShortPageHasEnded() {
    var filter = new PendingFilter(LATER, LATER.plusSeconds(3_600), null, true, false);
    PendingPage page = page(filter, null, 100, false);
    assertThat(PendingText.footer(page, 0, 100, false))
        .contains("The search reached its time limit at the due time " + page.searchedTo() + ".");
  }

  @Test
  void reportsUnreadableRowsAndTheDelayQueue() {
    var key = new RowPartitionKey(NOON.getEpochSecond() + 901, 0);
    table.editor().putRow(key, "a", new byte[0]);
    assertThat(
            page(new PendingFilter(NOON, NOON.plusSeconds(910), null, false, false), null, 9, true)
                .notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("in SQS (due before 2026-06-01T12:15:00Z)"),
            note -> assertThat(note).contains(key + " is unreadable"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void pagesListEveryPendingMessageOnceWhereverTheyEnd(long seed) {
    Random random = new Random(seed);
    List<String> expected = new ArrayList<>();
    for (int row = 0; row < 24; row++) {
      List<DelayedMessage> messages = new ArrayList<>();
      for (int i = random.nextInt(40); i >= 0; i--) {
        String topic = random.nextBoolean() ? "orders" : "audit";
        messages.add(message(topic, row + "/" + i, LATER.plusSeconds(row / 6 * 25L)));
        if (random.nextInt(4) == 0) {
          table.editor().cancel(messages.getLast());
        } else if (topic.equals("orders")) {
          expected.add(row + "/" + i);
        }
      }
      park(row / 3 % 2, "row" + row % 3, messages);
    }
    table.pageItems(2);
    var filter = new PendingFilter(LATER, LATER.plusSeconds(100), "orders", false, false);
    String cursor = null;
    do {
      int before = listed.size();
      int limit = 1 + random.nextInt(20);
      cursor = page(filter, cursor, limit, random.nextBoolean()).next();
      assertThat(listed).doesNotHaveDuplicates().hasSizeLessThanOrEqualTo(before + limit);
    } while (cursor != null);
    assertThat(listed).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"4000, 4060", "4190, 4210", "4010, 5000"})
  void pagesListInlineMixedAndRegroupedMessagesOnce(int fromSecond, int toSecond) {
    slices = Optional.of(tier.locator);
    List<DelayedMessage> all = tier.fill();
    all.addAll(tier.fillFiveMinutesLater());
    all.forEach(counter::accepted);
    counter.flushAndRefresh();
    Instant from = NOON.plusSeconds(fromSecond);
    Instant to = NOON.plusSeconds(toSecond);
    var filter = new PendingFilter(from, to, null, false, false);
    Random random = new Random(fromSecond);

    String cursor = null;
    do {
      cursor = page(filter, cursor, 1 + random.nextInt(40), random.nextBoolean()).next();
    } while (cursor != null);

    assertThat(listed)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            all.stream()
                .map(DelayedMessage::id)
                .filter(id -> !id.due().isBefore(from) && id.due().isBefore(to))
                .map(MessageId::delayId)
                .toList());
  }

  @Test
  void continuesAfterARowTokenAndRejectsOtherText() {
    park(1, "a", List.of(message("orders", "first", LATER)));
    park(1, "b", List.of(message("orders", "second", LATER)));
    counter.flushAndRefresh();
    page(WEEK, LATER.getEpochSecond() + "#1/a", 100, true);
    assertThat(listed).containsExactly("second");
    assertThatIllegalArgumentException().isThrownBy(() -> page(WEEK, "next", 100, true));
  }
}
