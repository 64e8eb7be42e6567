package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.Bundle;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.payload.ChunkStore;
import java.util.Optional;
import java.util.function.Consumer;

/** A table item that holds a message, a part of one, or a request. */
public sealed interface ScannedItem {

  record Row(RowKey key, Bundle bundle) implements ScannedItem {}

  /** An item that has the key of a row, but not its attributes. */
  record MalformedRow(RowKey key) implements ScannedItem {}

  record Chunk(ChunkStore.Chunk chunk) implements ScannedItem {}

  record Marker(CancelMarker marker, MarkerState state) implements ScannedItem {
    /** Visits the single markers, and those of the cancelled packs. */
    public static void forEachIn(MarkerPage page, Consumer<ScannedItem> visitor) {
      page.markers().forEach((marker, state) -> visitor.accept(new Marker(marker, state)));
      for (MarkerPack pack : page.packs()) {
        pack.effectiveMarkers().forEach(marker -> visitor.accept(new Marker(marker, pack.state())));
      }
    }
  }

  /**
   * An entry of the id index.
   *
   * @param series present if the entry defines a series
   */
  record Entry(IndexEntry entry, Optional<SeriesState> series) implements ScannedItem {}
}
