package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.cli.text.PendingText;
import io.delayline.ops.fact.stored.BundleReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PendingQueryTest {

  private static final Instant LATER = NOON.plus(Duration.ofDays(3));
  private static final PendingFilter NEXT_HOUR = new PendingFilter(null, null, null, null);
  private static final PendingFilter WEEK =
      new PendingFilter(null, NOON.plus(Duration.ofDays(7)), null, null);
  private static final long HUGE_TABLE = 1L << 40;

  private final PendingFixture site = new PendingFixture();
  private final List<String> listed = new ArrayList<>();

  private PendingPage page(PendingFilter filter, @Nullable String cursor, int limit) {
    return site.query().stream(
        filter, cursor, limit, false, message -> listed.add(message.id()), _ -> {});
  }

  private List<String> list(PendingFilter filter) {
    listed.clear();
    assertThat(page(filter, null, 100_000).notes()).isEmpty();
    return listed;
  }

  private static Instant in(long seconds) {
    return NOON.plusSeconds(seconds);
  }

  private void count(List<DelayedMessage> messages) {
    messages.forEach(each -> site.table.backlog().add(List.of(BacklogMinute.of(each.due(), 100))));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, HUGE_TABLE})
  void listsRowsPromotedRowsShortDelaysUnreadRecordsAndSeriesOnce(long tableBytes) {
    site.tableBytes = tableBytes;
    site.parked("delivered", in(-60));
    site.parked("promoted", in(300));
    site.parked("uncounted", in(2_000));
    site.parked("later", in(4_000));
    site.send(in(-890), "delay-id=short", "delay-for=15m");
    site.park(1, "a", List.of(site.send(in(-600), "delay-id=both", "delay-for=20m")));
    site.define(in(-30), "delay-id=series", "delay-every=1m");
    site.committed = site.send(NOON, "delay-id=unread", "delay-for=50m").source().origin().offset();

    assertThat(list(NEXT_HOUR))
        .containsExactly("short", "series", "promoted", "both", "uncounted", "unread");
    assertThat(site.scans).hasValue(tableBytes == 0 ? 1 : 0);
  }

  @Test
  void listsTheFirstOccurrenceThatIsNotSkipped() {
    site.table.editor().cancel(site.define(NOON, "delay-id=daily", "delay-every=1d"));
    Instant second = NOON.plus(Duration.ofDays(2));
    List<MessageView> found = new ArrayList<>();
    for (Instant from : List.of(NOON, second, second.plusSeconds(1))) {
      site.query().stream(
          new PendingFilter(from, WEEK.to(), null, null), null, 9, false, found::add, _ -> {});
    }
    assertThat(found).extracting(MessageView::due).containsExactly(second, second);
  }

  @Test
  void omitsCancelledAndPurgedMessagesAndOtherKeys() {
    site.table.editor().cancel(site.send(NOON, "delay-id=cancelled", "delay-for=5m"));
    site.send(in(-1), "delay-id=purged", "delay-for=5m");
    site.send(NOON, "delay-id=even", "delay-for=6m");
    site.send(NOON, "delay-id=odd", "delay-for=7m");
    site.table.setPurges(List.of(new PurgeRule("p", "orders", in(-1), in(-1), NOON, LATER)));

    assertThat(list(NEXT_HOUR)).containsExactly("even", "odd");
    assertThat(list(new PendingFilter(null, null, "orders", "key-1"))).containsExactly("odd");
    assertThat(list(new PendingFilter(null, null, "emails", null))).isEmpty();
  }

  @Test
  void findsRecordsThatIntakeHasReadLateOrThatHaveOverflowed() {
    site.send(in(-7_200), "delay-id=overflowed", "delay-for=3d");
    site.send(in(-3_600), "delay-id=lagged", "delay-for=61m");
    assertThat(list(WEEK)).isEmpty();

    site.table.journal().put(new JournalEntry.Lag(in(-100), in(-3_600)));
    assertThat(list(WEEK)).containsExactly("lagged");

    site.table.journal().put(new JournalEntry.Overflow(in(-100)));
    assertThat(list(WEEK)).containsExactly("lagged", "overflowed");
  }

  @Test
  void listsWhatHasNotArrivedSinceTheReplicasHaveStopped() {
    site.output("orders", site.parked("delivered", in(-50)));
    site.output("delay.dlt", site.parked("rejected", in(-40)));
    site.parked("overdue", in(-30));
    assertThat(list(NEXT_HOUR)).isEmpty();

    site.setReplicas();
    site.committed =
        site.send(NOON, "delay-id=ancient", "delay-until=2020-01-01T00:00:00Z")
            .source()
            .origin()
            .offset();
    assertThat(list(NEXT_HOUR)).containsExactly("ancient", "overdue");
  }

  @Test
  void listsOverdueMessagesDuringALagAndWithoutATarget() {
    site.parked("overdue", in(-30));
    var recent = new PendingFilter(in(-3_600), in(60), null, null);
    site.output("orders", site.parked("delivered", in(-400)));
    assertThat(list(recent)).containsExactly("overdue");

    site.kafka.deleteTopic("orders");
    assertThat(list(recent)).containsExactly("overdue");

    site.kafka.withTopics("orders");
    site.committed = site.send(in(-120), "delay-for=3d").source().origin().offset();
    assertThat(list(NEXT_HOUR)).containsExactly("overdue");
  }

  @Test
  void findsWhatAReplicaWithALaterClockHasQueued() {
    site.send(NOON, "delay-id=queued", "delay-for=930s");
    assertThat(list(NEXT_HOUR)).containsExactly("queued");
  }

  @Test
  void findsIrregularRecordsThatTheJournalLacks() {
    site.send(in(-7_200), "delay-id=overflowed", "delay-for=3d");
    site.send(in(-3_600), "delay-id=lagged", "delay-for=61m");
    site.regularSince = in(-100);
    assertThat(list(WEEK)).containsExactly("lagged", "overflowed");
  }

  @Test
  void saysWhenOverdueMessagesCanBeMissing() {
    var all = new PendingFilter(Instant.EPOCH, in(60), null, null);
    site.parked("late", in(-60));
    assertThat(list(all)).containsExactly("late");

    DelayedMessage ancient =
        site.send(in(-5), "delay-id=ancient", "delay-until=2020-01-01T00:00:00Z");
    assertThat(list(all)).containsExactly("ancient", "late");

    site.output("orders", ancient);
    site.kafka.configure("orders", "cleanup.policy", "compact");
    assertThat(page(all, null, 10).notes())
        .singleElement()
        .asString()
        .contains("orders does not show");

    site.setReplicas();
    assertThat(page(all, null, 10).complete()).as("with stopped replicas").isFalse();

    site.setReplicas("replica:8080");
    site.kafka.configure("orders", "cleanup.policy", "delete");
    site.parked("stuck", in(-3_000));
    assertThat(page(all, null, 10).notes()).singleElement().asString().contains("for a long time");
    assertThat(list(new PendingFilter(in(-3_100), in(60), null, null)))
        .containsExactly("stuck", "late");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12_000, 30_000})
  void sortsAPageThatExceedsTheHeapWithOneScan(int limit) {
    site.heapBytes = 1 << 20;
    var random = new Random(limit);
    List<DelayedMessage> all =
        Stream.generate(() -> site.send(NOON, "delay-until=" + in(1 + random.nextInt(900))))
            .limit(25_000)
            .toList();
    PendingPage page = page(WEEK, null, limit);
    assertThat(listed)
        .isEqualTo(
            all.stream()
                .sorted(Comparator.comparing(DelayedMessage::due))
                .limit(limit)
                .map(each -> each.id().delayId())
                .toList());
    assertThat(page.complete()).isEqualTo(limit > all.size());
    assertThat(site.scans.get()).isLessThanOrEqualTo(1);
  }

  @Test
  void saysWhyItCannotBeComplete() {

    var key = new RowPartitionKey(in(901).getEpochSecond(), 0);
    site.table.editor().putRow(key, "a", new byte[0]);
    site.table
        .editor()
        .putRow(new RowPartitionKey(in(902).getEpochSecond(), 0), "a", new byte[] {1, 2});
    site.table.editor().setPurgeVersion(2);
    site.define(in(-60), "delay-id=series", "delay-every=1m");
    site.table.editor().removeDefinitions();
    site.committed =
        site.send(in(-20), "delay-id=a", "delay-replaces=any", "delay-for=1d")
            .source()
            .origin()
            .offset();
    site.kafka.deleteBefore(PendingFixture.DELAY, PendingFixture.FIRST_OFFSET);
    site.kafka.configure("delay", "retention.ms", "60000");
    site.kafka.openTransactionAt(
        PendingFixture.DELAY, site.send(NOON, "delay-for=1m").source().origin().offset());
    site.send(NOON, "delay-for=1m");

    for (long tableBytes : List.of(0L, HUGE_TABLE)) {
      site.tableBytes = tableBytes;
      PendingPage page = page(NEXT_HOUR, null, 10);
      assertThat(page.complete()).isFalse();
      assertThat(String.join("\n", page.notes()))
          .contains(
              "Purges are not applied",
              key + " is unreadable",
              in(902).getEpochSecond() + "#0 is unreadable",
              "have not read 1 cancels",
              "may have deleted records",
              "transaction is open",
              "'series' of orders is missing");
    }
  }

  @Test
  void listsTheTableWithoutKafka() {
    site.parked("kept", in(2_000));
    site.kafka.fail("delay", new ServiceUnavailableException("No broker answered."));
    assertThat(page(NEXT_HOUR, null, 10).notes())
        .singleElement()
        .asString()
        .contains("No broker answered.");
    assertThat(listed).containsExactly("kept");
  }

  @Test
  void printsOnlyTheCountForACompletePage() {
    var filter = new PendingFilter(LATER, LATER.plusSeconds(60), null, null);
    assertThat(PendingText.footer(page(filter, null, 100), 0, false))
        .containsExactly("0 shown, due from 2026-06-04T12:00:00Z to 2026-06-04T12:01:00Z");
    assertThatIllegalArgumentException().isThrownBy(() -> page(WEEK, "next", 100));
  }

  @Test
  void aPageOfABurstReadsOnlyItsFirstRows() {
    IntStream.range(0, 1_000).forEach(number -> site.parked("m" + (1_000 + number), LATER));
    site.table.pageItems(20);
    page(new PendingFilter(LATER, LATER.plusSeconds(1), null, null), null, 10);
    assertThat(listed).hasSize(10).startsWith("m1000");
    assertThat(site.table.itemsRead(TableCall.READ_ROWS)).isLessThan(100);
  }

  @Test
  void turnsToAScanIfTheFilterLeavesQueriesNothingToFind() {
    count(IntStream.range(0, 20).mapToObj(number -> site.parked("m" + number, in(5))).toList());
    site.parked("last", LATER);
    site.tableBytes = 1 << 20;
    page(WEEK, null, 5);
    assertThat(site.scans).hasValue(0);

    listed.clear();
    page(new PendingFilter(null, WEEK.to(), "orders", "key-0"), null, 15);
    assertThat(listed).hasSize(11).endsWith("last");
    assertThat(site.table.calls(TableCall.READ_ROWS)).isLessThan(1_000);
  }

  @Test
  void theConsoleFollowsTheCountsInALargeTableAndSaysSo() {
    site.tableBytes = HUGE_TABLE;
    count(List.of(site.parked("counted", LATER)));
    PendingPage page = site.query().page(WEEK, null, 25);
    assertThat(page.messages()).extracting(MessageView::id).containsExactly("counted");
    assertThat(page.notes()).singleElement().asString().contains("can be missing");
    assertThat(site.table.calls(TableCall.READ_ROWS)).isEqualTo(2);
  }

  @Test
  void saysWhereTheSearchOfAShortPageHasEnded() {
    var filter = new PendingFilter(LATER, LATER.plusSeconds(100), null, null);
    PendingPage page = site.query().page(filter, null, 100, _ -> false);
    assertThat(page.notes().getLast())
        .contains("time limit at the due time " + LATER.plusSeconds(16));
  }

  @Test
  void aScanLooksUpOnlyTheMessagesThatMayHaveAMarker() {
    List<String> expected = new ArrayList<>();
    for (int number = 0; number < 3_000; number++) {
      DelayedMessage message = site.parked("m" + number, LATER.plusSeconds(number));
      if (number % 100 == 0) {
        site.table.editor().cancel(message);
      } else {
        expected.add("m" + number);
      }
    }
    assertThat(list(WEEK)).isEqualTo(expected);
    assertThat(site.table.calls(TableCall.READ_MARKERS)).isLessThan(2_500);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void pagesListEveryPendingMessageOnceWhereverTheyEnd(long seed) {
    Random random = new Random(seed);
    site.tableBytes = seed % 2 == 0 ? HUGE_TABLE : 0;
    site.heapBytes = seed > 4 ? 8_000 : site.heapBytes;
    List<DelayedMessage> expected = new ArrayList<>();
    for (int row = 0; row < 24; row++) {
      List<DelayedMessage> messages = new ArrayList<>();
      for (int i = random.nextInt(10); i >= 0; i--) {
        messages.add(
            site.send(NOON, "delay-id=" + row + "/" + i, "delay-until=" + in(600 + row / 6 * 25L)));
        if (random.nextInt(4) == 0) {
          site.table.editor().cancel(messages.getLast());
        } else {
          expected.add(messages.getLast());
        }
      }
      if (random.nextInt(4) > 0) {
        site.park(row / 3 % 2, "row" + row % 3, messages);
      }
    }
    site.table.pageItems(2);
    var filter = new PendingFilter(in(590), in(900), "orders", null);
    List<MessageView> found = new ArrayList<>();
    String cursor = null;
    do {
      int limit = 1 + random.nextInt(20);
      int before = found.size();
      cursor = site.query().stream(filter, cursor, limit, true, found::add, _ -> {}).next();
      assertThat(found.size() - before).isBetween(cursor == null ? 1 : limit, limit);
    } while (cursor != null);
    assertThat(found)
        .isSortedAccordingTo(Comparator.comparing(MessageView::due))
        .containsExactlyInAnyOrderElementsOf(
            expected.stream().map(each -> MessageView.of(each, true)).toList());
  }

  @ParameterizedTest
  @CsvSource({"4000, 4060, 0", "4190, 4210, 0", "4010, 5000, 0", "4010, 5000, " + HUGE_TABLE})
  void pagesListInlineMixedAndRegroupedMessagesOnce(int fromSecond, int toSecond, long tableBytes) {
    site.settings.put("DELAYLINE_S3_BUCKET", "bucket");
    site.tableBytes = tableBytes;
    List<DelayedMessage> all = site.tier.fill();
    all.addAll(site.tier.fillFiveMinutesLater());
    site.clock.advance(Duration.ofMinutes(5));
    count(all);
    var filter = new PendingFilter(in(fromSecond), in(toSecond), null, null);
    Random random = new Random(fromSecond);
    String cursor = null;
    do {
      PendingPage page =
          site.query().page(filter, cursor, 1 + random.nextInt(40), _ -> random.nextInt(9) > 0);
      page.messages().forEach(message -> listed.add(message.id()));
      cursor = page.next();
    } while (cursor != null);
    assertThat(listed)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            all.stream()
                .map(DelayedMessage::id)
                .filter(id -> !id.due().isBefore(in(fromSecond)) && id.due().isBefore(in(toSecond)))
                .map(MessageId::delayId)
                .toList());
  }

  @Test
  void aScanReadsTheSmallSlicesOfAnObjectTogether() {
    site.settings.put("DELAYLINE_S3_BUCKET", "bucket");
    int messages = site.tier.fill().size();
    assertThat(list(WEEK)).hasSize(messages);
    assertThat(site.tier.bucket.reads()).isEqualTo(site.tier.bucket.objects().size());

    var failures = new AtomicInteger(1);
    site.tier.bucket.deny(_ -> failures.getAndDecrement() > 0);
    assertThat(list(WEEK)).as("after a failed read").hasSize(messages);

    site.tier.bucket.objects().replaceAll((_, bytes) -> Arrays.copyOf(bytes, 10));
    assertThat(page(WEEK, null, 10).notes().getFirst()).contains("is unreadable");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, HUGE_TABLE})
  void readsAPromotedMixedSliceUntilOtherRowsHaveItsMessages(long tableBytes) {
    site.settings.put("DELAYLINE_S3_BUCKET", "bucket");
    site.tableBytes = tableBytes;
    Bundle mixed = site.tier.mixedRow();
    site.table
        .editor()
        .putRow(new RowPartitionKey(in(899).getEpochSecond(), 0), "~slice#a", mixed.bytes());
    SliceReference slice = BundleReader.sliceOf(mixed).orElseThrow();
    var filter = new PendingFilter(in(3_000), in(8_000), null, null);
    assertThat(list(filter)).hasSize(100);

    site.table.journal().put(new JournalEntry.Regrouped(NOON, Set.of(slice.checksum())));
    assertThat(list(filter)).isEmpty();

    site.table.journal().put(new JournalEntry.Overflow(NOON));
    assertThat(list(filter)).hasSize(100);
  }
}
