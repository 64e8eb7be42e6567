package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import java.time.Instant;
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

  /** Returns a marker of the same size that is due in the given range of seconds. */
  public static CancelMarker dueWithin(CancelMarker marker, Instant from, int seconds) {
    String[] parts = marker.subject().split(" ", 3);
    Instant due = from.plusMillis(Long.parseLong(parts[0]) % (seconds * 1_000L));
    var id = new MessageId(parts[2].split(":", 2)[1], due);
    return CancelMarker.of(new CancelKey(parts[1], id), marker.upTo());
  }

  /** Packs markers of one window as a move does. */
  public static List<MarkerPack> inWindow(List<CancelMarker> markers) {
    long second = markers.getFirst().key().second();
    return MarkerPack.copies(MarkerPlace.Window.allOf(second).getFirst(), markers);
  }
}
