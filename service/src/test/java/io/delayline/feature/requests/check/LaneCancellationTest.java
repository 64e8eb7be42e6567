package io.delayline.feature.requests.check;

import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.app.CancellationService;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Intake is a minute behind for the target invoices, and keeps up for the target orders. */
class LaneCancellationTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Lane LANE = Lane.except(List.of("invoices"));
  private static final RecordPosition CANCEL =
      new RecordPosition(NOON.minusSeconds(60), new RecordOrigin("delay", 0, 8));

  private final ManualClock clock = new ManualClock(NOON);
  private final CancellationFixture fixture = new CancellationFixture(clock);
  private final CancellationService reader = replica(true);
  private final WatermarkLimit readerLimit = fixture.limit;
  private final DelayedMessage order = message("orders", NOON);
  private final DelayedMessage invoice = message("invoices", NOON);

  @Test
  void aLaneClosesASecondOnlyForItsTargets() {
    assertThat(verdict(reader, order)).isEqualTo(Verdict.DELIVER);
    assertThat(verdict(reader, invoice)).isInstanceOf(Verdict.Wait.class);

    CancellationService writer = replica(false);
    assertThat(cancel(writer, order)).isFalse();
    assertThat(cancel(writer, invoice)).isTrue();
  }

  @Test
  void theMarkersThatALaneHasCachedDoNotServeOtherTargets() {
    IntStream.range(0, 20).forEach(i -> verdict(reader, message("orders", NOON.plusMillis(i))));
    assertThat(cancel(replica(false), invoice)).isTrue();

    readerLimit.raiseTo(NOON.plusSeconds(1).getEpochSecond());

    assertThat(verdict(reader, invoice)).isEqualTo(CancellationCheck.CANCELLED);
  }

  @Test
  void aLaneLeavesTheUndecidedMarkersOfOtherTargetsToTheirWriters() {
    fixture
        .table
        .markers()
        .createIfAbsent(markerOf(invoice), MarkerState.ASKED, NOON.plusSeconds(600));
    fixture
        .table
        .markers()
        .createIfAbsent(markerOf(order), MarkerState.ASKED, NOON.plusSeconds(600));
    MarkerPack ofInvoice = appendPack(invoice);
    MarkerPack mixed = appendPack(invoice, order);

    IntStream.range(0, 20).forEach(i -> verdict(reader, message("orders", NOON.plusMillis(i))));

    MarkerState wanted = MarkerState.CANCELLED;
    assertThat(fixture.table.markers().decide(markerOf(invoice), wanted)).isEqualTo(wanted);
    assertThat(fixture.table.markers().decidePack(ofInvoice, wanted)).isEqualTo(wanted);
    assertThat(fixture.table.markers().decide(markerOf(order), wanted))
        .isEqualTo(MarkerState.TOO_LATE);
    assertThat(fixture.table.markers().decidePack(mixed, wanted)).isEqualTo(MarkerState.TOO_LATE);
  }

  @Test
  void aRefusalInALaneLetsNoOtherTargetPass() {
    fixture
        .table
        .markers()
        .createIfAbsent(markerOf(order), MarkerState.ASKED, NOON.plusSeconds(600));
    verdict(reader, order);
    CancellationService writer = replica(false);

    assertThat(cancel(writer, order)).isFalse();

    assertThat(verdict(writer, invoice)).isInstanceOf(Verdict.Wait.class);
  }

  /** Every release writes such a pack, because its earliest second is open for its own target. */
  @Test
  void aLaneFindsAPackWhoseEarliestSecondItHasPassed() {
    DelayedMessage later = message("orders", NOON.plusSeconds(20));
    verdict(reader, order);
    fixture.table.markers().decidePack(appendPack(invoice, later), MarkerState.CANCELLED);

    clock.advance(Duration.ofSeconds(20));

    assertThat(verdict(reader, later)).isEqualTo(CancellationCheck.CANCELLED);
  }

  /** A tick or a recovery does that, because the window is still open for all targets. */
  @Test
  void aLaneFindsAMarkerThatWasCopiedToAWindowWhichItHasRead() {
    DelayedMessage later = message("orders", NOON.plusSeconds(20));
    verdict(reader, order);
    var window = new MarkerPlace.Window(NOON.getEpochSecond(), 0);
    fixture
        .table
        .markers()
        .putPacks(MarkerPack.copies(window, List.of(markerOf(later))), Duration.ofDays(1));

    clock.advance(Duration.ofSeconds(20));

    assertThat(verdict(reader, later)).isEqualTo(CancellationCheck.CANCELLED);
  }

  @Test
  void afterTheLagTheWatermarkOfAllTargetsReplacesTheLane() {
    verdict(reader, order);
    reader.watermark().removePassedLanes();
    assertThat(fixture.table.markers().readWatermarks().lanes()).containsOnlyKeys(LANE);

    readerLimit.raiseTo(NOON.plusSeconds(30).getEpochSecond());
    assertThat(reader.watermark().hasPassedLanes()).isTrue();
    reader.watermark().removePassedLanes();

    assertThat(fixture.table.markers().readWatermarks().ofAll())
        .isGreaterThan(NOON.getEpochSecond());
    assertThat(fixture.table.markers().readWatermarks().lanes()).isEmpty();
    assertThat(reader.watermark().hasPassedLanes()).isFalse();
  }

  /** A consistent read costs a unit for each 4 KB. */
  @Test
  void theItemStaysUnder4KbHoweverManyLanesThereAre() {
    clock.advance(Duration.ofSeconds(30));
    long second = clock.instant().getEpochSecond();
    for (int i = 100; i < 500; i++) {
      readerLimit.raiseTo(Lane.except(List.of(i + "t".repeat(i % 40), "orders")), ++second);
      closeLaneOf("other", second - 1);
    }

    assertThat(watermarkBytes()).isBetween(3_000L, 4_096L);
  }

  @Test
  void otherTargetsStayOnTimeWhileMoreAndMoreTargetsLag() {
    List<String> lagging = new ArrayList<>(List.of("invoices"));
    long second = NOON.plusSeconds(30).getEpochSecond();
    for (int i = 0; i < 200; i++) {
      lagging.add("billing.tenant-%03d.invoices".formatted(i));
      readerLimit.raiseTo(Lane.except(lagging), ++second);

      assertThat(readerLimit.keepsOpen("orders", second - 1)).isFalse();
      long open = second - 1;
      assertThat(lagging).allMatch(target -> readerLimit.keepsOpen(target, open));
    }
  }

  @Test
  void aLargerLaneThatIsAlreadyStoredKeepsRising() {
    Lane large = Lane.except(IntStream.range(0, 70).mapToObj(i -> i + "t".repeat(200)).toList());
    long second = NOON.plusSeconds(40).getEpochSecond();
    fixture.table.markers().raiseWatermark(large, second);
    reader.watermark().read();

    readerLimit.raiseTo(large, second + 10);

    assertThat(readerLimit.keepsOpen("orders", second + 9)).isFalse();
    assertThat(readerLimit.keepsOpen("orders", second + 10)).isTrue();
  }

  private void closeLaneOf(String target, long second) {
    clock.advance(Duration.ofSeconds(1));
    if (!readerLimit.keepsOpen(target, second)) {
      var subject = new CancelKey(target, new MessageId("a", Instant.ofEpochSecond(second)));
      reader.watermark().close(reader.watermark().laneFor(subject), second);
    }
  }

  /** Counts 50 bytes for the key and the watermark of all targets, and 7 for a number. */
  private long watermarkBytes() {
    return 50
        + fixture.table.markers().readWatermarks().lanes().keySet().stream()
            .mapToLong(lane -> ("except1:" + lane.name()).length() + 7)
            .sum();
  }

  private CancellationService replica(boolean hasLane) {
    fixture.limit = new WatermarkLimit(clock, CancellationFixture.WINDOW);
    fixture.limit.raiseTo(NOON.minusSeconds(60).getEpochSecond());
    if (hasLane) {
      fixture.limit.raiseTo(LANE, NOON.plusSeconds(30).getEpochSecond());
    }
    return fixture.newReplica();
  }

  private static boolean cancel(CancellationService replica, DelayedMessage message) {
    var request = new CancelRequest(CancelKey.of(message), CANCEL, Optional.empty());
    return replica.handler().decider().cancel(request).isPresent();
  }

  private MarkerPack appendPack(DelayedMessage... messages) {
    List<CancelMarker> markers =
        List.of(messages).stream().map(LaneCancellationTest::markerOf).toList();
    MarkerPack pack = MarkerPack.forLog(markers, new Random(messages.length), 64).getFirst();
    fixture.table.markers().appendPack(pack);
    return pack;
  }

  private static CancelMarker markerOf(DelayedMessage message) {
    return CancelMarker.of(CancelKey.of(message), CANCEL);
  }

  private static DelayedMessage message(String target, Instant due) {
    DelayedMessage sample = CancellationFixture.message("a", NOON.minusSeconds(3_600), due);
    return new DelayedMessage(sample.source(), new DeliveryTarget(target, null), sample.id());
  }
}
