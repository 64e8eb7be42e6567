package io.delayline.cancel;

import io.delayline.model.DelayedMessage;

/** Gives compatibility tests in other packages the markers that the relay derives. */
public final class FixtureMarkers {
  private FixtureMarkers() {}

  /** Returns the marker that cancels a message, with the relay's own shard and subject. */
  public static CancelMarker cancelling(DelayedMessage message) {
    return CancelMarker.of(CancelKey.of(message), RecordWriteOrder.of(message.source()));
  }

  /** Returns the marker that cancels only the message at this position. */
  public static CancelMarker cancellingOnly(CancelKey subject, RecordWriteOrder position) {
    return CancelMarker.forSingleMessage(subject, position);
  }

  public static CancelMarker tagged(CancelKey subject, RecordWriteOrder message, String tag) {
    return CancelMarker.of(subject, message).withTag(tag);
  }
}
