package io.delayline.feature.requests.marker;

import io.delayline.model.Sha256;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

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

  /**
   * This many markers of one target fill about two write units, so their own pack wastes little.
   */
  public static final int GROUP_MARKERS = 64;

  private static final int HASH_BYTES = 16;

  /**
   * Returns undecided packs under new keys, which no other write can have.
   *
   * @param groupMarkers the minimum number of markers in a {@link MarkerGroup}
   */
  public static List<MarkerPack> forLog(
      List<CancelMarker> markers, RandomGenerator random, int groupMarkers) {
    List<MarkerPack> packs = new ArrayList<>();
    // A group costs three more calls, so it must have a large share of the markers.
    int minimum = Math.max(groupMarkers, markers.size() / 4);
    byLabel(markers, minimum, List.of(MarkerGroup.Owner::oneSecond, MarkerGroup.Owner::anySecond))
        .forEach((label, group) -> {
          long earliest =
              group.stream().mapToLong(each -> each.shard().second()).min().orElseThrow();
          String prefix = MarkerPlace.Log.sortKeyPrefix(earliest) + " " + label;
          for (byte[] content : MarkerCodec.encode(group)) {
            var place = new MarkerPlace.Log(random.nextInt(MarkerPlace.SHARDS));
            String name = "%016x%016x".formatted(random.nextLong(), random.nextLong());
            packs.add(new MarkerPack(place, prefix + name, MarkerState.ASKED, content));
          }
        });
    return packs;
  }

  /**
   * Returns cancelled packs for a window or a second. Their keys follow from their content, so a
   * repeated copy adds nothing.
   *
   * @param place for a window, any of its shards
   */
  public static List<MarkerPack> copies(MarkerPlace place, List<CancelMarker> markers) {
    return copies(place, markers, GROUP_MARKERS);
  }

  /**
   * Returns cancelled packs for a window or a second, with a custom threshold for groups.
   *
   * @param groupMarkers a target with at least this many markers gets its own {@link MarkerGroup}
   */
  public static List<MarkerPack> copies(
      MarkerPlace place, List<CancelMarker> markers, int groupMarkers) {
    List<MarkerPack> packs = new ArrayList<>();
    byLabel(markers, groupMarkers, List.of(MarkerGroup.Owner::anySecond))
        .forEach((label, group) ->
            MarkerCodec.encode(group).forEach(content -> packs.add(copy(place, label, content))));
    return packs;
  }

  /** Gives each marker the first of its owners that has enough markers, or else the empty label. */
  private static Map<String, List<CancelMarker>> byLabel(
      List<CancelMarker> markers,
      int minimum,
      List<Function<CancelMarker, MarkerGroup.Owner>> owners) {
    Map<String, List<CancelMarker>> labelled = new LinkedHashMap<>();
    List<CancelMarker> rest = markers;
    for (var ownerOf : owners) {
      var groups =
          rest.stream()
              .collect(Collectors.groupingBy(ownerOf, LinkedHashMap::new, Collectors.toList()));
      rest = new ArrayList<>();
      for (var group : groups.entrySet()) {
        // A label does not name its second, so only one second of a target can have it.
        if (group.getValue().size() < minimum
            || labelled.putIfAbsent(group.getKey().label(), group.getValue()) != null) {
          rest.addAll(group.getValue());
        }
      }
    }
    if (!rest.isEmpty()) {
      labelled.put("", rest);
    }
    return labelled;
  }

  private static MarkerPack copy(MarkerPlace place, String label, byte[] content) {
    byte[] hash = Sha256.newDigest().digest(content);
    String name = label + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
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
