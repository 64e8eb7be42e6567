package io.delayline.ops.deadletter;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.TopicScanner;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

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

  static PositionLookup of(Consumer<byte[], byte[]> consumer, Set<String> delayTopics) {
    return new PositionLookup(origin -> {
      try {
        consumer.unsubscribe(); // The previous read left its partition paused.
        return delayTopics.contains(origin.topic())
            ? new TopicScanner(consumer, origin.topic()).readAt(origin.partition(), origin.offset())
            : Optional.empty();
      } catch (AuthorizationException | ConfigurationException unreadable) {
        return Optional.empty(); // A resend needs only the permission to write to the delay topic.
      }
    });
  }

  /**
   * Returns a lookup that skips the partitions that it cannot read. It is fastest if records are
   * looked up in offset order.
   */
  static PositionLookup bestEffort(RecordReader reader, Set<String> delayTopics) {
    Set<TopicPartition> unreadable = new HashSet<>();
    return new PositionLookup(origin -> {
      var partition = new TopicPartition(origin.topic(), origin.partition());
      try {
        return delayTopics.contains(origin.topic()) && !unreadable.contains(partition)
            ? reader.read(origin)
            : Optional.empty();
      } catch (ServiceUnavailableException e) {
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

  /** Returns the timestamps that relative due times count from, by the dead letters' positions. */
  Map<RecordOrigin, Instant> timestamps(List<DeadLetterMetadata> letters) {
    Map<RecordOrigin, Instant> timestamps = new HashMap<>();
    letters.stream()
        .filter(letter -> letter.record().isRelative())
        .flatMap(
            letter -> RecordOrigin.parse(letter.origin()).map(at -> Map.entry(at, letter)).stream())
        .sorted(Map.Entry.comparingByKey(OFFSET_ORDER))
        .forEach(each ->
            find(each.getValue())
                // Excludes a position that is a request's limit rather than the record's own.
                .filter(order -> order.origin().equals(each.getKey()))
                .ifPresent(order -> timestamps.put(each.getValue().position(), order.timestamp())));
    return timestamps;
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
