package io.delayline.feature.requests.index;

import io.delayline.feature.requests.series.InMemoryIdIndexStore;
import io.delayline.feature.requests.series.SeriesState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds call counts, expiry and copying to the in-memory id index. */
public final class FakeIdIndexStore extends InMemoryIdIndexStore {
  private int writes;
  private int reads;
  private int entriesRead;

  public synchronized int writes() {
    return writes;
  }

  public synchronized int reads() {
    return reads;
  }

  public synchronized int entriesRead() {
    return entriesRead;
  }

  /** Returns every series that has an entry, sorted by target and id. */
  public synchronized List<SeriesState> allSeries() {
    return items().stream()
        .flatMap(item -> item.series().stream())
        .sorted(Comparator.comparing(SeriesState::definition, LIST_ORDER))
        .toList();
  }

  public synchronized Map<IndexEntry, Instant> expiries() {
    Map<IndexEntry, Instant> expiries = new HashMap<>();
    items().forEach(item -> item.expiresAt().ifPresent(time -> expiries.put(item.entry(), time)));
    return expiries;
  }

  /** Gives a series its initial state, as an unconditional write would. */
  public synchronized void reset(IndexEntry definition) {
    var state = new SeriesState(definition, Instant.EPOCH, Instant.EPOCH, SeriesState.OPEN);
    putItem(new Item(definition, Optional.of(state), Optional.empty(), Optional.empty()));
  }

  /** The first step of {@link #end} and {@link #stop}, which keeps the stored definition. */
  public synchronized Optional<SeriesState> lowerEndOnly(
      IndexEntry definition, Instant endsAt, Instant expiresAt) {
    writes++;
    return lowerEnd(definition, endsAt, expiresAt);
  }

  /** Deletes the stored definition of a series, and leaves its entry as it is. */
  public synchronized void deleteDefinition(IndexEntry definition) {
    var _ = super.end(definition, SeriesState.OPEN, Instant.EPOCH);
  }

  /** Deletes the entries whose TTL has passed. */
  public synchronized void expire(Instant now) {
    restore(
        items().stream().filter(item -> item.expiresAt().filter(now::isAfter).isEmpty()).toList());
  }

  /** Replaces the contents with the result of {@link #items}, as restoring a backup does. */
  public synchronized void restore(List<Item> items) {
    clear();
    items.forEach(this::putItem);
  }

  @Override
  public synchronized void put(IndexEntry entry, Instant expiresAt) {
    writes++;
    super.put(entry, expiresAt);
  }

  @Override
  public synchronized Optional<IndexEntry> earliest(IndexRange range) {
    Optional<IndexEntry> found = super.earliest(range);
    reads++;
    entriesRead += found.isPresent() ? 1 : 0;
    return found;
  }

  @Override
  public synchronized List<IndexEntry> entriesOf(IndexKey key, int limit) {
    List<IndexEntry> found = super.entriesOf(key, limit);
    reads++;
    entriesRead += found.size();
    return found;
  }

  @Override
  public synchronized List<IndexEntry> latest(IndexRange range, int limit) {
    List<IndexEntry> found = super.latest(range, limit);
    reads++;
    entriesRead += found.size();
    return found;
  }

  @Override
  public synchronized Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    writes++;
    return super.claim(definition, due, token, now);
  }

  @Override
  public synchronized Optional<SeriesState> end(
      IndexEntry definition, Instant endsAt, Instant expiresAt) {
    writes++;
    return super.end(definition, endsAt, expiresAt);
  }
}
