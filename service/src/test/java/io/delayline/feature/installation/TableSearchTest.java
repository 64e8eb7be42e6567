package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.marker.MarkerLevel;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class TableSearchTest {
  @Test
  void finishesEachLevelOfMarkersBeforeTheNext() {
    var account = new FakeAccount();
    Installation own = account.installation();
    var markers = new SlowLog();
    InstallationTable table = own.table();
    var slow =
        new InstallationTable(
            table.name(),
            table.journal(),
            markers,
            table.checkpoints(),
            table.backlog(),
            table.rows(),
            table.series(),
            table.purges(),
            table.parser());

    assertThat(new TableSearch(slow, own.settings(), account.clock).cancelMarkers())
        .isEqualTo(TableSearch.SearchResult.NONE);
    assertThat(markers.reads).contains(MarkerLevel.values()).isSorted();
  }

  /** Lets any concurrent read overtake a read of the log. */
  private static final class SlowLog extends InMemoryMarkerStore {
    final List<MarkerLevel> reads = new CopyOnWriteArrayList<>();

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // The reads must be able to overlap.
    public MarkerPage read(MarkerRange range) {
      MarkerLevel level = MarkerLevel.of(range.place());
      if (level == MarkerLevel.LOG) {
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      }
      reads.add(level);
      return super.read(range);
    }
  }
}
