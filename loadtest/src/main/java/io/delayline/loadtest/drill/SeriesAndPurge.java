package io.delayline.loadtest.drill;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The series and the purge that are in effect while {@link UpgradeDrill} replaces replicas. */
final class SeriesAndPurge {
  /** Enough for both versions to read definitions and stops, and to claim occurrences. */
  private static final int SERIES_PER_STEP = 8;

  private final SeriesTraffic series;
  private final PurgedTraffic purged;
  private final Instant beforePurge = Instant.now();
  private final List<String> ids = new ArrayList<>();

  /** Returns when the purge holds. */
  SeriesAndPurge(DrillContext context) {
    series = new SeriesTraffic(context);
    purged = new PurgedTraffic(context);
    purged.purge();
  }

  void defineSeries() {
    for (int i = 0; i < SERIES_PER_STEP; i++) {
      ids.add("series-" + ids.size());
      series.define(ids.getLast());
    }
  }

  /** Sends one record through the queue and one through the table. */
  void sendPurged() {
    purged.send(beforePurge, Instant.now().plusSeconds(5));
    purged.send(beforePurge, Instant.now().plusSeconds(18));
  }

  void stopEveryOtherSeries() {
    List<String> running = running();
    series.stop(IntStream.range(0, running.size() / 2).mapToObj(i -> running.get(2 * i)).toList());
  }

  private List<String> running() {
    return ids.stream().filter(id -> !series.isStopped(id)).toList();
  }

  /** The running series must continue on the last version, and the stopped ones must not. */
  void stopAndCheck() {
    long now = System.currentTimeMillis();
    ids.forEach(id -> series.awaitOccurrenceAfter(id, series.isStopped(id) ? 0 : now));
    series.stop(running());
    for (String id : ids) {
      series.checkWithoutGaps(id);
      series.checkEnded(id, 0);
    }
    purged.check();
  }
}
