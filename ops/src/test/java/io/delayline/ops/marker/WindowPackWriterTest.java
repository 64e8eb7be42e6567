package io.delayline.ops.marker;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FakeMarkerStore;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.ops.recovery.BulkCaller;
import io.delayline.ops.table.BulkRetrier;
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
    var store = new FakeMarkerStore();
    var writer = new WindowPackWriter(store, Duration.ofDays(1));

    add(writer, 100_000);
    assertThat(store.packs()).isNotEmpty();
    writer.flush();

    assertThat(markersIn(store)).isEqualTo(100_000);
    assertThat(store.calls(FakeMarkerStore.Call.PUT_PACKS)).isLessThan(200);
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

    assertThat(markersIn(store)).isEqualTo(30);
  }

  private static void add(WindowPackWriter writer, int count) {
    for (int i = 0; i < count; i++) {
      Instant due = START.plusSeconds((i % WINDOWS_PER_WEEK) * MarkerPlace.Window.SECONDS);
      var subject = new CancelKey("order-timeouts", new MessageId(new UUID(i, i).toString(), due));
      writer.add(
          CancelMarker.of(subject, new RecordPosition(START, new RecordOrigin("delay", 0, i))));
    }
  }

  private static int markersIn(InMemoryMarkerStore store) {
    return store.packs().stream().mapToInt(pack -> pack.effectiveMarkers().size()).sum();
  }
}
