package io.delayline.feature.requests.marker;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link MarkerStore}, run against the in-memory store and the DynamoDB adapter.
 */
public abstract class MarkerStoreContract {
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00.250Z");
  private static final Instant EXPIRES = DUE.plus(Duration.ofDays(22));
  private static final RecordPosition WRITTEN =
      new RecordPosition(
          DUE.minusSeconds(60), new RecordOrigin("delay-orders", 3, 12_345_678_901L));

  /** An empty store, the same one throughout a test. */
  protected abstract MarkerStore store();

  private static CancelKey subject(String id) {
    return new CancelKey("orders", new MessageId(id, DUE));
  }

  private static CancelMarker marker(String id) {
    return CancelMarker.of(subject(id), WRITTEN);
  }

  @Test
  protected void createsAndDecidesMarkerOnlyOnce() {
    CancelMarker marker = marker("a");
    assertThat(store().createIfAbsent(marker, MarkerState.ASKED, EXPIRES))
        .isEqualTo(MarkerState.ASKED);
    assertThat(store().createIfAbsent(marker, MarkerState.ASKED, EXPIRES))
        .isEqualTo(MarkerState.ASKED);
    assertThat(store().decide(marker, MarkerState.CANCELLED)).isEqualTo(MarkerState.CANCELLED);
    assertThat(store().decide(marker, MarkerState.TOO_LATE)).isEqualTo(MarkerState.CANCELLED);
    assertThat(store().createIfAbsent(marker, MarkerState.ASKED, EXPIRES))
        .isEqualTo(MarkerState.CANCELLED);
  }

  @Test
  protected void keepsTheFirstOfTwoDecidedMarkers() {
    CancelMarker marker = marker("a").withScope(new CancelMarker.Scope.UpToMillisecond("held"));
    for (MarkerState state : List.of(MarkerState.TOO_LATE, MarkerState.CANCELLED)) {
      assertThat(store().createIfAbsent(marker, state, EXPIRES)).isEqualTo(MarkerState.TOO_LATE);
    }
  }

  @Test
  protected void writesUndecidedMarkersInABatch() {
    CancelMarker first = FixtureMarkers.tagged(subject("a"), WRITTEN, "1f");
    CancelMarker second = FixtureMarkers.tagged(subject("a"), WRITTEN, "2e");
    assertThat(store().putAll(List.of(first, second), Duration.ofDays(22)))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    store().decide(second, MarkerState.CANCELLED);
    assertThat(FixtureMarkers.read(store(), MarkerRange.ofSubject(first.subject())))
        .isEqualTo(Map.of(first, MarkerState.ASKED, second, MarkerState.CANCELLED));
    assertThat(second.position()).isEqualTo(WRITTEN);
  }

  @Test
  protected void reportsMissingMarkerAsTooLateWithoutCreatingIt() {
    assertThat(store().decide(marker("a"), MarkerState.CANCELLED)).isEqualTo(MarkerState.TOO_LATE);
    assertThat(FixtureMarkers.read(store(), MarkerRange.all(marker("a").shard()))).isEmpty();
  }

  /** Ids may contain any character, including the sort key's separators. */
  @Test
  protected void findsTheMarkersOfOneSubject() {
    MarkerShard key = marker("a").shard();
    CancelMarker again =
        FixtureMarkers.inShard(
            key,
            subject("a"),
            new RecordPosition(WRITTEN.timestamp(), new RecordOrigin("delay", 0, 0)));
    CancelMarker other = FixtureMarkers.inShard(key, subject("a 1780315140250"), WRITTEN);
    for (CancelMarker marker : new CancelMarker[] {marker("a"), again, other}) {
      store().createIfAbsent(marker, MarkerState.ASKED, EXPIRES);
    }
    store().decide(again, MarkerState.TOO_LATE);
    assertThat(FixtureMarkers.read(store(), MarkerRange.ofSubject(subject("a"))))
        .isEqualTo(Map.of(marker("a"), MarkerState.ASKED, again, MarkerState.TOO_LATE));
    assertThat(FixtureMarkers.read(store(), MarkerRange.all(key))).hasSize(3);
    assertThat(
            FixtureMarkers.read(
                store(), MarkerRange.all(new MarkerShard(key.second(), key.shard() + 1))))
        .isEmpty();
  }

  /** A DynamoDB page holds 1 MB, and each of these markers has a sort key of nearly 800 bytes. */
  @Test
  protected void readsMoreMarkersThanFitAPage() {
    MarkerShard key = marker("a").shard();
    String topic = "t".repeat(249);
    var written = new RecordPosition(WRITTEN.timestamp(), new RecordOrigin(topic, 0, 0));
    List<CancelMarker> markers =
        IntStream.range(0, 1_500)
            .mapToObj(i -> new CancelKey(topic, new MessageId("i".repeat(250) + i, DUE)))
            .map(subject -> FixtureMarkers.inShard(key, subject, written))
            .toList();
    for (int i = 0; i < markers.size(); i += 25) {
      assertThat(store().putAll(markers.subList(i, i + 25), Duration.ofDays(22)))
          .containsOnly(SendOutcome.ACKNOWLEDGED);
    }

    assertThat(FixtureMarkers.read(store(), MarkerRange.all(key)).keySet())
        .isEqualTo(Set.copyOf(markers));
  }

  @Test
  protected void roundTripsArbitraryIds() {
    for (String id : new String[] {"two\nlines", "日本", "😀", "a\0b", " ", "é".repeat(128)}) {
      CancelMarker marker = marker(id);
      store().createIfAbsent(marker, MarkerState.ASKED, EXPIRES);
      assertThat(FixtureMarkers.read(store(), MarkerRange.ofSubject(marker.subject())))
          .containsOnlyKeys(marker);
    }
  }

  @Test
  protected void decidesAndDeletesAPackOfTheLog() {
    MarkerPack pack = FixtureMarkers.logPack(List.of(marker("a"), marker("😀")), 1);
    MarkerRange log = MarkerRange.all(pack.place());

    assertThat(store().appendPack(pack)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(FixtureMarkers.readPacks(store(), log))
        .extracting(MarkerPack::state)
        .containsExactly(MarkerState.ASKED);
    assertThat(store().decidePack(pack, MarkerState.CANCELLED)).isEqualTo(MarkerState.CANCELLED);
    assertThat(store().decidePack(pack, MarkerState.TOO_LATE)).isEqualTo(MarkerState.CANCELLED);
    assertThat(packedIn(log)).containsExactlyInAnyOrder(marker("a"), marker("😀"));
    assertThat(packedIn(MarkerRange.dueBefore(pack.place(), DUE.getEpochSecond()))).isEmpty();
    assertThat(packedIn(MarkerRange.dueBefore(pack.place(), DUE.getEpochSecond() + 1))).hasSize(2);

    assertThat(store().deletePacks(List.of(pack))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(store().decidePack(pack, MarkerState.CANCELLED)).isEqualTo(MarkerState.TOO_LATE);
    assertThat(FixtureMarkers.readPacks(store(), log)).isEmpty();
  }

  @Test
  protected void keepsPacksBesideTheSingleMarkersOfASecond() {
    CancelMarker single = marker("a");
    CancelMarker packed = single.withScope(CancelMarker.Scope.UP_TO_MILLISECOND);
    List<MarkerPack> packs = new ArrayList<>(MarkerPack.copies(single.shard(), List.of(packed)));
    packs.addAll(MarkerPack.copies(new MarkerPlace.Window(300, 0), List.of(marker("b"))));
    store().createIfAbsent(single, MarkerState.ASKED, EXPIRES);

    for (int i = 0; i < 2; i++) {
      assertThat(store().putPacks(packs, Duration.ofDays(22)))
          .containsOnly(SendOutcome.ACKNOWLEDGED);
    }

    assertThat(FixtureMarkers.read(store(), MarkerRange.all(single.shard())))
        .containsOnlyKeys(single);
    assertThat(packedIn(MarkerRange.all(single.shard()))).containsExactly(packed);
    assertThat(FixtureMarkers.read(store(), MarkerRange.packsOf(single.shard()))).isEmpty();
    assertThat(packedIn(MarkerRange.packsOf(single.shard()))).containsExactly(packed);
    assertThat(packedIn(MarkerRange.ofSubject(single.subject()))).isEmpty();
    assertThat(packedIn(MarkerRange.all(packs.getLast().place()))).containsExactly(marker("b"));
  }

  @Test
  protected void readsTheRestOfAGroupOrSkipsIt() {
    MarkerShard shard = marker("a").shard();
    List<MarkerPack> packs =
        Stream.of("~pack#0f", "~pack#to=a 01", "~pack#to=a 02", "~pack#to=a-b 01")
            .map(key -> new MarkerPack(shard, key, MarkerState.CANCELLED, new byte[] {1}))
            .toList();
    store().putPacks(packs, Duration.ofDays(22));
    MarkerRange rest = MarkerRange.all(shard).continuedAfter("~pack#to=a 01");
    MarkerGroup group = MarkerGroup.of(shard, "~pack#to=a 01").orElseThrow();

    assertThat(FixtureMarkers.readPacks(store(), rest.restOf(group)))
        .extracting(MarkerPack::sortKey)
        .containsExactly("~pack#to=a 02");
    assertThat(FixtureMarkers.readPacks(store(), rest.skipTo(group.end()).orElseThrow()))
        .extracting(MarkerPack::sortKey)
        .containsExactly("~pack#to=a-b 01");
  }

  private List<CancelMarker> packedIn(MarkerRange range) {
    return FixtureMarkers.readPacks(store(), range).stream()
        .flatMap(pack -> pack.effectiveMarkers().stream())
        .toList();
  }

  @Test
  protected void neverLowersTheSkippedSecond() {
    store().raiseSkipped(100);
    store().raiseSkipped(99);

    assertThat(store().readWatermarks()).isEqualTo(Watermarks.NONE.skipUpTo(100));
  }

  @Test
  protected void neverLowersWatermark() {
    assertThat(store().readWatermarks().ofAll()).isZero();
    store().raiseWatermark(Lane.ALL, 100);
    store().raiseWatermark(Lane.ALL, 99);
    assertThat(store().readWatermarks().ofAll()).isEqualTo(100);
    store().raiseWatermark(Lane.ALL, 101);
    assertThat(store().readWatermarks().ofAll()).isEqualTo(101);
  }

  @Test
  protected void keepsAWatermarkForEachLane() {
    Lane wide = Lane.except(List.of("invoices"));
    Lane narrow = Lane.except(List.of("mail.*", "invoices"));
    store().raiseWatermark(wide, 200);
    store().raiseWatermark(wide, 199);
    store().raiseWatermark(narrow, 300);
    assertThat(store().readWatermarks().ofAll()).isZero();
    store().raiseWatermark(Lane.ALL, 100);
    store().raiseWatermark(wide, 201);

    assertThat(List.of("invoices", "mail.eu", "orders"))
        .map(store().readWatermarks()::of)
        .containsExactly(100L, 201L, 300L);
  }

  @Test
  protected void removesALaneOnlyIfItIsNotBeyondTheGivenSecond() {
    Lane lane = Lane.except(List.of("invoices"));
    store().removeLane(lane, 200);
    store().raiseWatermark(lane, 201);
    store().raiseWatermark(Lane.ALL, 200);

    store().removeLane(lane, 200);
    assertThat(store().readWatermarks().of("orders")).isEqualTo(201);
    store().raiseWatermark(Lane.ALL, 201);
    store().removeLane(lane, 201);
    assertThat(store().readWatermarks()).isEqualTo(Watermarks.NONE.raise(Lane.ALL, 201));
  }

  @Test
  protected void keepsTheLatestLogOfEachTopic() {
    assertThat(store().readTopicLogs()).isEmpty();
    var recreated = new DelayTopicLog("delay", "cluster/b", Instant.ofEpochMilli(1_234));
    var recovered = new DelayTopicLog("delay.eu", DelayTopicLog.UNKNOWN_ID, Instant.EPOCH);
    store().putTopicLog(new DelayTopicLog("delay", "cluster/a", Instant.EPOCH));
    store().putTopicLog(recreated);
    store().putTopicLog(recovered);

    assertThat(store().readTopicLogs()).containsExactly(recreated, recovered);
  }
}
