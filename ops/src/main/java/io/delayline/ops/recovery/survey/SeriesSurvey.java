package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Collects the series of all sources, with one occurrence of each as its content. Thread-safe. */
public final class SeriesSurvey {
  private static final int MAX_NAMED_SERIES = 10;

  private final RecoveryContext context;
  private final WriteOrder order;

  /** The latest request of each id that has had a series. */
  private final Map<IndexKey, IndexEntry> definitions = new ConcurrentHashMap<>();

  private final Map<RecordPosition, DelayedMessage> occurrences = new ConcurrentHashMap<>();
  private final PositionSet ended = new PositionSet();

  SeriesSurvey(RecoveryContext context, WriteOrder order) {
    this.order = order;
    this.context = context;
  }

  void onItem(ScannedItem item, Table table) {
    if (item instanceof ScannedItem.Entry(IndexEntry entry, var series) && series.isPresent()) {
      onDefinition(entry);
      if (series.get().hasEnded()) {
        ended.add(entry.position());
      }
      if (series.get().endsAt().isAfter(context.waitingFrom())
          && !occurrences.containsKey(entry.position())) {
        table.stores().idIndex().definition(entry).ifPresent(this::onMessage);
      }
    }
  }

  void onMessage(DelayedMessage message) {
    if (Occurrence.is(message)) {
      occurrences.putIfAbsent(RecordPosition.of(message.source()), message);
    }
  }

  /** Includes an unsettled definition, because its first occurrence may be long past. */
  void onRecord(SourceReader.TopicRecord record) {
    if (record.decoded() instanceof IndexedRecord(_, var next)) {
      // Includes an interval that has an occurrence only in the phase that it inherits.
      next.flatMap(DecodedRecord::messageToDeliver).ifPresent(this::onMessage);
    }
    if (record.decoded() instanceof IndexedRecord(IndexEntry entry, _) && entry.isSeries()) {
      onDefinition(entry);
    }
  }

  private void onDefinition(IndexEntry entry) {
    definitions.merge(entry.key(), entry, order.laterBy(IndexEntry::position));
  }

  /** One occurrence of every series, including those that have ended. */
  Collection<DelayedMessage> occurrences() {
    return occurrences.values();
  }

  /** The latest definition of each id, unless a table shows that its series has ended. */
  List<IndexEntry> running() {
    return definitions.values().stream()
        .filter(entry -> !ended.contains(entry.position()))
        .toList();
  }

  /** Describes the running series of which the sources have only an index entry. */
  Optional<String> withoutContent(TableInventory inventory) {
    return describeWithoutContent(
        running().stream()
            .filter(entry -> !occurrences.containsKey(entry.position()))
            .filter(entry -> !inventory.occurrences.containsKey(entry.position())));
  }

  public static Optional<String> describeWithoutContent(Stream<IndexEntry> series) {
    return describe(
        series,
        "No source has the content of %d series, such as %s. Send their definitions again, unless"
            + " you have stopped them.");
  }

  /**
   * Describes the series, unless there are none.
   *
   * @param format receives the number of series, and the first of their names
   */
  static Optional<String> describe(Stream<IndexEntry> series, String format) {
    List<String> names =
        series
            .map(entry ->
                PrintableText.quoted(entry.key().delayId()) + " for " + entry.key().topic())
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            format.formatted(
                names.size(),
                String.join(", ", names.subList(0, Math.min(MAX_NAMED_SERIES, names.size())))));
  }
}
