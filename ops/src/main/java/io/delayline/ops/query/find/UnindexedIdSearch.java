package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.order.TotalWriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/**
 * What the delay topics and the events say about an id whose target has no id index.
 *
 * @param records the messages that the delay topics retain, latest first
 * @param otherDueTimes those that events name in other seconds, latest first
 * @param checked the sources that were read completely
 */
record UnindexedIdSearch(
    List<IndexedMessage> records,
    List<Instant> otherDueTimes,
    List<String> checked,
    List<String> warnings) {

  /** Bounds the memory for an id that is used again and again. */
  private static final int MAX_RECORDS = 1_000;

  static UnindexedIdSearch run(FindSources sources, IndexKey key, FindOptions options) {
    Optional<Instant> since = Optional.ofNullable(options.since());
    List<String> checked = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    Deque<IndexedMessage> records = new ArrayDeque<>();
    var _ = sources.kafka().isMissing(key.topic()); // Fails within seconds without Kafka.
    try {
      if (sources.scanIds(
          Set.of(key),
          since,
          ScanLimit.of(options.scanTime()),
          (_, record) -> collect(record, records))) {
        checked.add("the delay topics");
      } else {
        warnings.add(MessageStatusText.DELAY_TOPICS_TIMED_OUT);
      }
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warnings.add(MessageStatusText.unchecked("the delay topics", String.valueOf(e.getMessage())));
    }
    var events = new EventHistory(key.topic(), key.delayId(), null);
    if (sources.config().cancellation().eventsTopic().isPresent()) {
      List<String> notes = events.read(sources, since, options.scanTime());
      if (events.isComplete()) {
        checked.add("the events");
      } else {
        warnings.addAll(notes);
      }
    }
    Set<Long> seconds =
        records.stream()
            .map(each -> each.due().getEpochSecond())
            .collect(Collectors.toCollection(HashSet::new));
    var order =
        TotalWriteOrder.of(
            sources.arrivals().writeOrder(),
            records.stream().map(IndexedMessage::position).toList());
    return new UnindexedIdSearch(
        records.stream()
            .sorted(Comparator.comparing(IndexedMessage::position, order.reversed()))
            .toList(),
        events.dueTimes().reversed().stream()
            .filter(due -> seconds.add(due.getEpochSecond()))
            .toList(),
        checked,
        warnings);
  }

  private static boolean collect(DecodedRecord record, Deque<IndexedMessage> records) {
    record.messageToDeliver().ifPresent(message -> records.addLast(Withdrawals.identify(message)));
    if (records.size() > MAX_RECORDS) {
      records.removeFirst();
    }
    return true;
  }
}
