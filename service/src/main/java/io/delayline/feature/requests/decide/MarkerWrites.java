package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.check.MarkerReaders;
import io.delayline.feature.requests.check.RepeatWait;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.runtime.BoundedExecutor;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Builds the write side of cancellation.
 *
 * @param writes runs the decisions with bounded concurrency
 * @param lingerTimer ends the wait of markers for a shared write
 */
public record MarkerWrites(
    MarkerStore store,
    BoundedExecutor writes,
    Executor lingerTimer,
    InstantSource wall,
    CancelReporter reporter) {

  /**
   * Returns the handler of a replica, which decides by the clock and the watermark.
   *
   * @param namesAnotherPartition asks the id index about the message of a request by due time
   */
  public CancelHandler newHandler(
      CancelPolicy policy,
      CancelWatermark watermark,
      MarkerReaders readers,
      RepeatWait repeats,
      Predicate<CancelMarker> namesAnotherPartition,
      RandomGenerator random) {
    return newHandler(
        new ReplicaMarkerWriter(
            store,
            watermark,
            watermark.limit(),
            namesAnotherPartition,
            readers,
            repeats,
            wall,
            policy),
        new WritePathChooser(
            new CancelLogWriter(store, writes, lingerTimer, random, policy.limits()),
            new MarkerBatcher(store, writes, lingerTimer, wall, random, policy),
            watermark.limit(),
            wall,
            policy));
  }

  /** Returns a handler that leaves every marker to this writer, such as that of a recovery. */
  public CancelHandler newHandler(MarkerWriter writer) {
    return newHandler(writer, SharedWrites.NONE);
  }

  private CancelHandler newHandler(MarkerWriter writer, SharedWrites shared) {
    var decider = new CancelDecider(store, writer, shared);
    return new CancelHandler(decider, new TopicLogTracker(store, wall), reporter, writes, wall);
  }
}
