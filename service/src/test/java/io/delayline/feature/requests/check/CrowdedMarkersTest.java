package io.delayline.feature.requests.check;

import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.CancellationService;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.SendOutcome;
import io.delayline.order.RecordPosition;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import io.delayline.testkit.table.TableErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One target has many pages of markers for one second. Each page has two items. */
class CrowdedMarkersTest {
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant WRITTEN = DUE.minusSeconds(3_600);
  private static final MarkerShard SHARD = new MarkerShard(DUE.getEpochSecond(), 0);
  private static final int PACK_MARKERS = 5;

  enum Stored {
    LOG,
    WINDOW,
    SECOND,
    SINGLY
  }

  private final ManualClock clock = new ManualClock(DUE.minusSeconds(2));
  private final CancellationFixture fixture = new CancellationFixture(clock);
  private final TestTable table = fixture.table;
  private final Random random = new Random(1);
  private final List<DelayedMessage> crowd = messages("crowd", 0, 1_000);
  private final DelayedMessage kept = messages("crowd", 100_000, 1).getFirst();

  private CancellationService newReplica(long cacheBytes) {
    table.pageItems(2);
    fixture.limits = new MarkerLimits(cacheBytes, PACK_MARKERS, 1, 100_000);
    return fixture.newReplica();
  }

  private static DelayedMessage message(String target, int number, Instant due) {
    DelayedMessage any = CancellationFixture.message("id-" + number, WRITTEN, due);
    return new DelayedMessage(any.source(), new DeliveryTarget(target, null), any.id());
  }

  private static List<DelayedMessage> messages(String target, int from, int count) {
    return IntStream.iterate(from, i -> i + 1)
        .mapToObj(i -> message(target, i, DUE))
        .filter(message -> CancelKey.of(message).shard().equals(SHARD))
        .limit(count)
        .toList();
  }

  private void cancel(List<DelayedMessage> messages, Stored where) {
    for (var batch : messages.stream().gather(Gatherers.windowFixed(PACK_MARKERS)).toList()) {
      List<CancelMarker> markers = batch.stream().map(FixtureMarkers::cancelling).toList();
      switch (where) {
        case LOG ->
            MarkerPack.forLog(markers, random, PACK_MARKERS)
                .forEach(pack -> table.markers().appendPack(pack.withState(MarkerState.CANCELLED)));
        case WINDOW -> put(new MarkerPlace.Window(SHARD.second(), 0), markers);
        case SECOND -> put(SHARD, markers);
        case SINGLY -> batch.forEach(table.editor()::cancel);
      }
    }
  }

  private void put(MarkerPlace place, List<CancelMarker> markers) {
    table.markers().putPacks(MarkerPack.copies(place, markers, PACK_MARKERS), Duration.ZERO);
  }

  private int reads() {
    return table.calls(TableCall.READ_LOG)
        + table.calls(TableCall.READ_WINDOW)
        + table.calls(TableCall.READ_MARKERS);
  }

  private static void assertCancelled(CancellationService replica, List<DelayedMessage> messages) {
    assertThat(messages)
        .map(each -> verdict(replica, each))
        .containsOnly(CancellationCheck.CANCELLED);
  }

  /** The names of the other targets sort directly before and after that of the crowd. */
  @ParameterizedTest
  @EnumSource
  void otherTargetsSkipTheCrowdAndFindTheirOwnMarkers(Stored where) {
    List<DelayedMessage> others = new ArrayList<>(messages("crow", 0, 5));
    others.addAll(messages("crowd-", 0, 6));
    cancel(crowd, where);
    cancel(others, where);

    assertCancelled(newReplica(1 << 20), others);
    assertThat(reads()).isLessThan(20);
  }

  @Test
  void otherSecondsOfTheSameTargetSkipTheCrowdInTheLog() {
    cancel(crowd, Stored.LOG);

    assertThat(verdict(newReplica(1 << 20), message("crowd", 0, DUE.plusSeconds(1))))
        .isEqualTo(Verdict.DELIVER);
    assertThat(reads()).isLessThan(20);
  }

  @ParameterizedTest
  @EnumSource
  void aReplicaReadsEachItemOnce(Stored where) {
    cancel(crowd, where);
    CancellationService replica = newReplica(1 << 20);

    assertCancelled(replica, crowd);
    assertThat(verdict(replica, kept)).isEqualTo(Verdict.DELIVER);
    assertThat(reads())
        .isLessThan((table.contents().markers().size() + table.contents().packs().size()) / 2 + 25);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "WINDOW"})
  void findsSkippedMarkersThatMovedAfterAnotherTargetReadTheSecond(Stored where) {
    cancel(crowd, where);
    CancellationService replica = newReplica(1 << 20);
    verdict(replica, messages("other", 0, 1).getFirst());
    replica.log().onTick();

    assertThat(table.contents().packs()).extracting(MarkerPack::place).containsOnly(SHARD);
    assertCancelled(replica, crowd);
  }

  @ParameterizedTest
  @EnumSource
  void findsMarkersThatDoNotFitInMemoryBeforeAndAfterTheirMove(Stored where) {
    cancel(crowd, where);
    CancellationService replica = newReplica(5_000);
    var query = new CancelStatusQuery(table.markers(), Sleeper::real, 5_000);
    for (List<DelayedMessage> some : List.of(crowd.subList(0, 5), crowd.subList(5, 10))) {
      assertCancelled(replica, some);
      assertThat(some).allMatch(query::isCancelled);
      int before = reads();
      assertThat(verdict(replica, kept)).isEqualTo(Verdict.DELIVER);
      assertThat(reads()).isGreaterThan(before);
      replica.log().onTick();
    }
  }

  @Test
  void theReadOfTheCrowdBlocksNeitherOtherTargetsNorALateCancel() {
    cancel(crowd, Stored.SECOND);
    CancellationService replica = newReplica(1 << 20);
    DelayedMessage other = messages("other", 0, 1).getFirst();
    List<Object> results = new ArrayList<>();
    table.during(
        TableCall.READ_MARKERS,
        () -> {
          if (table.calls(TableCall.READ_MARKERS) == 50) {
            results.add(verdict(replica, other));
            var late =
                new CancelRequest(
                    CancelKey.of(kept), RecordPosition.of(kept.source()), Optional.empty());
            replica.handler().handle(late, () -> true, results::add, () -> {});
          }
        });

    assertCancelled(replica, crowd);
    assertThat(results.getFirst()).isEqualTo(Verdict.DELIVER);
    assertThat(results.getLast()).isInstanceOf(SendOutcome.Retriable.class);
  }

  @Test
  void ticksLeaveTheCrowdInTheLogWhileReplicasMayBeReadingIt() {
    cancel(crowd, Stored.LOG);
    CancellationService replica = newReplica(1 << 20);
    clock.advance(Duration.ofSeconds(30));
    replica.log().onTick();
    assertThat(table.contents().packs()).extracting(MarkerPack::place).doesNotContain(SHARD);
    assertThat(table.calls(TableCall.READ_LOG)).isLessThan(20);

    clock.advance(Duration.ofMinutes(10));
    replica.log().onTick();
    assertThat(table.contents().packs()).extracting(MarkerPack::place).containsOnly(SHARD);
  }

  @Test
  void theReadOfTheCrowdPausesWhenItIsThrottled() {
    cancel(crowd, Stored.SECOND);
    table.during(
        TableCall.READ_MARKERS,
        () -> {
          if (table.calls(TableCall.READ_MARKERS) / 5 == 10) {
            throw TableErrors.throttled();
          }
        });

    assertCancelled(newReplica(1 << 20), crowd);
    assertThat(clock.instant()).isAfter(DUE);
  }

  /** That is two thirds more than a window has at 100 million messages a day. */
  @Test
  void aQueryReadsALargeWindowOnce() {
    for (int pack = 0; pack < 260; pack++) {
      put(
          new MarkerPlace.Window(SHARD.second(), 0),
          IntStream.range(pack * 2_000, (pack + 1) * 2_000)
              .mapToObj(i ->
                  FixtureMarkers.cancelling(
                      message("payment-timeouts-of-the-shop-in-europe", i, DUE)))
              .toList());
    }
    var query = new CancelStatusQuery(table.markers(), Sleeper::real);

    assertThat(messages("payment-timeouts-of-the-shop-in-europe", 0, 10))
        .allMatch(query::isCancelled);
    assertThat(table.calls(TableCall.READ_WINDOW)).isEqualTo(MarkerPlace.SHARDS);
  }
}
