package io.delayline.ops.pending;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.PositionSet;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.InstantParser;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;

/**
 * Tells whether an overdue message has arrived, from its target and the dead-letter topics. It
 * reads a topic when it is first asked about. Thread-safe.
 */
final class DeliveredMessages {

  /** Covers the time between a delivery and its offset commit, and the clocks' differences. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  private final Optional<PendingKafka> kafka;
  private final Set<String> deadLetterTopics;
  private final SearchRange range;
  private final Map<String, Boolean> missingTargets = new ConcurrentHashMap<>();

  /** A delivery is noted with its due time, because occurrences share their record. */
  private final Map<String, PositionSet> byTopic = new ConcurrentHashMap<>();

  DeliveredMessages(Optional<PendingKafka> kafka, Set<String> deadLetterTopics, SearchRange range) {
    this.kafka = kafka;
    this.deadLetterTopics = deadLetterTopics;
    this.range = range;
  }

  /**
   * Returns whether a message is still to be delivered, or may be.
   *
   * @param isUntouched whether no replica has committed the record, or promoted the row
   */
  boolean isOutstanding(DelayedMessage message, boolean isUntouched) {
    String target = message.target().topic();
    if (message.due().isAfter(range.now())) {
      return true;
    } else if (!isUntouched && message.due().isBefore(range.stalledSince()) && !isMissing(target)) {
      return false;
    }
    var record = RecordPosition.of(message.source());
    return !outputsIn(target).contains(new RecordPosition(message.due(), record.origin()))
        && deadLetterTopics.stream().noneMatch(topic -> outputsIn(topic).contains(record));
  }

  private boolean isMissing(String target) {
    return kafka.isPresent() && missingTargets.computeIfAbsent(target, kafka.get()::isMissing);
  }

  private PositionSet outputsIn(String topic) {
    return byTopic.computeIfAbsent(topic, this::read);
  }

  private PositionSet read(String topic) {
    var outputs = new PositionSet();
    Instant since = SearchRange.min(range.from(), range.stalledSince()).minus(MARGIN);
    String time =
        deadLetterTopics.contains(topic) ? HeaderNames.DELAYED_CREATED : HeaderNames.DELAYED_UNTIL;
    try {
      kafka.ifPresent(cluster ->
          cluster.read(topic, since, record -> positionOf(record, time).ifPresent(outputs::add)));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException _) {
      return outputs; // A duplicate is better than a loss, and overdue messages are marked.
    }
    return outputs;
  }

  private static Optional<RecordPosition> positionOf(SourceRecord output, String timeHeader) {
    Optional<Instant> time =
        Header.lastText(output.headers(), timeHeader).flatMap(InstantParser::parse);
    return Header.lastText(output.headers(), HeaderNames.DELAYED_ORIGIN)
        .flatMap(RecordOrigin::parse)
        .flatMap(origin -> time.map(instant -> new RecordPosition(instant, origin)));
  }
}
