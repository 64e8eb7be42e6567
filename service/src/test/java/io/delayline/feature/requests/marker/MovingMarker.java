package io.delayline.feature.requests.marker;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.model.DelayedMessage;
import java.time.Duration;
import java.util.List;

/**
 * A cancel whose marker a tick moves just before a reader reaches it. A reader that has already
 * read the destination misses the cancel.
 */
public enum MovingMarker {
  LOG_TO_WINDOW(MarkerLevel.LOG, MarkerLevel.WINDOW),
  LOG_TO_SECOND(MarkerLevel.LOG, MarkerLevel.SECOND),
  WINDOW_TO_SECOND(MarkerLevel.WINDOW, MarkerLevel.SECOND);

  private final MarkerLevel from;
  private final MarkerLevel to;

  MovingMarker(MarkerLevel from, MarkerLevel to) {
    this.from = from;
    this.to = to;
  }

  /** Stores the message's marker, and moves it when its level is read. */
  public void cancel(TestTable table, DelayedMessage message) {
    CancelMarker marker = FixtureMarkers.cancelling(message);
    List<MarkerPack> original = packs(from, marker);
    table.markers().putPacks(original, Duration.ZERO);
    table.during(
        from == MarkerLevel.LOG ? TableCall.READ_LOG : TableCall.READ_WINDOW,
        () -> {
          table.markers().putPacks(packs(to, marker), Duration.ZERO);
          table.markers().deletePacks(original);
        });
  }

  private static List<MarkerPack> packs(MarkerLevel level, CancelMarker marker) {
    return level == MarkerLevel.LOG
        ? List.of(FixtureMarkers.logPack(List.of(marker), 1).withState(MarkerState.CANCELLED))
        : MarkerPack.copies(level.placesOf(marker.shard()).getFirst(), List.of(marker));
  }
}
