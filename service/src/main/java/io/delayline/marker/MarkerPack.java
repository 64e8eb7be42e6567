package io.delayline.marker;

import io.delayline.model.Sha256;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A table item that holds many markers, which share its state.
 *
 * @param state stored only in the log, because only cancelled packs are copied from there
 * @param content see {@link MarkerCodec}
 */
@SuppressWarnings("ArrayRecordComponent") // Packs are never compared.
public record MarkerPack(MarkerPlace place, String sortKey, MarkerState state, byte[] content) {
  /** Sorts after every single marker of a second, and matches no subject. */
  public static final String SORT_KEY_PREFIX = "~pack#";

  /** The fewest markers in a pack. For fewer, a pack is not worth the cost of moving it. */
  public static final int MIN_MARKERS = 4;

  private static final int HASH_BYTES = 16;

  /** Returns undecided packs under new keys, which no other write can have. */
  public static List<MarkerPack> forLog(List<CancelMarker> markers, RandomGenerator random) {
    long earliest = markers.stream().mapToLong(each -> each.shard().second()).min().orElseThrow();
    return MarkerCodec.encode(markers).stream()
        .map(content ->
            new MarkerPack(
                new MarkerPlace.Log(random.nextInt(MarkerPlace.SHARDS)),
                "%s %016x%016x"
                    .formatted(
                        MarkerPlace.Log.sortKeyPrefix(earliest),
                        random.nextLong(),
                        random.nextLong()),
                MarkerState.ASKED,
                content))
        .toList();
  }

  /**
   * Returns cancelled packs for a window or a second. Their keys follow from their content, so a
   * repeated copy adds nothing.
   *
   * @param place for a window, any of its shards
   */
  public static List<MarkerPack> copies(MarkerPlace place, List<CancelMarker> markers) {
    return MarkerCodec.encode(markers).stream().map(content -> copy(place, content)).toList();
  }

  private static MarkerPack copy(MarkerPlace place, byte[] content) {
    byte[] hash = Sha256.newDigest().digest(content);
    String name = HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    int shard = Math.floorMod(ByteBuffer.wrap(hash).getInt(), MarkerPlace.SHARDS);
    return place instanceof MarkerPlace.Window window
        ? new MarkerPack(
            new MarkerPlace.Window(window.start(), shard), name, MarkerState.CANCELLED, content)
        : new MarkerPack(place, SORT_KEY_PREFIX + name, MarkerState.CANCELLED, content);
  }

  /**
   * Returns the markers that are in effect: none, unless the pack is cancelled. The cancels of any
   * other pack are repeated elsewhere, so its state says nothing about their results.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the content is unreadable
   */
  public List<CancelMarker> effectiveMarkers() {
    try {
      return state == MarkerState.CANCELLED ? MarkerCodec.decode(content) : List.of();
    } catch (RuntimeException e) {
      throw new UnreadablePackException(this, e.toString());
    }
  }

  public MarkerPack withState(MarkerState decision) {
    return new MarkerPack(place, sortKey, decision, content);
  }

  /** Returns the TTL for a retention that counts from the last due second. The log has none. */
  public Optional<Instant> expiry(Duration retention) {
    return switch (place) {
      case MarkerPlace.Log _ -> Optional.empty();
      case MarkerPlace.Window window ->
          Optional.of(
              Instant.ofEpochSecond(window.start() + MarkerPlace.Window.SECONDS).plus(retention));
      case MarkerShard key -> Optional.of(Instant.ofEpochSecond(key.second()).plus(retention));
    };
  }
}
