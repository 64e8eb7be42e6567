package io.delayline.ops.action.resend;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out when the record in a dead letter was written.
 *
 * @param originals reads from the delay topics, for dead letters that have no timestamp
 */
record PositionLookup(RecordReader originals) {
  static final Comparator<RecordOrigin> OFFSET_ORDER =
      Comparator.comparing(RecordOrigin::topic)
          .thenComparingInt(RecordOrigin::partition)
          .thenComparingLong(RecordOrigin::offset);

  /** The relay accepts a request with a timestamp this far in the future. */
  private static final Duration MAX_TIMESTAMP_AHEAD = Duration.ofMinutes(1);

  /**
   * Returns a lookup that skips the partitions that it cannot read. It is fastest if records are
   * looked up in offset order.
   */
  static PositionLookup bestEffort(RecordReader reader, Set<String> delayTopics) {
    Set<SourcePartition> unreadable = new HashSet<>();
    return new PositionLookup(origin -> {
      var partition = SourcePartition.of(origin);
      try {
        return delayTopics.contains(origin.topic()) && !unreadable.contains(partition)
            ? reader.read(origin)
            : Optional.empty();
      } catch (ServiceUnavailableException | ConfigurationException _) {
        unreadable.add(partition);
        return Optional.empty();
      }
    });
  }

  /** Returns a lookup that stops reading original records once the given time has elapsed. */
  PositionLookup within(Duration time) {
    Deadline deadline = Deadline.after(time);
    return new PositionLookup(
        origin -> deadline.hasPassed() ? Optional.empty() : originals.read(origin));
  }

  /** Returns the results of {@link #find} by the dead letters' positions. */
  Map<RecordOrigin, RecordPosition> findAll(List<DeadLetterMetadata> letters) {
    Map<RecordOrigin, RecordPosition> found = new HashMap<>();
    letters.stream()
        .flatMap(
            letter -> RecordOrigin.parse(letter.origin()).map(at -> Map.entry(at, letter)).stream())
        .sorted(Map.Entry.comparingByKey(OFFSET_ORDER))
        .map(Map.Entry::getValue)
        .forEach(letter -> find(letter).ifPresent(at -> found.put(letter.position(), at)));
    return found;
  }

  /** Returns empty if the original is gone, or if its timestamp cannot be the time of writing. */
  Optional<RecordPosition> find(DeadLetterMetadata letter) {
    return letter
        .record()
        .written()
        .or(() ->
            RecordOrigin.parse(letter.origin())
                .flatMap(originals::read)
                .filter(letter.record()::hasContentOf) // Another record may have that offset now.
                .map(RecordPosition::of))
        .filter(order ->
            !order.timestamp().isBefore(MessageId.EARLIEST_DUE)
                && !order.timestamp().isAfter(letter.time().plus(MAX_TIMESTAMP_AHEAD)));
  }
}
