package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.DelayedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Gives compatibility tests in other packages the markers that the relay derives. */
public final class FixtureMarkers {
  private FixtureMarkers() {}

  /** Returns the marker that cancels a message, with the relay's own shard and subject. */
  public static CancelMarker cancelling(DelayedMessage message) {
    return CancelMarker.of(CancelKey.of(message), RecordWriteOrder.of(message.source()));
  }

  /** Returns the marker of a cancel by due time at this position. */
  public static CancelMarker cancelling(CancelKey subject, RecordWriteOrder cancel) {
    return CancelMarker.of(subject, cancel);
  }

  /** Returns the marker that cancels only the message at this position. */
  public static CancelMarker cancellingOnly(CancelKey subject, RecordWriteOrder position) {
    return CancelMarker.forSingleMessage(subject, position);
  }

  public static CancelMarker tagged(CancelKey subject, RecordWriteOrder message, String tag) {
    return CancelMarker.of(subject, message).withTag(tag);
  }

  /** Returns an undecided pack of the log, whose key follows from the seed. */
  public static MarkerPack logPack(List<CancelMarker> markers, long seed) {
    return MarkerPack.forLog(markers, new Random(seed)).getFirst();
  }

  /** Returns the pack that a move writes to the window of the first marker. */
  public static MarkerPack windowPack(List<CancelMarker> markers) {
    MarkerPlace window = MarkerPlace.Window.allOf(markers.getFirst().key().second()).getFirst();
    return MarkerPack.copies(window, markers).getFirst();
  }

  /** Returns the pack that a move writes to the key of the first marker. */
  public static MarkerPack secondPack(List<CancelMarker> markers) {
    return MarkerPack.copies(markers.getFirst().key(), markers).getFirst();
  }

  /** Reads the single markers of all pages. */
  public static Map<CancelMarker, MarkerState> read(MarkerStore store, MarkerRange range) {
    Map<CancelMarker, MarkerState> markers = new LinkedHashMap<>();
    range.readAll(store, page -> markers.putAll(page.markers()));
    return markers;
  }

  /** Reads the packs of all pages. */
  public static List<MarkerPack> readPacks(MarkerStore store, MarkerRange range) {
    List<MarkerPack> packs = new ArrayList<>();
    range.readAll(store, page -> packs.addAll(page.packs()));
    return packs;
  }
}
