package io.delayline.loadtest.capacity;

import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.Route;
import io.delayline.runtime.Tuning;
import java.util.function.DoubleUnaryOperator;

/**
 * The packs of cancel markers that the replicas write per second. Cancels arrive at random, each
 * right after its record. {@code IdCostModelTest} compares the units with simulated replicas.
 *
 * @param log written, decided, read by a tick and deleted
 * @param windows written by a tick, read shortly before they are due, and deleted
 * @param direct written by a tick to their seconds, because their window is near or gets too few
 * @param fromWindows written to their seconds when a window is moved
 */
record CancelLogModel(Packs log, Packs windows, Packs direct, Packs fromWindows) {
  static final CancelLogModel NONE =
      new CancelLogModel(Packs.NONE, Packs.NONE, Packs.NONE, Packs.NONE);

  private static final double MIN_MARKERS = 4;
  private static final double WINDOW_SECONDS = 300;
  private static final double TICK_SECONDS = DefaultSettings.TICK_SECONDS;

  /** A cancel that is due sooner gets a single marker. */
  private static final double MIN_DELAY = DefaultSettings.CANCEL_WINDOW_SECONDS + 2 * TICK_SECONDS;

  /** On average, a marker with a shorter delay finds its window within ten ticks, and skips it. */
  private static final double MIN_WINDOW_DELAY = 10.5 * TICK_SECONDS + WINDOW_SECONDS / 2;

  /** A move regroups 8 MB of uncompressed markers at a time. */
  private static final double REGROUPED_MARKERS = 80_000;

  /**
   * A compressed marker for a UUID has 31 to 37 bytes. The size grows with the spread of the
   * markers' times.
   */
  private static final double MARKER_BYTES = 36;

  /** A pack's keys, its attribute names, and the topic names that its markers share. */
  private static final double PACK_BYTES = 180;

  /** Items per second, with their markers, their size, and the units for writing them once. */
  record Packs(double items, double markers, double bytes, double writeUnits) {
    static final Packs NONE = new Packs(0, 0, 0, 0);

    /**
     * One pack for each bucket.
     *
     * @param size maps a bucket's count to the number of markers in its pack, or to 0 for no pack
     */
    static Packs of(PoissonBuckets buckets, DoubleUnaryOperator size) {
      double items = buckets.sum(size.andThen(Math::signum));
      double markers = buckets.sum(size);
      return new Packs(
          items,
          markers,
          items * PACK_BYTES + markers * MARKER_BYTES,
          buckets.sum(size.andThen(Packs::writeUnitsOf)));
    }

    private static double writeUnitsOf(double markers) {
      double bytes = markers == 0 ? 0 : PACK_BYTES + markers * MARKER_BYTES;
      return Math.ceil(bytes / RecordSizeModel.WRITE_UNIT_BYTES);
    }

    Packs plus(Packs other) {
      return new Packs(
          items + other.items,
          markers + other.markers,
          bytes + other.bytes,
          writeUnits + other.writeUnits);
    }

    Packs times(double factor) {
      return new Packs(items * factor, markers * factor, bytes * factor, writeUnits * factor);
    }
  }

  static CancelLogModel of(SteadyLoad load, int replicas) {
    double offered = load.cancelsPerSecond() * offeredShare(load);
    if (offered == 0) {
      return NONE;
    }
    // A batch has its first cancel, and the cancels that reach the same replica within the linger
    // time.
    double followers = offered / replicas * Tuning.MARKER_LINGER.toMillis() / 1e3;
    Packs log =
        Packs.of(buckets(followers, 1), count -> fullEnough(1 + count))
            .times(offered / (1 + followers));
    double perRecord = log.markers() / offeredRecords(load);
    double period = regroupedSeconds(log.markers(), TICK_SECONDS);
    var queued = TickMove.of(load.queuedPerSecond() * perRecord, queuedDelays(load), period);
    var parked = TickMove.of(load.parkedPerSecond() * perRecord, load.parkedDelays(), period);
    Packs windows = queued.windows().plus(parked.windows());
    double rounds = 1 / regroupedSeconds(windows.markers(), WINDOW_SECONDS);
    return new CancelLogModel(
        log,
        windows,
        queued.direct().plus(parked.direct()),
        toSeconds(windows.markers() / rounds, WINDOW_SECONDS).times(rounds));
  }

  /** The fraction of the cancels that is early enough for the log. */
  static double offeredShare(SteadyLoad load) {
    double records = load.queuedPerSecond() + load.parkedPerSecond();
    return records == 0 ? 0 : offeredRecords(load) / records;
  }

  private static double offeredRecords(SteadyLoad load) {
    return load.queuedPerSecond() * queuedDelays(load).shareFrom(MIN_DELAY)
        + load.parkedPerSecond() * load.parkedDelays().shareFrom(MIN_DELAY);
  }

  private static DelayRange queuedDelays(SteadyLoad load) {
    return new DelayRange(0, Route.MAX_DELAY_SECONDS, load.delays());
  }

  /** The packs per second into which ticks regroup the markers of one range of delays. */
  private record TickMove(Packs windows, Packs direct) {
    /**
     * @param perSecond includes the markers that are due too soon for the log
     * @param period the seconds whose markers are regrouped together
     */
    static TickMove of(double perSecond, DelayRange delays, double period) {
      double far = perSecond * period * delays.shareFrom(MIN_WINDOW_DELAY);
      double near = perSecond * period * delays.shareFrom(MIN_DELAY) - far;
      double farWindows =
          delays.within(MIN_WINDOW_DELAY, Double.MAX_VALUE).windows(TICK_SECONDS, WINDOW_SECONDS);
      double nearSeconds = delays.within(MIN_DELAY, MIN_WINDOW_DELAY).windows(TICK_SECONDS, 1);
      Packs windows = Packs.of(buckets(far, farWindows), CancelLogModel::fullEnough);
      double tooFew = Math.max(0, far - windows.markers());
      Packs direct =
          toSeconds(near, nearSeconds).plus(toSeconds(tooFew, farWindows * WINDOW_SECONDS));
      return new TickMove(windows.times(1 / period), direct.times(1 / period));
    }
  }

  /**
   * Returns the seconds' worth of markers that one round regroups. Moving the markers of the given
   * number of seconds may take several rounds.
   */
  private static double regroupedSeconds(double markersPerSecond, double seconds) {
    return seconds / Math.max(1, Math.ceil(markersPerSecond * seconds / REGROUPED_MARKERS));
  }

  private static Packs toSeconds(double markers, double dueSeconds) {
    return Packs.of(buckets(markers, dueSeconds * MarkerPlace.SHARDS), count -> count);
  }

  private static PoissonBuckets buckets(double markers, double buckets) {
    return new PoissonBuckets(markers, buckets, Double.MAX_VALUE);
  }

  private static double fullEnough(double markers) {
    return markers < MIN_MARKERS ? 0 : markers;
  }

  /** The packs under the keys of due seconds, which expire instead of being deleted. */
  Packs seconds() {
    return direct.plus(fromWindows);
  }

  /** A decision and a delete each cost as much as the write of their item. */
  double writeUnits() {
    return 3 * log.writeUnits() + 2 * windows.writeUnits() + seconds().writeUnits();
  }

  /** The bytes per second that moves read. */
  double movedBytes() {
    return log.bytes() + windows.bytes();
  }
}
