package io.delayline.ops.fact.id;

import io.delayline.feature.requests.index.IdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.order.WriteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Read-only lookup in the id index. */
public record IdIndexQuery(IdIndexStore store, WriteOrder offsets) {
  /** DynamoDB's limit for one statement. */
  private static final int MAX_SHARED_IDS = 50;

  /**
   * Entries of one id, in no particular order.
   *
   * @param isPartial whether the id may have more
   */
  public record Entries(List<IndexEntry> list, boolean isPartial) {}

  /**
   * Returns all entries of each of many different ids, or at least its latest {@code limit}. The
   * ids share their calls if the table allows that.
   */
  static Map<IndexKey, Entries> ofAll(IdIndexStore store, List<IndexKey> keys, int limit) {
    Map<IndexKey, Entries> found = new ConcurrentHashMap<>();
    ConcurrentReads.forEach(
        keys.stream().gather(Gatherers.windowFixed(MAX_SHARED_IDS)).toList(),
        group -> found.putAll(shared(store, group, MAX_SHARED_IDS * limit)));
    ConcurrentReads.forEach(
        keys.stream().filter(key -> !found.containsKey(key)).toList(),
        key -> {
          List<IndexEntry> entries = store.entriesOf(key, limit);
          found.put(key, new Entries(entries, entries.size() >= limit));
        });
    return found;
  }

  /** Returns no ids unless one read has shown all their entries. */
  private static Map<IndexKey, Entries> shared(IdIndexStore store, List<IndexKey> keys, int limit) {
    Map<IndexKey, Entries> found = new HashMap<>();
    try {
      store
          .entriesOfAll(keys, limit)
          .filter(all -> all.size() < limit)
          .map(all -> all.stream().collect(Collectors.groupingBy(IndexEntry::key)))
          .ifPresent(byId ->
              keys.forEach(
                  key -> found.put(key, new Entries(byId.getOrDefault(key, List.of()), false))));
    } catch (ServiceUnavailableException _) {
      // The queries have more attempts, and report a failure that lasts.
    }
    return found;
  }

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
