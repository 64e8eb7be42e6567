package io.delayline.feature.requests.log;

import static io.delayline.feature.requests.check.CancellationFixture.message;
import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.CancellationService;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.order.RecordPosition;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import io.delayline.testkit.table.TableErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cancel log, and the orders of its calls on which final results depend. */
class CancelLogTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant DUE = NOON.plusSeconds(3_600);
  private static final RecordPosition REQUEST =
      new RecordPosition(NOON, new RecordOrigin("delay", 0, 8));

  private final ManualClock clock = new ManualClock(NOON);
  private final CancellationFixture fixture = new CancellationFixture(clock);
  private final TestTable table = fixture.table;
  private final List<DelayedMessage> messages = messages(8, DUE);

  private static List<DelayedMessage> messages(int count, Instant due) {
    return IntStream.range(0, count)
        .mapToObj(i -> message("id-" + i, NOON.minusSeconds(60), due))
        .toList();
  }

  private List<SendOutcome> cancel(List<DelayedMessage> cancelled) {
    return cancel(fixture.service, cancelled);
  }

  /** Cancels the messages within one linger time. */
  private List<SendOutcome> cancel(CancellationService replica, List<DelayedMessage> cancelled) {
    List<Runnable> timers = new ArrayList<>();
    fixture.lingerTimer = timers::add;
    List<SendOutcome> outcomes = new ArrayList<>();
    for (DelayedMessage message : cancelled) {
      var request = new CancelRequest(CancelKey.of(message), REQUEST, Optional.empty());
      replica.handler().handle(request, () -> true, outcomes::add, () -> {});
    }
    timers.forEach(Runnable::run);
    return outcomes;
  }

  private void advanceTo(Instant time) {
    clock.advance(Duration.between(clock.instant(), time));
  }

  private void tick() {
    fixture.newReplica().log().onTick();
  }

  /** Runs an action before the next call of this kind takes effect. */
  private void beforeNext(TableCall call, Runnable action) {
    table.during(
        call,
        () -> {
          table.during(call, () -> {});
          action.run();
        });
  }

  /** Returns the verdicts of a new replica just before the due time. */
  private List<Verdict> verdicts() {
    advanceTo(DUE.minusSeconds(2));
    CancellationService replica = fixture.newReplica();
    return messages.stream().map(message -> verdict(replica, message)).toList();
  }

  private List<Class<?>> places() {
    return table.contents().packs().stream()
        .<Class<?>>map(pack -> pack.place().getClass())
        .distinct()
        .toList();
  }

  @Test
  void ticksMoveAPackThroughItsWindowToItsSecond() {
    assertThat(cancel(messages)).hasSize(8).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.topic.events())
        .extracting(LifecycleEvent::kind)
        .hasSize(8)
        .containsOnly(EventType.CANCELLED);
    assertThat(table.contents().packs()).hasSize(1);
    assertThat(table.contents().markers()).isEmpty();

    assertFoundIn(MarkerPlace.Log.class);
    tick();
    assertFoundIn(MarkerPlace.Window.class);
    advanceTo(DUE.minusSeconds(599));
    tick();
    assertFoundIn(MarkerShard.class);
    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  /** The cancels were written an hour before the due time. The cancel window is 10 s. */
  @ParameterizedTest
  @CsvSource({"129, 1", "13, 1", "12, 0"})
  void aLaggingReplicaPacksUntilShortlyBeforeTheCancelWindow(int secondsLeft, int packs) {
    advanceTo(DUE.minusSeconds(secondsLeft));

    assertThat(cancel(messages)).containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(table.contents().packs()).hasSize(packs);
    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 11, 10, -60})
  void aLaggingReplicaKeepsPackingWhileTheSecondWaitsForIntake(int secondsLeft) {
    fixture.limit = new WatermarkLimit(clock, Duration.ofSeconds(10));
    CancellationService replica = fixture.newReplica();
    advanceTo(DUE.minusSeconds(secondsLeft));

    assertThat(cancel(replica, messages)).containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(table.contents().packs()).hasSize(1);
    assertThat(table.contents().markers()).isEmpty();
    fixture.limit.raiseTo(DUE.getEpochSecond() + 1);
    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  private void assertFoundIn(Class<?> place) {
    var status = new CancelStatusQuery(table.markers(), Sleeper::real);
    assertThat(messages).allMatch(status::isCancelled);
    assertThat(status.isCancelled(message("other", NOON.minusSeconds(60), DUE))).isFalse();
    assertThat(status.latestCancel("orders", messages.getFirst().id()).orElseThrow().upTo())
        .isEqualTo(REQUEST);
    assertThat(places()).containsExactly(place);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void closingASecondOnlyReadsWhatTheTicksLeft(int ticks) {
    cancel(messages);
    IntStream.range(0, ticks).forEach(_ -> tick());
    List<MarkerPack> before = table.contents().packs();

    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
    assertThat(table.contents().packs()).isEqualTo(before);
  }

  @Test
  void aTickMovesACrowdedSecondStraightToItsKeys() {
    cancel(messages(1_000, DUE));
    tick();

    assertThat(table.contents().packs())
        .allMatch(pack -> pack.sortKey().startsWith("~pack#to=orders "));
  }

  @Test
  void theSecondTickRemovesAPackThatItsWriterLeftUndecided() {
    table.fail(TableCall.DECIDE_PACK, CallFault.LOST_REQUEST);
    cancel(messages);
    fixture.service.log().onTick();
    assertThat(table.contents().packs())
        .extracting(MarkerPack::state)
        .containsExactly(MarkerState.ASKED);
    fixture.service.log().onTick();

    assertThat(table.contents().packs()).isEmpty();
  }

  /** The replica reads the window for an earlier second, and the log only later for this one. */
  @Test
  void aFrozenTickMovesNoMarkerToAWindowThatWasAlreadyRead() {
    List<DelayedMessage> later = messages(8, DUE.plusSeconds(100));
    cancel(later);
    beforeNext(
        TableCall.PUT_PACKS,
        () -> {
          advanceTo(DUE);
          verdict(fixture.service, messages.getFirst());
        });
    tick();
    advanceTo(DUE.plusSeconds(100));

    assertThat(verdict(fixture.service, later.getFirst())).isEqualTo(CancellationCheck.CANCELLED);
  }

  @Test
  void writesSingleMarkersIfPacksAreTooSmallOrTooLate() {
    cancel(messages.subList(0, 3));
    cancel(messages(8, NOON.plusSeconds(120)));

    assertThat(table.contents().packs()).isEmpty();
    assertThat(table.contents().markers().values()).hasSize(11).containsOnly(MarkerState.CANCELLED);
  }

  @Test
  void aPackThatArrivesAfterTheClosingDoesNotTakeEffect() {
    beforeNext(TableCall.PUT_PACKS, () -> assertThat(verdicts()).containsOnly(Verdict.DELIVER));

    assertTooLate(cancel(messages));
  }

  @Test
  void theClosingDecidesAPackBeforeItsWriterDoes() {
    beforeNext(TableCall.DECIDE_PACK, () -> assertThat(verdicts()).containsOnly(Verdict.DELIVER));

    assertTooLate(cancel(messages));
  }

  private void assertTooLate(List<SendOutcome> firstOutcomes) {
    assertThat(firstOutcomes).hasSize(8).doesNotContain(SendOutcome.ACKNOWLEDGED);
    assertThat(cancel(messages)).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.topic.events())
        .extracting(LifecycleEvent::kind)
        .containsOnly(EventType.TOO_LATE);
    assertThat(verdicts()).containsOnly(Verdict.DELIVER);
  }

  @Test
  void aTickLeavesAnUndecidedPackToItsWriter() {
    beforeNext(TableCall.DECIDE_PACK, this::tick);

    assertThat(cancel(messages)).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  @Test
  void aRepeatedPackHasANewKey() {
    table.fail(TableCall.DECIDE_PACK, CallFault.LOST_RESPONSE);
    assertThat(cancel(messages)).doesNotContain(SendOutcome.ACKNOWLEDGED);
    assertThat(cancel(messages)).containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(table.contents().packs())
        .extracting(MarkerPack::sortKey)
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  /** The tick read the log long ago, and now copies to a window that is already near. */
  @ParameterizedTest
  @EnumSource(names = {"READ_LOG", "READ_WINDOW"})
  void theClosingFindsMarkersThatASlowTickMoves(TableCall overtaken) {
    cancel(messages);
    List<MarkerPack> logged = table.contents().packs();
    List<MarkerPack> copies =
        MarkerPack.copies(
            MarkerPlace.Window.allOf(DUE.getEpochSecond()).getFirst(),
            logged.getFirst().effectiveMarkers());
    beforeNext(
        overtaken,
        () -> {
          table.markers().putPacks(copies, Duration.ZERO);
          table.markers().deletePacks(logged);
        });

    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_LOG", "READ_WINDOW", "PUT_PACKS", "DELETE_PACKS"})
  void aFailedMoveLosesNoMarker(TableCall failing) {
    cancel(messages);
    table.during(
        failing,
        () -> {
          throw TableErrors.serverError();
        });
    tick();
    table.during(failing, () -> {});

    assertThat(places()).contains(MarkerPlace.Log.class);
    assertThat(verdicts()).containsOnly(CancellationCheck.CANCELLED);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_LOG", "READ_WINDOW", "PUT_PACKS", "DELETE_PACKS"})
  void aMoveContinuesAfterAFailedCall(TableCall failing) {
    cancel(messages);
    table.fail(failing, CallFault.LOST_REQUEST);
    tick();

    assertFoundIn(MarkerPlace.Window.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ_LOG", "READ_WINDOW"})
  void aFailedClosingHoldsItsMessageBackAndIsContinued(TableCall failing) {
    cancel(messages);
    table.fail(failing, CallFault.LOST_REQUEST);
    List<Verdict> verdicts = verdicts();

    assertThat(verdicts.getFirst()).isInstanceOf(Verdict.Wait.class);
    assertThat(verdicts.subList(1, 8)).containsOnly(CancellationCheck.CANCELLED);
  }

  /** The other replica has raised the watermark, and crashed before it moved anything. */
  @ParameterizedTest
  @ValueSource(ints = {11, 2})
  void aRepeatedCancelFindsItsPackAfterTheSecondWasClosed(int secondsLeft) {
    cancel(messages);
    advanceTo(DUE.minusSeconds(secondsLeft));
    table.markers().raiseWatermark(Lane.ALL, DUE.getEpochSecond() + 1);

    assertThat(fixture.cancel(messages.getFirst(), REQUEST)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.lastResult()).isEqualTo(EventType.CANCELLED);
  }

  @Test
  void checksTheLogAndTheWindowOnceForEachRaise() {
    advanceTo(DUE.minusSeconds(2));
    for (int millis = 0; millis < 3_000; millis += 10) {
      verdict(fixture.service, message("id", NOON, DUE.plusMillis(millis)));
    }

    assertThat(table.calls(TableCall.RAISE_WATERMARK)).isOne();
    assertThat(table.calls(TableCall.READ_LOG)).isEqualTo(MarkerPlace.SHARDS);
    assertThat(table.calls(TableCall.READ_WINDOW)).isEqualTo(MarkerPlace.SHARDS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void anUnreadablePackHoldsItsMessagesBackAndIsReported(int moves) {
    cancel(messages);
    for (int move = 0; move < moves; move++) {
      tick();
      advanceTo(DUE.minusSeconds(599));
    }
    List<MarkerPack> intact = table.contents().packs();
    for (MarkerPack pack : intact) {
      byte[] corrupt = pack.content().clone();
      corrupt[corrupt.length / 2] ^= 1;
      table
          .markers()
          .putPacks(
              List.of(new MarkerPack(pack.place(), pack.sortKey(), pack.state(), corrupt)),
              Duration.ZERO);
    }

    assertThat(verdicts()).hasOnlyElementsOfType(Verdict.Wait.class);
    verdict(fixture.service, messages.getFirst());
    assertThat(fixture.service.log().problem().orElseThrow())
        .contains("pk 'cancel", "cannot be read", "restore the item");
    assertThatThrownBy(() ->
            new CancelStatusQuery(table.markers(), Sleeper::real).isCancelled(messages.getFirst()))
        .hasMessageContaining("cannot be read");

    table.markers().putPacks(intact, Duration.ZERO);
    assertThat(verdict(fixture.service, messages.getFirst()))
        .isEqualTo(CancellationCheck.CANCELLED);
    clock.advance(Duration.ofMinutes(5));
    assertThat(fixture.service.log().problem()).isEmpty();
  }

  @Test
  void anUnreadablePackDoesNotKeepOthersInTheLog() {
    var newer = new MarkerPack(new MarkerPlace.Log(0), "0", MarkerState.CANCELLED, new byte[] {2});
    table.markers().appendPack(newer);
    cancel(messages);
    fixture.service.log().onTick();

    assertThat(places()).containsExactly(MarkerPlace.Log.class, MarkerPlace.Window.class);
    assertThat(fixture.service.log().problem().orElseThrow()).contains("format version 1");
  }

  @Test
  void aThrottledReadOutlastsAFewFailuresAndKeepsItsPages() {
    table.pageItems(4_000);
    DelayedMessage message = messages.getFirst();
    MarkerShard key = CancelKey.of(message).shard();
    table.editor().cancel(message);
    for (int i = 0; i < 5_000; i++) {
      var marker =
          FixtureMarkers.inShard(key, CancelKey.of(message("other" + i, NOON, DUE)), REQUEST);
      table.editor().put(marker, MarkerState.CANCELLED);
    }
    table.during(
        TableCall.READ_MARKERS,
        () -> {
          if (table.calls(TableCall.READ_MARKERS) > 1 && table.calls(TableCall.READ_MARKERS) <= 8) {
            throw TableErrors.throttled();
          }
        });
    advanceTo(DUE.minusSeconds(2));
    fixture.limits = fixture.limits.withoutSkipping();
    CancellationService replica = fixture.newReplica();

    assertThat(verdict(replica, message)).isInstanceOf(Verdict.Wait.class);
    assertThat(verdict(replica, message)).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(table.calls(TableCall.READ_MARKERS)).isEqualTo(9);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void findsMarkersInAShardThatIsTooLargeToCache(boolean asSingleMarkers) {
    DelayedMessage packed = messages.getFirst();
    MarkerShard key = CancelKey.of(packed).shard();
    var position = new RecordPosition(NOON, new RecordOrigin("delay", 0, 0));
    List<CancelMarker> filler =
        IntStream.range(0, 20_000)
            .mapToObj(i ->
                FixtureMarkers.inShard(key, CancelKey.of(message("x" + i, NOON, DUE)), position))
            .toList();
    if (asSingleMarkers) {
      filler.forEach(marker -> table.editor().put(marker, MarkerState.CANCELLED));
    } else {
      table.markers().putPacks(MarkerPack.copies(key, filler), Duration.ZERO);
    }
    List<DelayedMessage> inShard =
        messages(100, DUE).stream()
            .filter(message -> CancelKey.of(message).shard().equals(key))
            .toList();
    cancel(inShard.subList(0, 4));
    table.editor().cancel(inShard.get(4));
    fixture.limits = new MarkerLimits(500_000, 64, Integer.MAX_VALUE, 8_000);
    CancellationService replica = fixture.newReplica();
    advanceTo(DUE.minusSeconds(2));
    verdict(replica, packed);
    int reads = table.calls(TableCall.READ_MARKERS);

    assertThat(verdict(replica, packed)).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(table.calls(TableCall.READ_MARKERS) - reads).isOne();
    assertThat(verdict(replica, inShard.get(4))).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(verdict(replica, inShard.get(5))).isEqualTo(Verdict.DELIVER);
  }

  /** Virtual threads are not preempted, so a move must pause for the others on its carrier. */
  @Test
  void aLargeMovePausesWhileItRegroups() {
    cancel(messages(10_000, DUE));
    List<Instant> firstWrite = new ArrayList<>();
    beforeNext(TableCall.PUT_PACKS, () -> firstWrite.add(clock.instant()));

    tick();

    assertThat(firstWrite.getFirst()).isBetween(NOON.plusMillis(5), NOON.plusMillis(10));
  }

  @Test
  void theSortKeysOfPacksNameATargetWithManyMarkers() {
    List<DelayedMessage> cancelled = new ArrayList<>(messages(64, DUE));
    cancelled.addAll(messages(32, DUE.plusSeconds(1)));
    cancelled.addAll(messages(32, DUE.plusSeconds(2)));
    cancel(cancelled);
    assertThat(sortKeysWithoutIds())
        .containsExactlyInAnyOrder("001780318800 only=orders ", "001780318801 to=orders ");

    tick();
    assertThat(sortKeysWithoutIds()).containsExactly("to=orders ");
  }

  private List<String> sortKeysWithoutIds() {
    return table.contents().packs().stream()
        .map(pack -> pack.sortKey().replaceFirst("[0-9a-f]{32}$", ""))
        .toList();
  }
}
