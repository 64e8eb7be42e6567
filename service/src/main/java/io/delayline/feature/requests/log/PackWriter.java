package io.delayline.feature.requests.log;

import io.delayline.feature.requests.check.SingleFlight;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DeadlineBatcher;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Writes and deletes the packs of one move, at a rate that leaves room for new cancels. Used by one
 * thread.
 */
final class PackWriter {
  /** A move uses at most half the write capacity of a key, which is 1,000 KB a second. */
  private static final long BYTES_PER_MILLI = 500;

  /**
   * The writes to a key may run this far ahead of the rate limit, so that copies and deletes can
   * overlap.
   */
  private static final long CREDIT_MILLIS = 500;

  /** Caps a pause in case the clock is set back. The pause after a full batch is shorter. */
  private static final long MAX_PAUSE_MILLIS = 4_000;

  private static final int MAX_CALLS_WITHOUT_PROGRESS = 3;

  private final InstantSource wall;
  private final Supplier<Sleeper> sleepers;
  private final BooleanSupplier isStopping;

  /** For each key, the epoch millisecond until which earlier writes have used up its rate limit. */
  private final Map<MarkerPlace, Long> busyUntil = new HashMap<>();

  PackWriter(InstantSource wall, Supplier<Sleeper> sleepers, BooleanSupplier isStopping) {
    this.wall = wall;
    this.sleepers = sleepers;
    this.isStopping = isStopping;
  }

  /**
   * Applies a batch write to all the packs, and repeats it for those that fail.
   *
   * @throws ServiceUnavailableException unless every pack is acknowledged
   */
  void writeAll(List<MarkerPack> packs, Function<List<MarkerPack>, List<SendOutcome>> write) {
    // Keys end with a hash or a random id, so this order spreads each call over the partitions.
    packs.stream()
        .sorted(Comparator.comparingInt(pack -> pack.sortKey().hashCode()))
        .gather(Gatherers.windowFixed(DeadlineBatcher.MAX_WRITES))
        .forEach(batch -> writeBatch(batch, write));
  }

  private void writeBatch(
      List<MarkerPack> batch, Function<List<MarkerPack>, List<SendOutcome>> write) {
    int callsWithoutProgress = 0;
    for (List<MarkerPack> rest = batch; !rest.isEmpty(); ) {
      if (isStopping.getAsBoolean() || callsWithoutProgress == MAX_CALLS_WITHOUT_PROGRESS) {
        throw new ServiceUnavailableException("The next tick continues the move.");
      }
      awaitCapacity(rest);
      List<SendOutcome> outcomes = write.apply(rest);
      List<MarkerPack> failed =
          IntStream.range(0, rest.size())
              .filter(i -> !(outcomes.get(i) instanceof SendOutcome.Acknowledged))
              .mapToObj(rest::get)
              .toList();
      callsWithoutProgress = failed.size() == rest.size() ? callsWithoutProgress + 1 : 0;
      rest = failed;
    }
  }

  private void awaitCapacity(List<MarkerPack> batch) {
    long now = wall.millis();
    busyUntil.values().removeIf(until -> until <= now);
    long busiest =
        batch.stream()
            .mapToLong(pack -> busyUntil.getOrDefault(pack.place(), now))
            .max()
            .orElse(now);
    long pause = Math.min(MAX_PAUSE_MILLIS, busiest - now - CREDIT_MILLIS);
    if (pause > 0) {
      SingleFlight.sleepWithinCall(sleepers.get(), Duration.ofMillis(pause));
    }
    for (MarkerPack pack : batch) {
      long millis = Math.ceilDiv(pack.content().length, BYTES_PER_MILLI);
      busyUntil.put(pack.place(), busyUntil.getOrDefault(pack.place(), now) + millis);
    }
  }
}
