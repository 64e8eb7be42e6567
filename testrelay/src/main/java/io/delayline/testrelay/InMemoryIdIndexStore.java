package io.delayline.testrelay;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.series.ClaimRule;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the id index in memory. Nothing expires. Thread-safe. */
final class InMemoryIdIndexStore implements SeriesStore {
  private static final Comparator<IndexEntry> LIST_ORDER =
      Comparator.comparing(
          entry -> entry.key().topic() + "#" + entry.key().delayId() + " " + entry.order());

  /**
   * An entry with its attributes.
   *
   * @param series empty unless the entry is a definition
   * @param token the token of the latest claim
   * @param definition the stored definition, while the series is listed
   */
  private record Item(
      IndexEntry entry,
      Optional<SeriesState> series,
      Optional<String> token,
      Optional<DelayedMessage> definition) {}

  private final Map<IndexRange, NavigableMap<String, Item>> groups = new LinkedHashMap<>();
  private final Set<IndexRange> groupsWithSeries = new HashSet<>();
  private int size;
  private boolean hasStoredDefinitions;

  @Override
  public synchronized void put(IndexEntry entry, Instant expiresAt) {
    if (!entry.isSeries()) {
      putItem(new Item(entry, Optional.empty(), Optional.empty(), Optional.empty()));
    } else if (state(entry).isEmpty()) {
      var state = new SeriesState(entry, Instant.EPOCH, Instant.EPOCH, SeriesState.OPEN);
      putItem(new Item(entry, Optional.of(state), Optional.empty(), Optional.empty()));
    }
  }

  @Override
  public synchronized List<SendOutcome> putAll(List<ExpiringEntry> entries) {
    entries.forEach(each -> put(each.entry(), each.expiresAt()));
    return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public synchronized List<IndexEntry> entriesOf(IndexKey key, int limit) {
    return Stream.of(IndexEntry.EntryKind.REQUEST, IndexEntry.EntryKind.MESSAGE)
        .flatMap(kind -> itemsIn(IndexRange.all(key, kind)).reversed().stream())
        .limit(limit)
        .map(Item::entry)
        .toList();
  }

  @Override
  public synchronized Optional<List<IndexEntry>> entriesOfAll(List<IndexKey> keys, int limit) {
    return Optional.of(
        keys.stream().flatMap(key -> entriesOf(key, limit).stream()).limit(limit).toList());
  }

  @Override
  public synchronized Optional<IndexEntry> earliest(IndexRange range) {
    return itemsIn(range).stream().findFirst().map(Item::entry);
  }

  @Override
  public synchronized List<IndexEntry> latest(IndexRange range, int limit) {
    return itemsIn(range).reversed().stream().limit(limit).map(Item::entry).toList();
  }

  @Override
  public synchronized Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    return state(definition)
        .filter(state ->
            state.claimed().equals(due)
                ? token(definition).equals(Optional.of(token))
                : ClaimRule.admits(state, due, now))
        .map(state ->
            save(
                new SeriesState(
                    state.definition(),
                    due,
                    state.startsAfter(),
                    state.endsAt(),
                    state.continuation().withClaimedAt(now.isAfter(due) ? now : Instant.EPOCH)),
                Optional.of(token)));
  }

  @Override
  public synchronized Optional<SeriesState> end(
      IndexEntry definition, Instant endsAt, Instant expiresAt) {
    Optional<SeriesState> ended = lowerEnd(definition, endsAt);
    ended.ifPresent(state -> save(state, state.continuation(), Optional.empty()));
    return ended;
  }

  @Override
  public synchronized Optional<SeriesState> stop(
      IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return lowerEnd(definition, endsAt)
        .filter(state -> state.needsSweep(endsAt))
        .or(() -> end(definition, endsAt, expiresAt));
  }

  private Optional<SeriesState> lowerEnd(IndexEntry definition, Instant endsAt) {
    return state(definition)
        .map(state ->
            state.endsAt().isAfter(endsAt)
                ? save(
                    new SeriesState(
                        state.definition(),
                        state.claimed(),
                        state.startsAfter(),
                        endsAt,
                        state.continuation()),
                    token(definition))
                : state);
  }

  @Override
  public synchronized void startAfter(IndexEntry definition, Instant due) {
    state(definition)
        .ifPresent(state ->
            save(
                new SeriesState(
                    state.definition(), state.claimed(), due, state.endsAt(), state.continuation()),
                token(definition)));
  }

  @Override
  public synchronized List<SeriesState> states(IndexRange range, int limit) {
    return latest(range, limit).stream().flatMap(entry -> state(entry).stream()).toList();
  }

  @Override
  public synchronized List<IndexEntry> list(
      Optional<String> topic, Optional<IndexEntry> after, int limit) {
    return running(
        definition -> topic.map(definition.key().topic()::equals).orElse(true), after, limit);
  }

  @Override
  public synchronized List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit) {
    return running(
        definition -> Math.floorMod(definition.key().hashCode(), LIST_SHARDS) == shard,
        after,
        limit);
  }

  private List<IndexEntry> running(
      Predicate<IndexEntry> wanted, Optional<IndexEntry> after, int limit) {
    return groupsWithSeries.stream()
        .flatMap(group -> Objects.requireNonNull(groups.get(group)).values().stream())
        .filter(item ->
            item.definition().isPresent()
                || item.series().filter(state -> !state.hasEnded()).isPresent())
        .map(Item::entry)
        .filter(wanted)
        .filter(definition -> after.isEmpty() || LIST_ORDER.compare(definition, after.get()) > 0)
        .sorted(LIST_ORDER)
        .limit(limit)
        .toList();
  }

  @Override
  public synchronized Optional<SeriesState> putDefinition(DelayedMessage occurrence) {
    IndexEntry entry = SeriesStore.entryOf(occurrence);
    state(entry)
        .filter(state -> !state.hasEnded())
        .ifPresent(state ->
            save(state, state.continuation().withDefinitionStored(), Optional.of(occurrence)));
    return state(entry).filter(state -> !state.hasEnded());
  }

  @Override
  public synchronized Optional<DelayedMessage> definition(IndexEntry definition) {
    return item(definition).flatMap(Item::definition);
  }

  @Override
  public synchronized boolean hasStoredDefinitions() {
    return hasStoredDefinitions;
  }

  @Override
  public synchronized boolean markContinued(SeriesState seen, Instant now) {
    IndexEntry entry = seen.definition();
    boolean unchanged = state(entry).equals(Optional.of(seen));
    if (unchanged) {
      save(seen, seen.continuation().continued(now, token(entry)), definition(entry));
    }
    return unchanged;
  }

  @Override
  public synchronized Optional<SeriesState> state(IndexEntry definition) {
    return item(definition).flatMap(Item::series);
  }

  /** Returns the token of the latest claim. */
  @Override
  public synchronized Optional<String> token(IndexEntry definition) {
    return item(definition).flatMap(Item::token);
  }

  private void putItem(Item item) {
    IndexEntry entry = item.entry();
    var group = groups.computeIfAbsent(groupOf(entry), _ -> new TreeMap<>());
    if (item.series().isPresent() || item.definition().isPresent()) {
      groupsWithSeries.add(groupOf(entry));
    }
    hasStoredDefinitions |= item.definition().isPresent();
    if (group.put(entry.sortKey(), item) == null) {
      size++;
    }
  }

  public synchronized int size() {
    return size;
  }

  private SeriesState save(SeriesState state, Optional<String> token) {
    Optional<DelayedMessage> definition = definition(state.definition());
    putItem(new Item(state.definition(), Optional.of(state), token, definition));
    return state;
  }

  private void save(
      SeriesState old, SeriesContinuation continuation, Optional<DelayedMessage> definition) {
    IndexEntry entry = old.definition();
    var state =
        new SeriesState(entry, old.claimed(), old.startsAfter(), old.endsAt(), continuation);
    putItem(new Item(entry, Optional.of(state), token(entry), definition));
  }

  private Optional<Item> item(IndexEntry entry) {
    return Optional.ofNullable(groups.get(groupOf(entry))).map(group -> group.get(entry.sortKey()));
  }

  private SequencedCollection<Item> itemsIn(IndexRange range) {
    String lowest = range.lower() + "$"; // Sorts after the keys of the entries with that order.
    if (lowest.compareTo(range.upper()) > 0) {
      return List.of();
    }
    return groups
        .getOrDefault(IndexRange.all(range.key(), range.kind()), new TreeMap<>())
        .subMap(lowest, false, range.upper(), false)
        .sequencedValues();
  }

  private static IndexRange groupOf(IndexEntry entry) {
    return IndexRange.all(entry.key(), entry.kind());
  }
}
