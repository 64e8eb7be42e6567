package io.delayline.ops.recovery.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerCodec;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A set of markers with their states, wherever they are stored. It keeps a 64-bit hash of each. A
 * position would take less memory, but several markers can share one. Add all markers before
 * looking any up, because a lookup sorts them. Thread-safe.
 */
public final class MarkerSet {
  /** The maximum memory for one marker, including the unused part of its array. */
  public static final int BYTES_PER_MARKER = 10;

  private final Map<Long, WindowHashes> windows = new ConcurrentHashMap<>();
  private final Instant waitingFrom;

  /**
   * Makes an empty set.
   *
   * @param waitingFrom cancelled markers that were due before this time are left out, because there
   *     are many of them
   */
  public MarkerSet(Instant waitingFrom) {
    this.waitingFrom = waitingFrom;
  }

  public MarkerSet newEmptySet() {
    return new MarkerSet(waitingFrom);
  }

  public void add(CancelMarker marker, MarkerState state) {
    if (state != MarkerState.CANCELLED || marker.shard().second() >= waitingFrom.getEpochSecond()) {
      windows.computeIfAbsent(windowOf(marker), _ -> new WindowHashes()).add(hash(marker, state));
    }
  }

  public boolean contains(CancelMarker marker, MarkerState state) {
    WindowHashes window = windows.get(windowOf(marker));
    return window != null && window.contains(hash(marker, state));
  }

  private static long windowOf(CancelMarker marker) {
    return MarkerPlace.Window.startOf(marker.shard().second());
  }

  private static long hash(CancelMarker marker, MarkerState state) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(state.name().getBytes(UTF_8));
    return ByteBuffer.wrap(digest.digest(MarkerCodec.toBytes(marker))).getLong();
  }

  private static final class WindowHashes {
    private long[] hashes = new long[0];
    private int count;
    private boolean isSorted;

    synchronized void add(long hash) {
      if (count == hashes.length) {
        hashes = Arrays.copyOf(hashes, count + count / 4 + 1);
      }
      hashes[count++] = hash;
      isSorted = false;
    }

    synchronized boolean contains(long hash) {
      if (!isSorted) {
        Arrays.sort(hashes, 0, count);
        isSorted = true;
      }
      return Arrays.binarySearch(hashes, 0, count, hash) >= 0;
    }
  }
}
