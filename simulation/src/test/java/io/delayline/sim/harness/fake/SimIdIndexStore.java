package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.feature.requests.index.FakeIdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One process's id index, with simulated latency and faults. It makes the calls of {@code
 * DynamoIdIndexStore}, which keeps a series in three items: its entry, its item in the list, and
 * its stored definition. A failure or another replica can come between any two of those calls.
 */
public final class SimIdIndexStore implements SeriesStore {
  private static final String IN_USE = "definitions";

  /** The most items in a page of a PartiQL statement with several partition keys. */
  private static final int STATEMENT_PAGE = 10;

  /** An entry, with the state that it had when it was read. */
  private record ReadEntry(IndexEntry entry, Optional<SeriesState> state) {}

  private final SimQuery queries;
  private final RemoteCallSimulator calls;
  private final FakeIdIndexStore store;
  private final Map<String, IndexEntry> strayListings;
  private boolean markedInUse;

  public SimIdIndexStore(SimQuery queries) {
    this.queries = queries;
    this.calls = queries.calls();
    this.store = calls.env().table().idIndex();
    this.strayListings = calls.env().table().strayListings();
  }

  @Override
  public void put(IndexEntry entry, Instant expiresAt) {
    if (!entry.isSeries()) {
      write(
          entry.key().toString(), () -> store.put(entry, expiresAt), () -> ItemSizes.entry(entry));
      return;
    }
    writeListing(entry, () -> strayListings.put(listKey(entry), entry));
    if (!update(entry, () -> putIfAbsent(entry, expiresAt))
        && state(entry).filter(state -> state.needsSweep(state.endsAt())).isEmpty()) {
      deleteListing(entry);
    }
  }

  private boolean putIfAbsent(IndexEntry definition, Instant expiresAt) {
    boolean absent = store.state(definition).isEmpty();
    store.put(definition, expiresAt);
    if (calls.env().isDisabled(Safeguard.CONDITIONAL_DEFINITION)) {
      store.reset(definition);
    }
    if (store.state(definition).filter(SeriesState::hasEnded).isEmpty()) {
      strayListings.remove(listKey(definition));
    }
    return absent;
  }

  /** DynamoDB rejects a batch that repeats a key, and the adapter then writes item by item. */
  @Override
  public List<SendOutcome> putAll(List<ExpiringEntry> entries) {
    long keys =
        entries.stream()
            .map(each -> each.entry().kind() + listKey(each.entry()))
            .distinct()
            .count();
    if (keys == entries.size()) {
      return calls.writeAll(
          RemoteOperation.PUT_INDEX_ENTRY,
          entries,
          each -> each.entry().key().toString(),
          each -> store.putAll(List.of(each)),
          each -> ItemSizes.entry(each.entry()));
    }
    var _ = calls.tryCall(RemoteOperation.PUT_INDEX_ENTRY, () -> false);
    return entries.stream().map(each -> putAll(List.of(each)).getFirst()).toList();
  }

  @Override
  public List<IndexEntry> entriesOf(IndexKey key, int limit) {
    return entries(
        key,
        (last, max) ->
            last.map(entry -> entriesAfter(entry, max)).orElseGet(() -> store.entriesOf(key, max)),
        limit);
  }

  /** Each page is a call, is charged for each of its ids, and fails if one of them is throttled. */
  @Override
  public List<IndexEntry> entriesOfAll(List<IndexKey> keys, int limit) {
    PartitionThroughput.Capacity reads = calls.env().table().throughput().reads();
    List<IndexEntry> found = new ArrayList<>();
    while (calls.env().behavior().allowsPartiQl() && found.size() < limit) {
      int size = calls.env().behavior().shortPage(STATEMENT_PAGE).orElse(STATEMENT_PAGE);
      List<IndexEntry> earlier = List.copyOf(found);
      List<IndexEntry> page =
          calls.call(RemoteOperation.READ_INDEX, () -> pageAfter(earlier, keys, size));
      if (!page.stream()
          .map(IndexEntry::key)
          .distinct()
          .allMatch(key -> reads.tryConsume(key.toString(), 0))) {
        throw new ServiceUnavailableException("the partition of an id is at its limit");
      }
      found.addAll(page);
      if (page.size() < size) {
        break;
      }
    }
    return found.stream().limit(limit).toList();
  }

  private List<IndexEntry> pageAfter(List<IndexEntry> earlier, List<IndexKey> keys, int size) {
    List<IndexEntry> page = new ArrayList<>();
    int next = 0;
    if (!earlier.isEmpty()) {
      page.addAll(entriesAfter(earlier.getLast(), size));
      next = keys.indexOf(earlier.getLast().key()) + 1;
    }
    page.addAll(store.entriesOfAll(keys.subList(next, keys.size()), size - page.size()));
    return page;
  }

  /** Requests precede messages in the descending order of sort keys. */
  private List<IndexEntry> entriesAfter(IndexEntry last, int limit) {
    List<IndexEntry> rest =
        new ArrayList<>(store.latest(IndexRange.all(last.key(), last.kind()).before(last), limit));
    if (last.kind() == EntryKind.REQUEST) {
      rest.addAll(store.latest(IndexRange.all(last.key(), EntryKind.MESSAGE), limit - rest.size()));
    }
    return rest;
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    SimQuery.ItemSource<IndexEntry> first =
        (_, _) ->
            calls.env().isDisabled(Safeguard.TOMBSTONES)
                ? List.of()
                : store.earliest(range).stream().toList();
    return entries(range.key(), first, 1).stream().findFirst();
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return entries(range.key(), latestIn(range), limit);
  }

  @Override
  public List<SeriesState> states(IndexRange range, int limit) {
    return query(range.key(), latestIn(range), limit).stream()
        .flatMap(item -> item.state().stream())
        .toList();
  }

  private SimQuery.ItemSource<IndexEntry> latestIn(IndexRange range) {
    return (last, max) -> store.latest(last.map(range::before).orElse(range), max);
  }

  private List<IndexEntry> entries(
      IndexKey key, SimQuery.ItemSource<IndexEntry> source, int limit) {
    return query(key, source, limit).stream().map(ReadEntry::entry).toList();
  }

  private List<ReadEntry> query(IndexKey key, SimQuery.ItemSource<IndexEntry> source, int limit) {
    var request =
        new SimQuery.Request<ReadEntry>(
            RemoteOperation.READ_INDEX,
            key.toString(),
            /* consistent= */ true,
            (last, max) ->
                source.after(last.map(ReadEntry::entry), max).stream()
                    .map(entry ->
                        new ReadEntry(
                            entry, entry.isSeries() ? store.state(entry) : Optional.empty()))
                    .toList(),
            item ->
                item.state().isPresent()
                    ? seriesBytes(item.entry())
                    : ItemSizes.entry(item.entry()));
    return queries.read(request, limit);
  }

  @Override
  public Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    return update(
        definition,
        () -> {
          boolean again =
              store.state(definition).filter(state -> state.claimed().equals(due)).isPresent();
          if (again && calls.env().isDisabled(Safeguard.REPEATED_CLAIM)) {
            return Optional.empty();
          }
          return store.claim(
              definition, due, calls.env().isDisabled(Safeguard.CLAIM_TOKENS) ? "" : token, now);
        });
  }

  @Override
  public Optional<SeriesState> end(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    Optional<SeriesState> ended = lowerEnd(definition, endsAt, expiresAt);
    unlist(definition);
    return ended;
  }

  @Override
  public Optional<SeriesState> stop(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    Optional<SeriesState> stopped = lowerEnd(definition, endsAt, expiresAt);
    if (stopped.filter(state -> state.needsSweep(endsAt)).isEmpty()) {
      unlist(definition);
    }
    return stopped;
  }

  private Optional<SeriesState> lowerEnd(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return update(
            definition,
            () ->
                store
                    .state(definition)
                    .filter(state -> state.endsAt().isAfter(endsAt))
                    .flatMap(_ -> {
                      keepListing(definition);
                      return store.lowerEndOnly(definition, endsAt, expiresAt);
                    }))
        .or(() -> state(definition));
  }

  private void unlist(IndexEntry definition) {
    deleteDefinition(definition);
    deleteListing(definition);
  }

  /** The fake store lists a series only while it runs or has a stored definition. */
  private void keepListing(IndexEntry definition) {
    store
        .state(definition)
        .filter(state -> !state.hasEnded() || store.definition(definition).isPresent())
        .ifPresent(state -> strayListings.put(listKey(definition), state.definition()));
  }

  private void deleteDefinition(IndexEntry definition) {
    write(
        definitionKey(definition),
        () -> {
          keepListing(definition);
          store.deleteDefinition(definition);
        },
        () -> store.definition(definition).map(ItemSizes::definition).orElse(0));
  }

  private void deleteListing(IndexEntry definition) {
    writeListing(definition, () -> strayListings.remove(listKey(definition)));
  }

  private void writeListing(IndexEntry definition, Runnable effect) {
    write(
        listPartition(shardOf(definition)),
        effect,
        () ->
            Optional.ofNullable(strayListings.get(listKey(definition)))
                .map(ItemSizes::listing)
                .orElse(0));
  }

  @Override
  public void startAfter(IndexEntry definition, Instant due) {
    var _ =
        update(
            definition,
            () -> {
              if (!calls.env().isDisabled(Safeguard.INHERITED_CLAIMS)) {
                store.startAfter(definition, due);
              }
              return true;
            });
  }

  @Override
  public Optional<String> token(IndexEntry definition) {
    throw new IllegalStateException("only a recovery reads a token");
  }

  @Override
  public Optional<SeriesState> state(IndexEntry definition) {
    return calls.read(
        RemoteOperation.READ_INDEX,
        definition.key().toString(),
        () -> store.state(definition),
        _ -> seriesBytes(definition));
  }

  @Override
  public List<IndexEntry> list(Optional<String> topic, Optional<IndexEntry> after, int limit) {
    throw new IllegalStateException("only an operator lists series");
  }

  @Override
  public List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit) {
    var request =
        new SimQuery.Request<IndexEntry>(
            RemoteOperation.READ_INDEX,
            listPartition(shard),
            /* consistent= */ false,
            (last, max) -> listed(shard, last.or(() -> after), max),
            ItemSizes::listing);
    return queries.read(request, limit);
  }

  private List<IndexEntry> listed(int shard, Optional<IndexEntry> after, int limit) {
    TreeMap<String, IndexEntry> items = new TreeMap<>();
    Stream.concat(
            store.listShard(shard, after, limit).stream(),
            strayListings.values().stream().filter(stray -> shardOf(stray) == shard))
        .forEach(definition -> items.put(listKey(definition), definition));
    return List.copyOf(
        items.tailMap(after.map(SimIdIndexStore::listKey).orElse(""), false).values());
  }

  /** The definition becomes visible with the update of its entry, which announces it. */
  @Override
  public Optional<SeriesState> putDefinition(DelayedMessage occurrence) {
    if (!markedInUse) {
      write(IN_USE, () -> {}, () -> 0);
      markedInUse = true;
    }
    IndexEntry definition = SeriesStore.entryOf(occurrence);
    int bytes = ItemSizes.definition(occurrence);
    write(definitionKey(definition), () -> {}, () -> bytes);
    Optional<SeriesState> stored = update(definition, () -> store.putDefinition(occurrence));
    if (stored.isEmpty()) {
      deleteDefinition(definition);
    }
    return stored;
  }

  @Override
  public Optional<DelayedMessage> definition(IndexEntry definition) {
    return calls.read(
        RemoteOperation.READ_INDEX,
        definitionKey(definition),
        () -> store.definition(definition),
        found -> found.map(ItemSizes::definition).orElse(0));
  }

  @Override
  public boolean hasStoredDefinitions() {
    return calls.read(RemoteOperation.READ_INDEX, IN_USE, store::hasStoredDefinitions);
  }

  /** The update's condition covers less of the state than the read before it. */
  @Override
  public boolean markContinued(SeriesState seen, Instant now) {
    IndexEntry definition = seen.definition();
    return state(definition).filter(seen::equals).isPresent()
        && update(
            definition,
            () ->
                store
                    .state(definition)
                    .filter(state ->
                        state.claimed().equals(seen.claimed())
                            && state.endsAt().equals(seen.endsAt())
                            && state
                                .continuation()
                                .continuedAt()
                                .equals(seen.continuation().continuedAt()))
                    .map(state -> store.markContinued(state, now))
                    .orElse(false));
  }

  private <T> T update(IndexEntry definition, Supplier<T> update) {
    return calls.write(
        RemoteOperation.PUT_INDEX_ENTRY,
        definition.key().toString(),
        update,
        () -> seriesBytes(definition));
  }

  private void write(String key, Runnable effect, LongSupplier storedBytes) {
    var _ =
        calls.write(
            RemoteOperation.PUT_INDEX_ENTRY,
            key,
            () -> {
              effect.run();
              return true;
            },
            storedBytes);
  }

  private long seriesBytes(IndexEntry definition) {
    return store
        .state(definition)
        .map(state -> ItemSizes.series(state, store.token(definition)))
        .orElse(0);
  }

  private static String definitionKey(IndexEntry definition) {
    return "definition#" + definition.key();
  }

  private static String listPartition(int shard) {
    return "series#" + shard;
  }

  /** The same shard as in the fake store. */
  private static int shardOf(IndexEntry definition) {
    return Math.floorMod(definition.key().hashCode(), LIST_SHARDS);
  }

  private static String listKey(IndexEntry entry) {
    return entry.key().topic() + "#" + entry.key().delayId() + " " + entry.order();
  }
}
