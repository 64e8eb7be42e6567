package io.delayline.feature.requests.marker;

import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Stores cancel markers and the cancel watermark. Every method throws {@link
 * io.delayline.model.ServiceUnavailableException} if the call fails, or its subclass {@link
 * io.delayline.model.ThrottledException} if it is throttled. A failed write may have taken effect;
 * all writes but {@link #putAll} and {@link #appendPack} are idempotent.
 */
public interface MarkerStore {
  /**
   * Writes a marker unless it exists.
   *
   * @param expiresAt the TTL, truncated to seconds
   * @return the marker's current state
   */
  MarkerState createIfAbsent(CancelMarker marker, MarkerState state, Instant expiresAt);

  /**
   * Writes up to 25 markers as {@link MarkerState#ASKED}, and returns their outcomes in order
   * instead of throwing. The writes have no condition, so each marker must be new.
   *
   * @param retention the TTL, counted from the marker's second
   */
  List<SendOutcome> putAll(List<CancelMarker> markers, Duration retention);

  /**
   * Sets the state of an undecided marker.
   *
   * @return the final state, whichever call set it; {@link MarkerState#TOO_LATE} if the marker does
   *     not exist
   */
  MarkerState decide(CancelMarker marker, MarkerState decision);

  /** Writes a marker as {@link MarkerState#CANCELLED}, whatever state it has. */
  void putCancelled(CancelMarker marker, Instant expiresAt);

  /** Reads one page with strong consistency. */
  MarkerPage read(MarkerRange range);

  /** Like {@link #read}, for a caller that expects throttling and chooses its own pauses. */
  default MarkerPage readWithoutRetry(MarkerRange range) {
    return read(range);
  }

  /** Writes an undecided pack. The write has no condition, so the pack must be new. */
  default SendOutcome appendPack(MarkerPack pack) {
    return putPacks(List.of(pack), Duration.ZERO).getFirst();
  }

  /**
   * Writes up to 25 packs with different keys, and returns their outcomes in order.
   *
   * @param retention see {@link MarkerPack#expiry}
   */
  List<SendOutcome> putPacks(List<MarkerPack> packs, Duration retention);

  /** Like {@link #decide}, for a pack of the log. */
  MarkerState decidePack(MarkerPack pack, MarkerState decision);

  /** Deletes up to 25 packs, and returns their outcomes in order instead of throwing. */
  List<SendOutcome> deletePacks(List<MarkerPack> packs);

  /** Reads the watermarks of all lanes in one strongly consistent call. Initially none. */
  Watermarks readWatermarks();

  /** Raises the watermark of a lane to this epoch second; never lowers it. */
  void raiseWatermark(Lane lane, long second);

  /** Raises {@link Watermarks#skippedBefore} to this epoch second; never lowers it. */
  void raiseSkipped(long second);

  /** Removes a lane unless it is beyond this epoch second, which a wider lane must have reached. */
  void removeLane(Lane lane, long second);

  /** Reads the log of each delay topic with strong consistency. */
  List<DelayTopicLog> readTopicLogs();

  /** Replaces the log of its topic. */
  void putTopicLog(DelayTopicLog log);
}
