package io.delayline.feature.tier;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.DelayIdBloomFilter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.Route;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TieredRowPackerTest {
  private static final Duration GRACE = Duration.ofDays(7);

  private final ManualClock clock = new ManualClock(NOON);
  private final Random random = new Random(1);
  private final BundleCodec codec = new BundleCodec();
  private final FakeObjectStore bucket = new FakeObjectStore();
  private final SliceSchedule schedule =
      new SliceSchedule(new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)), clock);
  private final TieredRowPacker packer;
  private long offset;

  TieredRowPackerTest() {
    var shards = new ShardCountCache();
    shards.update(new Frontier(0, 4));
    packer =
        new TieredRowPacker(
            new ParkedRowFactory(new BundlePacker(codec, 61_440), 400_000, shards, GRACE, random),
            new SliceWriter(
                bucket,
                "b".repeat(63),
                codec,
                GRACE,
                new FakeHost(clock),
                new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2))),
            new ReferenceRowFactory(schedule, shards, GRACE, random),
            new TableVersusS3Costs(AwsPrices.US_EAST_1, true),
            64 << 20,
            new TierMetrics(
                new SimpleMeterRegistry(),
                LifecycleEventRecorder.NONE,
                new RateLimitedLogger(clock::nanos, _ -> {}),
                clock::nanos));
  }

  private List<DelayedMessage> messages(int count, int bytes, long fromSeconds, long toSeconds) {
    return Stream.generate(() ->
            SampleMessages.message(
                offset++,
                NOON.plusMillis(random.nextLong(fromSeconds * 1_000, toSeconds * 1_000)),
                bytes))
        .limit(count)
        .toList();
  }

  private static boolean isReference(PackedRow packed) {
    return packed.row().bundle().isReference();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000, 0", "2, 1000, 0", "20, 10, 0", "20, 1000, 1", "1, 20000, 1"})
  void usesS3OnlyWhereItIsCheaper(int count, int bytes, int objects) {
    assertThat(packer.of(messages(count, bytes, 3_600, 3_601)))
        .isNotEmpty()
        .allMatch(row -> isReference(row) == (objects > 0));
    assertThat(bucket.puts()).isEqualTo(objects);
  }

  @Test
  void aReferenceRowIsOneWriteUnit() {
    assertThat(packer.of(messages(3_000, 10, 3_600, 3_601)))
        .singleElement()
        .satisfies(
            packed -> assertThat(AdaptiveRateLimiter.writeUnits(packed.row().bundle())).isOne());
  }

  @Test
  void rowsAreFiledInTimeAndObjectsOutliveTheirRecordsByAtMostDouble() throws Exception {
    List<DelayedMessage> all = new ArrayList<>();
    List<PackedRow> rows = new ArrayList<>();
    for (int flush = 0; flush < 5; flush++) {
      var messages = new ArrayList<>(messages(300, 1_000, 903, 20_000));
      messages.addAll(messages(10, 20_000, 86_400, 400 * 86_400));
      all.addAll(messages);
      rows.addAll(packer.of(messages));
    }

    assertThat(
            rows.stream()
                .flatMap(row -> row.messages().stream())
                .map(DelayedMessage::id)
                .map(MessageId::toString)
                .sorted()
                .toList())
        .isEqualTo(all.stream().map(message -> message.id().toString()).sorted().toList());
    for (PackedRow packed : rows) {
      String key = SliceReferenceCodec.decode(packed.row().bundle()).getFirst().range().key();
      Duration kept = Duration.ofDays(Long.parseLong(key.substring(0, key.indexOf('d'))));
      for (DelayedMessage message : packed.messages()) {
        Duration needed = Duration.between(NOON, message.due()).plus(GRACE).plusDays(15);
        assertThat(kept).isBetween(needed, needed.multipliedBy(2));
        assertThat(packed.row().key().start()).isBeforeOrEqualTo(message.due());
        assertThat(packed.row().expiresAt()).isAfterOrEqualTo(message.due().plus(GRACE));
      }
    }
  }

  @Test
  void onlyTheSmallSlicesOfAWindowShareAShard() {
    assertThat(shardsOfSlicesWith(10)).isOne();
    assertThat(shardsOfSlicesWith(50)).isEqualTo(4);
  }

  private long shardsOfSlicesWith(int records) {
    return Stream.generate(() -> packer.regroup(messages(records, 1_000, 3_600, 3_900)))
        .limit(30)
        .flatMap(List::stream)
        .map(packed -> packed.row().key())
        .distinct()
        .count();
  }

  @Test
  void aSteadyLightLoadFilesTheMixedSlicesOfTwoWindowsTogether() {
    List<Long> seconds = new ArrayList<>();
    for (int window = 0; window < 5; window++) {
      packer.of(messages(500, 10, 7_200, 14_400)); // shows that regrouping pays
      List<PackedRow> rows = packer.of(messages(100, 1_000, 7_200, 14_400));
      assertThat(rows).hasSize(1).allMatch(TieredRowPackerTest::isReference);
      seconds.add(rows.getFirst().row().key().second() - NOON.getEpochSecond());
      clock.advance(Duration.ofMinutes(5));
    }

    assertThat(seconds).containsExactly(1_199L, 1_799L, 1_799L, 2_399L, 2_399L);
  }

  @Test
  void aLightLoadFilesNoRowAfterADueTime() {
    packer.of(messages(1_000, 100, 7_200, 14_400));
    clock.advance(Duration.ofMinutes(5));

    assertThat(packer.of(messages(200, 1_000, 1_210, 14_400)))
        .anyMatch(packed -> packed.row().key().second() == NOON.getEpochSecond() + 1_799)
        .allMatch(
            packed -> !packed.row().key().start().isAfter(packed.messages().getFirst().due()));
  }

  @ParameterizedTest
  @CsvSource({
    "580, 0.9, 4, 1",
    "580, 2, 4, 2",
    "580, 3.8, 4, 4",
    "580, 3.8, 3, 2",
    "580, 100, 64, 4",
    "20, 100, 4, 1"
  })
  void usesOnlyTheStripesThatSaveSlices(int flush, double load, int shards, int stripes) {
    assertThat(new RegroupingEstimate(1 / 22.0, load, true).stripes(flush, shards))
        .isEqualTo(stripes);
  }

  @Test
  void aRepeatedRegroupingOverwritesItsRows() {
    var messages = messages(200, 1_000, 3_600, 7_200);
    var first = packer.regroup(messages).stream().map(packed -> packed.row().rowKey()).toList();
    clock.advance(Duration.ofSeconds(30));

    assertThat(packer.regroup(messages).stream().map(packed -> packed.row().rowKey()))
        .hasSize(12)
        .isEqualTo(first);
  }

  @Test
  void writesInlineAfterAFailureAndTriesS3AgainLater() {
    var messages = messages(100, 1_000, 3_600, 3_601);
    bucket.deny(_ -> true);
    assertThat(packer.of(messages)).isNotEmpty().noneMatch(TieredRowPackerTest::isReference);
    assertThat(packer.of(messages)).isNotEmpty().noneMatch(TieredRowPackerTest::isReference);
    assertThat(bucket.puts()).isOne();

    bucket.deny(_ -> false);
    clock.advance(Duration.ofSeconds(10));
    assertThat(packer.of(messages)).singleElement().matches(TieredRowPackerTest::isReference);
  }

  @Test
  void idFiltersHaveAboutOneFalsePositiveIn400() {
    var filter = DelayIdBloomFilter.of(messages(100, 1, 0, 1));
    assertThat(IntStream.range(100, 40_100).filter(i -> filter.mayContain("delay-3-" + i)).count())
        .isBetween(50L, 150L);
  }
}
