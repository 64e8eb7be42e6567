package io.delayline.ops.fact.id;

import io.delayline.feature.requests.index.IdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.order.WriteOrder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Read-only lookup in the id index. */
record IdIndexQuery(IdIndexStore store, WriteOrder offsets) {
  /**
   * Returns the {@code limit} most recently written messages of an id, latest first. Replacements
   * that are older than the last {@code limit} requests are omitted, and so are all definitions but
   * the latest, of which every start of an application can add one.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the table is unavailable
   */
  List<IndexedMessage> latest(IndexKey key, int limit) {
    return latestOf(entries(key, limit), limit);
  }

  /** Like {@link #latest}, for the result of {@link #entries}. */
  static List<IndexedMessage> latestOf(List<IndexEntry> entries, int limit) {
    List<IndexedMessage> all =
        entries.reversed().stream().flatMap(entry -> entry.message().stream()).toList();
    Optional<IndexedMessage> definition = all.stream().filter(IndexedMessage::series).findFirst();
    return all.stream()
        .filter(message -> !message.series() || definition.equals(Optional.of(message)))
        .limit(limit)
        .toList();
  }

  /** Returns the last {@code limit} entries of each kind, earliest first. */
  List<IndexEntry> entries(IndexKey key, int limit) {
    List<IndexEntry> entries = store.entriesOf(key, limit);
    if (entries.size() >= limit) {
      entries =
          Stream.of(IndexEntry.EntryKind.values())
              .flatMap(kind -> store.latest(IndexRange.all(key, kind), limit).stream())
              .toList();
    }
    return entries.stream().sorted(new IndexOrder(entries, offsets)).toList();
  }
}
