package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.SourcePartition;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects from the many markers of one key the few that decide about a message. {@link
 * CancelledMessages} gives the same answers for those as for all. Immutable.
 */
final class MarkerCandidates {
  private static final Comparator<CancelMarker> BY_OFFSET =
      Comparator.comparingLong(marker -> marker.position().origin().offset());
  private static final BinaryOperator<CancelMarker> LOWER = BinaryOperator.minBy(BY_OFFSET);
  private static final BinaryOperator<CancelMarker> HIGHER = BinaryOperator.maxBy(BY_OFFSET);

  /** The markers of a source reach further the later their timestamps or offsets are. */
  private record Source(SourcePartition partition, boolean isByDueTime) {}

  /** The markers of a source that have one timestamp. All but the first may be repeats. */
  private static final class Millisecond {
    CancelMarker first;
    CancelMarker last;

    /** The highest offset at this timestamp or a later one. */
    CancelMarker highestFromHere;

    /** The highest {@link #first} in the current log, at this timestamp or an earlier one. */
    @Nullable CancelMarker highestFirstToHere;

    Millisecond(CancelMarker marker) {
      first = marker;
      last = marker;
      highestFromHere = marker;
    }
  }

  private final Map<RecordPosition, List<CancelMarker>> forSingleMessages = new HashMap<>();
  private final Map<Source, NavigableMap<Instant, Millisecond>> sources = new HashMap<>();

  MarkerCandidates(List<CancelMarker> markers, WriteOrder order) {
    markers.forEach(this::add);
    sources.values().forEach(times -> link(times, order));
  }

  private void add(CancelMarker marker) {
    RecordPosition position = marker.position();
    if (marker.isForSingleMessage()) {
      forSingleMessages.computeIfAbsent(position, _ -> new ArrayList<>()).add(marker);
      return;
    }
    var source = new Source(SourcePartition.of(position.origin()), marker.isByDueTime());
    Millisecond time =
        sources
            .computeIfAbsent(source, _ -> new TreeMap<>())
            .computeIfAbsent(position.timestamp(), _ -> new Millisecond(marker));
    time.first = LOWER.apply(time.first, marker);
    time.last = HIGHER.apply(time.last, marker);
  }

  private static void link(NavigableMap<Instant, Millisecond> times, WriteOrder order) {
    CancelMarker highest = times.lastEntry().getValue().last;
    for (Millisecond time : times.descendingMap().values()) {
      highest = HIGHER.apply(highest, time.last);
      time.highestFromHere = highest;
    }
    @Nullable CancelMarker first = null;
    for (Millisecond time : times.values()) {
      if (order.includes(time.first.position())) {
        first = first == null ? time.first : HIGHER.apply(first, time.first);
      }
      time.highestFirstToHere = first;
    }
  }

  List<CancelMarker> of(RecordPosition message) {
    Instant written = message.timestamp();
    List<CancelMarker> found = new ArrayList<>(forSingleMessages.getOrDefault(message, List.of()));
    for (NavigableMap<Instant, Millisecond> times : sources.values()) {
      // These cover the message if any marker with a later, equal or earlier timestamp does.
      at(times.higherEntry(written)).forEach(time -> found.add(time.highestFromHere));
      Stream.ofNullable(times.get(written)).forEach(time -> found.add(time.last));
      at(times.lowerEntry(written))
          .flatMap(time -> Stream.ofNullable(time.highestFirstToHere))
          .forEach(found::add);
      // These have a known and an unknown order if any marker in another partition has.
      found.add(times.lastEntry().getValue().first);
      at(times.ceilingEntry(written.minus(WriteOrder.UNKNOWN_WITHIN)))
          .forEach(time -> found.add(time.first));
    }
    return found;
  }

  private static Stream<Millisecond> at(Map.@Nullable Entry<Instant, Millisecond> entry) {
    return entry == null ? Stream.empty() : Stream.of(entry.getValue());
  }
}
