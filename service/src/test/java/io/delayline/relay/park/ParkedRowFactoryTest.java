package io.delayline.relay.park;

import static io.delayline.relay.park.ParkFixture.dueIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourceRecord;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ParkedRowFactoryTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final ParkFixture fixture = new ParkFixture();

  private static List<DelayedMessage> ofOneSecond(int count, int bytes) {
    return LongStream.range(0, count)
        .mapToObj(i ->
            SampleMessages.message(i, SampleMessages.NOON.plus(HOUR).plusMillis(i % 1000), bytes))
        .toList();
  }

  private static DelayedMessage from(String topic, int partition, long offset) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin(topic, partition, offset),
            SampleMessages.NOON,
            null,
            new byte[] {1},
            List.of());
    return new DelayedMessage(
        source,
        new DeliveryTarget("orders", null),
        new MessageId("id", SampleMessages.NOON.plus(HOUR)));
  }

  private static long second(PackedRow filled) {
    return filled.row().key().second();
  }

  @Test
  void sameRecordsGetSameKeyAndNewStamp() {
    DelayedMessage one = dueIn(1, HOUR);
    ParkedRow first = fixture.row(one);
    ParkedRow again = fixture.row(one);
    assertThat(again.rowKey()).isEqualTo(first.rowKey());
    assertThat(again.stamp()).isNotEqualTo(first.stamp());
    assertThat(first.sortKey()).startsWith("delay-3-1");
  }

  @Test
  void differentRecordsGetDifferentKeys() {
    Set<String> keys =
        List.of(
                List.of(from("delay", 0, 1)),
                List.of(from("delay", 0, 1), from("delay", 0, 2)),
                List.of(from("delay", 0, 1), from("delay", 0, 3)),
                List.of(from("delay", 0, 1), from("delay", 0, 2), from("delay", 0, 3)),
                List.of(from("delay", 0, 1), from("delay", 0, 3), from("delay", 0, 2)))
            .stream()
            .map(messages -> fixture.rows.of(messages).getFirst().row().sortKey())
            .collect(Collectors.toSet());
    assertThat(keys).hasSize(5);
  }

  /** A recreated or truncated delay topic assigns old offsets to new records. */
  @Test
  void recordAtAReusedOffsetDoesNotOverwriteTheEarlierRow() {
    DelayedMessage earlier = from("delay", 0, 0);
    SourceRecord source = earlier.source();
    var rewritten =
        new SourceRecord(
            source.origin(), source.timestamp().plusMillis(1), null, new byte[] {2}, List.of());
    assertThat(
            List.of(
                earlier,
                new DelayedMessage(rewritten, earlier.target(), earlier.id()),
                new DelayedMessage(source, new DeliveryTarget("emails", null), earlier.id()),
                new DelayedMessage(
                    source, earlier.target(), new MessageId("other", earlier.due()))))
        .map(message -> fixture.row(message).sortKey())
        .doesNotHaveDuplicates();
  }

  @Test
  void similarOriginsGetDifferentKeys() {
    assertThat(fixture.row(from("a", 1, 11), from("b", 1, 1)).sortKey())
        .isNotEqualTo(fixture.row(from("a", 1, 1), from("1b", 1, 1)).sortKey());
    assertThat(fixture.row(from("a-1", 2, 3)).sortKey())
        .isNotEqualTo(fixture.row(from("a", 1, 23)).sortKey());
  }

  @Test
  void groupsMessagesByDueSecondAndShard() {
    List<DelayedMessage> messages = new ArrayList<>(ofOneSecond(200, 20));
    for (int i = 200; i < 300; i++) {
      messages.add(dueIn(i, HOUR.plusSeconds(i % 3 + 1)));
    }
    List<PackedRow> filled = fixture.rows.of(messages);
    for (PackedRow each : filled) {
      assertThat(each.messages())
          .allSatisfy(message ->
              assertThat(RowPartitionKey.of(message, ParkFixture.SHARDS))
                  .isEqualTo(each.row().key()));
      assertThat(each.row().count()).isEqualTo(each.messages().size());
    }
    assertThat(filled).hasSize(4 * ParkFixture.SHARDS);
    assertThat(filled.stream().flatMap(each -> each.messages().stream()))
        .containsExactlyInAnyOrderElementsOf(messages);
    assertThat(filled.stream().map(each -> each.row().key().shard()))
        .as("all shards are used")
        .contains(0, 1, 2, 3);
  }

  @Test
  void spreadsMessagesOverAllShards() {
    fixture.shards.update(new Frontier(0, 16));
    Set<Integer> used = new TreeSet<>();
    fixture.rows.of(ofOneSecond(500, 20)).forEach(each -> used.add(each.row().key().shard()));
    assertThat(used).hasSize(16);
  }

  @Test
  void limitsRowsToBundleSize() {
    List<PackedRow> filled = fixture.rows.of(ofOneSecond(60, 9_000));
    assertThat(filled)
        .hasSizeGreaterThan(ParkFixture.SHARDS)
        .allSatisfy(each ->
            assertThat(BundleBase64.size(each.row().bundle().size())).isLessThanOrEqualTo(61_440));
  }

  @Test
  void derivesDueTimeAndTtlFromEarliestRecord() {
    Instant second = SampleMessages.NOON.plus(HOUR);
    List<PackedRow> filled =
        new ParkedRowFactory(
                fixture.packer, 100_000, new ShardCountCache(), Duration.ofDays(7), new Random(3))
            .of(
                List.of(
                    SampleMessages.message(1, second.plusMillis(900), 10),
                    SampleMessages.message(2, second.plusMillis(300), 10)));
    assertThat(filled)
        .singleElement()
        .satisfies(each -> {
          assertThat(each.row().due()).isEqualTo(second.plusMillis(300));
          assertThat(each.row().expiresAt())
              .isEqualTo(second.plusMillis(300).plus(Duration.ofDays(7)));
          assertThat(second(each)).isEqualTo(second.getEpochSecond());
        });
  }

  @Test
  void reusesBundleThatFitsOneRow() {
    DelayedMessage message = dueIn(1, HOUR);
    Bundle bundle = SampleMessages.bundle(message);
    assertThat(fixture.rows.of(bundle, List.of(message)))
        .singleElement()
        .satisfies(each -> assertThat(each.row().bundle()).isSameAs(bundle));
  }

  @Test
  void repacksBundleThatSpansShards() {
    List<DelayedMessage> messages = ofOneSecond(50, 20);
    Bundle bundle = fixture.packer.pack(messages).getFirst().bundle();
    List<PackedRow> filled = fixture.rows.of(bundle, messages);
    assertThat(filled).hasSize(ParkFixture.SHARDS);
    assertThat(filled.stream().flatMap(each -> ParkFixture.offsets(each.row().bundle())))
        .hasSize(50)
        .doesNotHaveDuplicates();
  }

  @Test
  void repacksBundleThatExceedsItemSize() {
    List<DelayedMessage> messages =
        List.of(SampleMessages.message(1, SampleMessages.NOON.plus(HOUR), 60_000), sameShard());
    var large = new BundlePacker(new BundleCodec(), 500_000);
    Bundle bundle = large.pack(messages).getFirst().bundle();
    assertThat(bundle.size()).isGreaterThan(ParkFixture.MAX_BUNDLE_BYTES);
    assertThat(fixture.rows.of(bundle, messages))
        .hasSize(2)
        .allSatisfy(each ->
            assertThat(each.row().bundle().size())
                .isLessThanOrEqualTo(ParkFixture.MAX_BUNDLE_BYTES));
  }

  /** Another message of the same second and shard as that of offset 1. */
  private static DelayedMessage sameShard() {
    RowPartitionKey key = RowPartitionKey.of(dueIn(1, HOUR), ParkFixture.SHARDS);
    return LongStream.range(2, 100)
        .mapToObj(i -> SampleMessages.message(i, SampleMessages.NOON.plus(HOUR), 60_000))
        .filter(message -> RowPartitionKey.of(message, ParkFixture.SHARDS).equals(key))
        .findFirst()
        .orElseThrow();
  }
}
