package io.delayline.ops.query.pending;

import io.delayline.config.Config;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.InstantParser;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Tells whether an overdue message has arrived, from its target and the dead-letter topics. It
 * reads a topic when it is first asked about. Thread-safe.
 */
final class DeliveredMessages {

  /** Covers the time between a delivery and its offset commit, and the clocks' differences. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** Such a recent message can be on its way, whatever its target shows. */
  private static final Duration DELIVERY_TIME = Duration.ofSeconds(3);

  /** An odd number without a pattern, from the golden ratio. */
  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  /** How much a topic shows of what was written to it. */
  private enum Coverage {
    ALL,
    PART,
    NO_TOPIC
  }

  /**
   * What the replicas have written to a topic.
   *
   * @param hashes sorted. A delivery counts with its due time, because occurrences share a record.
   */
  @SuppressWarnings("ArrayRecordComponent") // A burst has millions.
  private record Outputs(long[] hashes, Coverage coverage) {
    boolean has(RecordOrigin origin, Instant time) {
      return Arrays.binarySearch(hashes, hash(origin, time)) >= 0;
    }
  }

  private final Optional<PendingKafka> kafka;
  private final Set<String> deadLetterTopics;
  private final Duration targetGrace;
  private final SearchRange range;
  private final Consumer<String> notes;
  private final Map<String, Outputs> byTopic = new ConcurrentHashMap<>();

  DeliveredMessages(
      Optional<PendingKafka> kafka, Config config, SearchRange range, Consumer<String> notes) {
    this.kafka = kafka;
    this.deadLetterTopics = config.deadLetterTopics();
    this.targetGrace = config.rules().targetGrace();
    this.range = range;
    this.notes = notes;
  }

  /**
   * Returns whether a message is still to be delivered, or may be.
   *
   * @param isUntouched whether no replica has committed the record, or promoted the row
   */
  boolean isOutstanding(DelayedMessage message, boolean isUntouched) {
    if (message.due().isAfter(range.now())) {
      return true;
    }
    SourceRecord record = message.source();
    return !outputsIn(message.target().topic()).has(record.origin(), message.due())
        && deadLetterTopics.stream()
            .noneMatch(topic -> outputsIn(topic).has(record.origin(), record.timestamp()))
        && (isUntouched || isLate(message));
  }

  /** Decides about an overdue message that was not found. */
  private boolean isLate(DelayedMessage message) {
    String target = message.target().topic();
    Instant deliverable = SearchRange.max(message.due(), message.source().timestamp());
    Duration lateness = Duration.between(deliverable, range.stalledSince());
    Optional<String> partial =
        Stream.concat(Stream.of(target), deadLetterTopics.stream())
            .filter(topic -> outputsIn(topic).coverage() == Coverage.PART)
            .findFirst();
    if (deliverable.plus(DELIVERY_TIME).isAfter(range.now())) {
      return true;
    } else if (outputsIn(target).coverage() == Coverage.NO_TOPIC) {
      return lateness.compareTo(targetGrace) <= 0; // An earlier one went to a topic that is gone.
    } else if (partial.isPresent()) {
      notes.accept(
          "The topic %s does not show which overdue messages have arrived, so some can be missing or have arrived already. It needs Read and DescribeConfigs, no compaction, and a retention of two hours."
              .formatted(partial.get()));
      return !lateness.isPositive();
    } else if (range.omitsEarlier() && lateness.compareTo(SearchRange.OVERDUE.dividedBy(2)) > 0) {
      notes.accept(
          "Messages for %s have been overdue for a long time, and any that were due before %s are missing. Try again when that target gets its messages."
              .formatted(target, range.from()));
    }
    return true;
  }

  private Outputs outputsIn(String topic) {
    return byTopic.computeIfAbsent(topic, this::read);
  }

  private Outputs read(String topic) {
    LongStream.Builder hashes = LongStream.builder();
    Instant since = SearchRange.min(range.from(), range.stalledSince()).minus(MARGIN);
    String time =
        deadLetterTopics.contains(topic) ? HeaderNames.DELAYED_CREATED : HeaderNames.DELAYED_UNTIL;
    Coverage coverage = Coverage.PART;
    try {
      if (kafka.filter(cluster -> cluster.isMissing(topic)).isPresent()) {
        coverage = Coverage.NO_TOPIC;
      } else if (kafka.isPresent()) {
        kafka.get().read(topic, since, record -> hashOf(record, time).ifPresent(hashes::add));
        coverage = kafka.get().keepsAllSince(topic, since) ? Coverage.ALL : Coverage.PART;
      }
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      coverage = Coverage.PART;
    }
    long[] sorted = hashes.build().toArray();
    Arrays.sort(sorted);
    return new Outputs(sorted, coverage);
  }

  private static Optional<Long> hashOf(SourceRecord output, String timeHeader) {
    Optional<Instant> time =
        Header.lastText(output.headers(), timeHeader).flatMap(InstantParser::parse);
    return Header.lastText(output.headers(), HeaderNames.DELAYED_ORIGIN)
        .flatMap(RecordOrigin::parse)
        .flatMap(origin -> time.map(instant -> hash(origin, instant)));
  }

  private static long hash(RecordOrigin origin, Instant time) {
    long partition = origin.topic().hashCode() * HASH_FACTOR + origin.partition();
    return (partition * HASH_FACTOR + origin.offset()) * HASH_FACTOR + time.toEpochMilli();
  }
}
