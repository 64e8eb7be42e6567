package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.model.Recurrence;
import io.delayline.relay.payload.PayloadWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ends series. Stops and claims update the same item, so a stop learns the last occurrence that can
 * still be delivered. Thread-safe.
 *
 * @param retention how long an entry is kept after the end of its series, for overdue occurrences
 */
public record SeriesStopper(SeriesStore store, InstantSource wall, Duration retention) {
  /** Bounds the cost of a stop. More instances would have to define one series within seconds. */
  public static final int MAX_EARLIER_REQUESTS = 256;

  /** Returns a stopper that keeps entries as long as cancel markers. */
  public static SeriesStopper of(SeriesStore store, InstantSource wall, Duration ttlGrace) {
    return new SeriesStopper(store, wall, ttlGrace.plus(PayloadWriter.EXTRA_RETENTION));
  }

  /**
   * Lowers the end of one series, and returns its state unless its entry has expired. The entry of
   * a finished interval stays until its next time, because a later end would keep its phase.
   */
  public Optional<SeriesState> end(IndexEntry definition, Instant endsAt) {
    Instant firstOmitted =
        Occurrence.recurrenceOf(definition)
            .filter(times ->
                times.rule() instanceof Recurrence.Interval && times.from(endsAt).isEmpty())
            .flatMap(times -> times.endless().from(endsAt))
            .orElse(endsAt);
    return store.end(definition, endsAt, later(expiry(endsAt), firstOmitted));
  }

  /** Unlike {@link #end}, lets the sweep send a lost occurrence that was due before the end. */
  private Optional<SeriesState> stop(IndexEntry definition, Instant endsAt) {
    return store.stop(definition, endsAt, expiry(endsAt));
  }

  private Instant expiry(Instant endsAt) {
    return later(endsAt, wall.instant()).plus(retention);
  }

  /**
   * Ends every series of an id up to this request, and returns the latest due time that any of them
   * has claimed, or the epoch.
   *
   * <p>A series is claimed only after it has ended its predecessors and noted their claims. The
   * search therefore goes back only until it finds a claim.
   */
  public Instant stopUpTo(IndexEntry request, Instant endsAt, IndexOrder order) {
    Optional<SeriesState> own = request.isSeries() ? stop(request, endsAt) : Optional.empty();
    if (own.filter(SeriesStopper::wasClaimed).isPresent()) {
      return own.get().lastClaimed();
    }
    List<SeriesState> earlier =
        store.states(order.rangeUpTo(request), MAX_EARLIER_REQUESTS).stream()
            .filter(state -> order.isBefore(state.definition(), request))
            .sorted(Comparator.comparing(SeriesState::definition, order.reversed()))
            .toList();
    for (SeriesState read : earlier) {
      SeriesState ended =
          read.endsAt().isAfter(endsAt) ? stop(read.definition(), endsAt).orElse(read) : read;
      if (wasClaimed(ended)) {
        return ended.lastClaimed();
      }
    }
    return Instant.EPOCH;
  }

  private static boolean wasClaimed(SeriesState state) {
    return state.claimed().isAfter(Instant.EPOCH);
  }

  static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
