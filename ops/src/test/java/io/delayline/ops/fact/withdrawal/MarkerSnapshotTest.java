package io.delayline.ops.fact.withdrawal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MovingMarker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkerSnapshotTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant DUE = NOON.plusSeconds(300);

  private final ArrivalFixture stores = new ArrivalFixture();
  private final TestTable table = stores.table;
  private final MarkerSnapshot snapshot = snapshot(Long.MAX_VALUE);

  private MarkerSnapshot snapshot(long maxBytes) {
    return new MarkerSnapshot(
        table.markers()::read, table.markers()::readTopicLogs, maxBytes, Sleeper::real);
  }

  private static DelayedMessage message(int id, int second) {
    return CancellationFixture.message("m" + id, NOON, DUE.plusSeconds(second));
  }

  private static CancelMarker marker(DelayedMessage message) {
    return CancelMarker.of(CancelKey.of(message), RecordPosition.of(message.source()));
  }

  private static MarkerPlace window(CancelMarker marker) {
    return MarkerPlace.Window.allOf(marker.shard().second()).getFirst();
  }

  private void put(List<MarkerPack> packs) {
    table.markers().putPacks(packs, Duration.ZERO);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsEachPlaceOnceForConcurrentLookupsInAnyOrder(boolean packed) {
    var random = new Random(1);
    List<DelayedMessage> messages =
        IntStream.range(0, 100_000).mapToObj(i -> message(i, random.nextInt(900))).toList();
    List<DelayedMessage> cancelled = messages.subList(0, 30_000);
    if (packed) {
      cancelled.stream()
          .map(MarkerSnapshotTest::marker)
          .collect(Collectors.groupingBy(MarkerSnapshotTest::window))
          .forEach((window, markers) -> put(MarkerPack.copies(window, markers)));
    } else {
      cancelled.forEach(table.editor()::cancel);
    }

    assertThat(messages.parallelStream().filter(snapshot::cancels).toList()).isEqualTo(cancelled);
    assertThat(table.calls(TableCall.READ_MARKERS)).isEqualTo(900 * MarkerPlace.SHARDS);
    assertThat(table.calls(TableCall.READ_WINDOW)).isEqualTo(3 * MarkerPlace.SHARDS);
    assertThat(table.calls(TableCall.READ_LOG)).isEqualTo(MarkerPlace.SHARDS);
  }

  @ParameterizedTest
  @EnumSource(MarkerState.class)
  void honoursOnlyCancelledMarkersAndDecidesNone(MarkerState state) {
    table.editor().put(marker(message(1, 0)), state);
    MarkerPack pack = FixtureMarkers.logPack(List.of(marker(message(2, 0))), 1);
    put(List.of(pack.withState(state)));

    assertThat(snapshot.cancels(message(1, 0))).isEqualTo(state == MarkerState.CANCELLED);
    assertThat(snapshot.cancels(message(2, 0))).isEqualTo(state == MarkerState.CANCELLED);
    assertThat(table.calls(TableCall.DECIDE_MARKER) + table.calls(TableCall.DECIDE_PACK)).isZero();
  }

  @Test
  void sparesAMessageWithALaterOffsetThanItsCancel() {
    var cancel = new RecordPosition(NOON.plusSeconds(1), new RecordOrigin("delay", 0, 1));
    CancelMarker marker = CancelMarker.of(CancelKey.of(message(1, 0)), cancel);
    put(MarkerPack.copies(marker.shard(), List.of(marker)));
    assertThat(snapshot.cancels(message(1, 0))).isTrue();

    table.markers().putTopicLog(new DelayTopicLog("delay", "log", Instant.EPOCH));

    assertThat(snapshot(Long.MAX_VALUE).cancels(message(1, 0))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(MovingMarker.class)
  void findsAMarkerThatIsMovedMeanwhile(MovingMarker marker) {
    marker.cancel(table, message(1, 0));

    assertThat(snapshot.cancels(message(1, 0))).isTrue();
  }

  @Test
  void givesUpOnASecondThatDoesNotFitAndUsesItsMemoryForOthers() {
    List<DelayedMessage> burst = IntStream.range(0, 4_000).mapToObj(i -> message(i, 0)).toList();
    burst.forEach(table.editor()::cancel);
    table.editor().cancel(message(1, 1));
    MarkerSnapshot small = snapshot(10_000);

    assertThat(burst).noneMatch(small::cancels);
    assertThat(table.calls(TableCall.READ_MARKERS)).isEqualTo(MarkerPlace.SHARDS);
    assertThat(small.cancels(message(1, 1))).isTrue();
  }

  @Test
  void aStatusQueryLooksUpWhatDoesNotFitItsSnapshot() {
    table.editor().cancel(message(1, 0));
    var query = stores.sharedQuery(0);

    assertThat(query.willArrive(message(1, 0))).isFalse();
    assertThat(query.willArrive(message(2, 0))).isTrue();
  }

  @Test
  void stopsReadingWhenItsMemoryIsFull() {
    MarkerSnapshot small = snapshot(10_000);

    assertThat(IntStream.range(0, 1_000).mapToObj(i -> message(1, i))).noneMatch(small::cancels);
    assertThat(table.calls(TableCall.READ_MARKERS)).isLessThan(100);
  }

  @Test
  void knowsNoCancelInAWindowWithAnUnreadablePack() {
    table.editor().cancel(message(1, 0));
    table.editor().cancel(message(1, 300));
    MarkerPlace window = window(marker(message(1, 0)));
    put(List.of(new MarkerPack(window, "corrupt", MarkerState.CANCELLED, new byte[] {9, 9})));

    assertThat(snapshot.cancels(message(1, 0))).isFalse();
    assertThat(snapshot.cancels(message(1, 300))).isTrue();
  }

  @Test
  void readsAllPagesAgainAfterAFailure() {
    table.pageItems(4_000);
    List<DelayedMessage> burst = IntStream.range(0, 17_000).mapToObj(i -> message(i, 0)).toList();
    burst.forEach(table.editor()::cancel);
    var fails = new AtomicBoolean(true);
    var failing =
        new MarkerSnapshot(
            range -> {
              if (range.after().isPresent() && fails.getAndSet(false)) {
                throw new ServiceUnavailableException("injected");
              }
              return table.markers().read(range);
            },
            table.markers()::readTopicLogs,
            Long.MAX_VALUE,
            Sleeper::real);

    assertThatThrownBy(() -> failing.cancels(burst.getFirst())).hasMessage("injected");
    assertThat(burst).allMatch(failing::cancels);
  }

  @Test
  void decodesTheManyMarkersOfAKeyOnceForAllItsMessages() {
    List<IndexedMessage> copies =
        IntStream.range(0, 100)
            .mapToObj(i ->
                new IndexedMessage(
                    CancelKey.of(message(1, 0)),
                    new RecordPosition(NOON.plusSeconds(i), new RecordOrigin("delay", 0, i))))
            .toList();
    copies.stream()
        .limit(50)
        .forEach(each ->
            table
                .editor()
                .put(
                    CancelMarker.forSingleMessage(each.subject(), each.position()),
                    MarkerState.CANCELLED));

    assertThat(copies.stream().filter(each -> snapshot.verdict(each).preventsDelivery()))
        .isEqualTo(copies.subList(0, 50));

    Withdrawals query = stores.query();
    assertThat(query.hasCancel(copies.getFirst())).isTrue();
    int reads = table.calls(TableCall.READ_MARKERS);
    assertThat(copies.stream().filter(query::hasCancel)).isEqualTo(copies.subList(0, 50));
    assertThat(table.calls(TableCall.READ_MARKERS)).isEqualTo(reads);
  }
}
