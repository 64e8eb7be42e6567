package io.delayline.feature.requests.marker;

/**
 * The sizes at which markers are stored and read differently. They never change a result.
 *
 * @param cacheBytes the memory for the markers that have been read
 * @param groupMarkers a target that has this many markers in one write gets packs of its own
 * @param skipBytes a read skips the rest of a group that took this much of a page
 * @param singleMarkers after this many single markers of one range, they are looked up by key
 */
public record MarkerLimits(long cacheBytes, int groupMarkers, int skipBytes, int singleMarkers) {
  public static MarkerLimits withCache(long cacheBytes) {
    return new MarkerLimits(cacheBytes, MarkerPack.GROUP_MARKERS, 256 << 10, 100_000);
  }

  /**
   * Gives the cache 30 % of the heap. It gets less if the cache and the records in flight of intake
   * and the drain could otherwise exceed 70 %.
   */
  public static MarkerLimits forReplica(long heapBytes, long inFlightBytes) {
    long tenth = heapBytes / 10;
    return withCache(Math.min(3 * tenth, 7 * tenth - 2 * inFlightBytes));
  }

  public MarkerLimits withoutSkipping() {
    return new MarkerLimits(cacheBytes, groupMarkers, Integer.MAX_VALUE, singleMarkers);
  }
}
