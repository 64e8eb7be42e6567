package io.delayline.feature.requests.marker;

import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.order.RecordPosition;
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
    return CancelMarker.of(CancelKey.of(message), RecordPosition.of(message.source()));
  }

  /** Returns the marker of a cancel by due time at this position. */
  public static CancelMarker cancelling(CancelKey subject, RecordPosition cancel) {
    return CancelMarker.of(subject, cancel);
  }

  /** Returns the marker that cancels only the message at this position. */
  public static CancelMarker cancellingOnly(CancelKey subject, RecordPosition position) {
    return CancelMarker.forSingleMessage(subject, position);
  }

  public static CancelMarker tagged(CancelKey subject, RecordPosition message, String tag) {
    return new CancelMarker(subject, new CancelMarker.Scope.UpToMillisecond(tag), message);
  }

  /** Returns a marker of a cancel by due time, in a shard that need not be its own. */
  public static CancelMarker inShard(MarkerShard shard, CancelKey subject, RecordPosition cancel) {
    return new CancelMarker(shard, subject, CancelMarker.Scope.BEFORE_CANCEL, cancel);
  }

  /** Returns an undecided pack of the log, whose key follows from the seed. */
  public static MarkerPack logPack(List<CancelMarker> markers, long seed) {
    return MarkerPack.forLog(markers, new Random(seed), MarkerPack.GROUP_MARKERS).getFirst();
  }

  /** Returns the pack that a move writes to the window of the first marker. */
  public static MarkerPack windowPack(List<CancelMarker> markers) {
    MarkerPlace window = MarkerPlace.Window.allOf(markers.getFirst().shard().second()).getFirst();
    return MarkerPack.copies(window, markers).getFirst();
  }

  /** Returns the pack that a move writes to the key of the first marker. */
  public static MarkerPack secondPack(List<CancelMarker> markers) {
    return MarkerPack.copies(markers.getFirst().shard(), markers).getFirst();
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
    CancelKey subject = marker.subject();
    Instant due = from.plusMillis(subject.due().toEpochMilli() % (seconds * 1_000L));
    var id = new MessageId(subject.id().delayId(), due);
    return new CancelMarker(new CancelKey(subject.topic(), id), marker.scope(), marker.position());
  }

  /** Packs markers of one window as a move does. */
  public static List<MarkerPack> inWindow(List<CancelMarker> markers) {
    long second = markers.getFirst().shard().second();
    return MarkerPack.copies(MarkerPlace.Window.allOf(second).getFirst(), markers);
  }
}
