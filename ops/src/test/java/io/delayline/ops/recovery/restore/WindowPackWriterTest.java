package io.delayline.ops.recovery.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.order.RecordPosition;
import io.delayline.resilience.ResilientMarkerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WindowPackWriterTest {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final int WINDOWS_PER_WEEK = 2_016;

  @Test
  void writesAWeekOfMarkersInFewCallsWithoutHoldingThemAll() {
    var table = new TestTable();
    var writer = new WindowPackWriter(table.markers(), Duration.ofDays(1));

    add(writer, 100_000);
    assertThat(table.contents().packs()).isNotEmpty();
    writer.flush();

    assertThat(markersIn(table.contents().packs())).isEqualTo(100_000);
    assertThat(table.calls(TableCall.PUT_PACKS)).isLessThan(200);
  }

  @Test
  void repeatsThePacksThatAThrottledTableHasLeft() {
    var store =
        new InMemoryMarkerStore() {
          @Override
          public synchronized List<SendOutcome> putPacks(
              List<MarkerPack> packs, Duration retention) {
            List<SendOutcome> outcomes =
                new ArrayList<>(super.putPacks(packs.subList(0, 1), retention));
            outcomes.addAll(
                Collections.nCopies(packs.size() - 1, SendOutcome.notApplied("throttled")));
            return outcomes;
          }
        };
    var writer =
        new WindowPackWriter(
            new ResilientMarkerStore(store, new BulkCaller(BulkRetrier.SHARED)),
            Duration.ofDays(1));

    add(writer, 30);
    writer.flush();

    assertThat(markersIn(store.packs())).isEqualTo(30);
  }

  /** A replica that has closed a second of a window does not read that window again. */
  @Test
  void storesTheOpenSecondsOfAPartlyClosedWindowUnderTheirOwnKeys() {
    var table = new TestTable();
    long start = START.getEpochSecond();
    table.markers().raiseWatermark(Lane.ALL, start + 10);
    var writer = new WindowPackWriter(table.markers(), Duration.ofDays(1));
    CancelMarker closed = marker(0, START.plusSeconds(9));
    CancelMarker open = marker(1, START.plusSeconds(10));
    CancelMarker later = marker(2, START.plusSeconds(MarkerPlace.Window.SECONDS));

    List.of(closed, open, later).forEach(writer::add);
    writer.flush();

    assertThat(table.contents().packs())
        .extracting(
            pack -> pack.place() instanceof MarkerPlace.Window, MarkerPack::effectiveMarkers)
        .containsExactlyInAnyOrder(
            tuple(true, List.of(closed)), tuple(false, List.of(open)), tuple(true, List.of(later)));
  }

  private static CancelMarker marker(int number, Instant due) {
    var id = new MessageId(new UUID(number, number).toString(), due);
    return CancelMarker.of(
        new CancelKey("order-timeouts", id),
        new RecordPosition(START, new RecordOrigin("delay", 0, number)));
  }

  private static void add(WindowPackWriter writer, int count) {
    for (int i = 0; i < count; i++) {
      Instant due = START.plusSeconds((i % WINDOWS_PER_WEEK) * MarkerPlace.Window.SECONDS);
      writer.add(marker(i, due));
    }
  }

  private static int markersIn(List<MarkerPack> packs) {
    return packs.stream().mapToInt(pack -> pack.effectiveMarkers().size()).sum();
  }
}
