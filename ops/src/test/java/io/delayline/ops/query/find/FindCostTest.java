package io.delayline.ops.query.find;

import static io.delayline.ops.fact.id.ParkedMessageFixture.DUE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.kafka.internals.KeyPartitioner;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.id.MessageContentReader;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a search reads among the records of other messages. */
class FindCostTest {
  private static final int PARTITIONS = 4;
  private static final int OTHERS = 4_000;
  private static final Instant WRITTEN = DUE.minusSeconds(3_600);
  private static final Instant NOW = DUE.plusSeconds(7_200);
  private static final byte[] VALUE = new byte[500];
  private static final byte[] KEY = "customer-7".getBytes(UTF_8);

  private FindFixture site = new FindFixture();

  /** Adds other producers' records and other ids' dead letters, spread over half an hour. */
  private void addOthers(Instant from, int count) {
    List<Header> letter =
        List.of(Header.of("delay-id", "other"), Header.of("delayed-error", "BAD_TIME"));
    for (int i = 0; i < count; i++) {
      Instant at = from.plusMillis(1_800_000L * i / count);
      append("orders", i % PARTITIONS, at, List.of());
      append("delay.dlt", i % PARTITIONS, at, letter);
    }
  }

  private void append(String topic, int partition, Instant at, List<Header> headers) {
    site.kafka.append(
        new SourcePartition(topic, partition),
        new SourceRecord(new RecordOrigin(topic, 0, 0), at, null, VALUE, headers));
  }

  private void deliver(int partition, Instant at) {
    append("orders", partition, at, List.of(Header.of("delayed-id", "a@" + DUE.toEpochMilli())));
  }

  private void acceptWithKey() {
    SourceRecord record = site.accept("a", WRITTEN, DUE).source();
    site.kafka.put(
        new SourceRecord(record.origin(), record.timestamp(), KEY, null, record.headers()));
  }

  private List<String> find() {
    return site.find(NOW, finder -> finder.findById("orders", "a", null));
  }

  private int recordsRead() {
    return site.kafka.recordsRead("orders") + site.kafka.recordsRead("delay.dlt");
  }

  /** Runs a story between older and newer records, and again with ten times as many. */
  private void assertCostIsFlat(
      Runnable story, Function<MessageFinder, FindResult> search, String state) {
    List<Integer> costs = new ArrayList<>();
    for (int count : List.of(OTHERS, 10 * OTHERS)) {
      site = new FindFixture();
      addOthers(DUE.minusSeconds(1_800), count);
      story.run();
      addOthers(DUE.plusSeconds(1), count);
      assertThat(site.find(NOW, search))
          .anyMatch(line -> line.startsWith(state))
          .anyMatch(line -> line.startsWith("Only part of"));
      costs.add(recordsRead());
    }
    assertThat(costs.getLast()).isLessThanOrEqualTo(2 * costs.getFirst());
  }

  @Test
  void aDeliveredMessageCostsTheSameInALargerInstallation() {
    Runnable story =
        () -> {
          site.accept("a", WRITTEN, DUE);
          deliver(3, DUE.plusMillis(12));
        };

    assertCostIsFlat(story, finder -> finder.findById("orders", "a", null), "DELIVERED at");
    assertCostIsFlat(story, finder -> finder.findById("orders", "a", DUE), "DELIVERED at");
    assertCostIsFlat(
        story, finder -> finder.findByOrigin(new RecordOrigin("delay", 0, 0)), "DELIVERED at");
  }

  @Test
  void aWaitingOrCancelledMessageCostsTheSameInALargerInstallation() {
    assertCostIsFlat(
        () -> site.accept("a", WRITTEN, NOW.plusSeconds(300)),
        finder -> finder.findById("orders", "a", null),
        "IN THE DELAY QUEUE");
    assertCostIsFlat(
        () -> site.table.editor().cancel(site.accept("a", WRITTEN, DUE)),
        finder -> finder.findById("orders", "a", DUE),
        "CANCELLED");
  }

  @Test
  void aRejectedMessageNeedsNeitherTheTargetNorOlderDeadLetters() {
    addOthers(DUE.minusSeconds(1_800), 10 * OTHERS);
    site.reject("a", DUE, "EXPIRED", site.accept("a", WRITTEN, DUE).source().origin().toString());
    site.reject("b", DUE, "BAD_TIME", "delay-0-9");
    IntStream.range(0, 10 * OTHERS).forEach(i -> append("orders", i % PARTITIONS, NOW, List.of()));
    site.options = FindOptions.interactive(false);
    site.kafka.readInTime(2_000);

    assertThat(find().getFirst()).startsWith("REJECTED");
    assertThat(site.find(NOW, finder -> finder.findById("orders", "b", null)))
        .anyMatch(line -> line.startsWith("REJECTED"));
    assertThat(recordsRead()).isLessThan(OTHERS);
  }

  @Test
  void findsAResendAndItsDeliveryBehindOtherRecords() {
    SourceRecord letter =
        site.reject(
            "a",
            DUE,
            "TARGET_REFUSED",
            site.accept("a", WRITTEN, DUE).source().origin().toString());
    addOthers(DUE, OTHERS);
    site.markResent(letter);
    deliver(2, DUE.plusSeconds(1_800));
    addOthers(DUE.plusSeconds(1_800), OTHERS);

    assertThat(String.join("\n", find())).startsWith("DELIVERED at").contains("has been resent");
  }

  @Test
  void searchesThePartitionOfTheKeyFirst() {
    acceptWithKey();
    addOthers(DUE, OTHERS);
    deliver(KeyPartitioner.murmur2(KEY, PARTITIONS), DUE.plusSeconds(1_800));

    assertThat(find().getFirst()).startsWith("DELIVERED at");
    assertThat(site.kafka.recordsRead("orders")).isLessThan(OTHERS / 2);
  }

  @Test
  void findsALateDeliveryInAnotherPartitionThanItsKeyHasNow() {
    acceptWithKey();
    addOthers(DUE, OTHERS);
    deliver((KeyPartitioner.murmur2(KEY, PARTITIONS) + 1) % PARTITIONS, DUE.plusSeconds(1_800));

    assertThat(find().getFirst()).startsWith("DELIVERED at");
  }

  @Test
  void findsADeliveryThatABrokerHasStampedBeforeItsDueTime() {
    site.accept("a", WRITTEN, DUE);
    deliver(1, DUE.minusSeconds(3));
    addOthers(DUE.minusSeconds(2), OTHERS);

    assertThat(find().getFirst()).startsWith("DELIVERED at");
  }

  @Test
  void saysThatDuplicatesMayBeMissingAndFindsThemOnRequest() {
    site.accept("a", WRITTEN, DUE);
    deliver(0, DUE);
    addOthers(DUE, OTHERS);
    deliver(1, DUE.plusSeconds(1_800));
    assertThat(find()).anyMatch(line -> line.startsWith("Only part of topic orders"));

    site.options = new FindOptions(false, false, false, WRITTEN, Deadline.UNLIMITED);
    assertThat(find()).map(line -> line.split(" ", 2)[0]).containsExactly("DELIVERED", "duplicate");
  }

  @Test
  void doesNotCallAMessageQueuedIfTheTimeRanOut() {
    site.accept("a", WRITTEN, DUE);
    addOthers(DUE, OTHERS);
    deliver(3, DUE.plusSeconds(1_800));
    site.options = FindOptions.interactive(false);
    site.kafka.readInTime(100);

    assertThat(find().getFirst()).startsWith("UNKNOWN");
  }

  @Test
  void readsNoRowsOfABurst() {
    DelayedMessage message = site.accept("a", WRITTEN, DUE);
    IntStream.range(0, 100)
        .forEach(i -> site.parked.park("row" + i, site.accept("b" + i, WRITTEN, DUE)));
    site.parked.park("z", message);
    site.table.backlog().add(List.of(new BacklogMinute(DUE.getEpochSecond(), 15_000, 0)));
    Function<MessageFinder, FindResult> search = finder -> finder.findById("orders", "a", null);

    assertThat(site.find(WRITTEN, search).getFirst()).startsWith("PARKED").contains("inferred");
    site.options = FindOptions.interactive(false);
    assertThat(site.find(WRITTEN, search).getFirst()).startsWith("PARKED").contains("inferred");
    assertThat(site.table.itemsRead(TableCall.READ_ROWS)).isZero();

    site.kafka.remove(message.source().origin());
    assertThat(site.find(WRITTEN, search).getFirst())
        .as("only the table has the content")
        .startsWith("PARKED in the table, row");
  }

  @Test
  void recognizesABurstThatTheBacklogDoesNotCountYet() {
    List<DelayedMessage> burst =
        IntStream.range(0, 50).mapToObj(i -> site.accept("b" + i, WRITTEN, DUE)).toList();
    Bundle bundle = new BundlePacker(new BundleCodec(), 61_440).pack(burst).getFirst().bundle();
    IntStream.range(0, 10)
        .forEach(i ->
            site.table
                .editor()
                .putRow(RowPartitionKey.of(burst.getFirst(), 1), "row" + i, bundle.bytes()));
    site.parked.park("z", site.accept("a", WRITTEN, DUE));

    assertThat(site.find(WRITTEN, finder -> finder.findById("orders", "a", null)).getFirst())
        .startsWith("PARKED");
    assertThat(site.table.itemsRead(TableCall.READ_ROWS)).isOne();
  }

  @Test
  void readsNoRowsForAMessageThatIsPromotedAndDue() {
    site.parked.park("a", site.accept("a", WRITTEN, DUE));
    site.table.checkpoints().createFrontier(new Frontier(NOW.getEpochSecond(), 1));
    site.table.checkpoints().createCursor(0, new Cursor(NOW.getEpochSecond(), "a"));
    deliver(0, DUE);

    assertThat(find().getFirst()).startsWith("DELIVERED at");
    assertThat(site.table.calls(TableCall.READ_ROWS)).isZero();
  }

  @Test
  void aMoveReadsTheContentFromTheDelayTopicWhileThatHasIt() {
    DelayedMessage message = site.accept("a", WRITTEN, DUE);
    site.parked.park("a", message);
    Function<MessageFinder, FindResult> read =
        finder -> {
          assertThat(
                  new MessageContentReader(finder.sources().ids())
                      .read(Withdrawals.identify(message)))
              .map(each -> each.source().origin())
              .contains(message.source().origin());
          return finder.findById("orders", "b", null);
        };

    site.find(WRITTEN, read);
    assertThat(site.table.calls(TableCall.READ_ROWS)).isZero();
    site.kafka.remove(message.source().origin());
    site.find(WRITTEN, read);
    assertThat(site.table.calls(TableCall.READ_ROWS)).isOne();
  }
}
