package io.delayline.resilience;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.health.ExternalCall;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.resilience.CallRetrier.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Retries and monitors the calls for the id index. */
public record ResilientIdIndexStore(SeriesStore delegate, StoreCaller table)
    implements SeriesStore {
  @Override
  public SeriesStore withBreaker() {
    StoreCaller guarded = table.withBreaker();
    return guarded.equals(table)
        ? this
        : new ResilientIdIndexStore(delegate.withBreaker(), guarded);
  }

  @Override
  public void put(IndexEntry entry, Instant expiresAt) {
    table.run(ExternalCall.WRITE_INDEX, () -> delegate.put(entry, expiresAt));
  }

  /** One throttled id must not delay the others, so the caller writes what is left on its own. */
  @Override
  public List<SendOutcome> putAll(List<ExpiringEntry> entries) {
    return table.batch(ExternalCall.WRITE_INDEX_ENTRIES, Policy.BRIEF, entries, delegate::putAll);
  }

  @Override
  public List<IndexEntry> entriesOf(IndexKey key, int limit) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.entriesOf(key, limit));
  }

  @Override
  public Optional<List<IndexEntry>> entriesOfAll(List<IndexKey> keys, int limit) {
    return table.get(
        ExternalCall.READ_SEVERAL_IDS, Policy.BRIEF, () -> delegate.entriesOfAll(keys, limit));
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.earliest(range));
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.latest(range, limit));
  }

  @Override
  public Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    return table.get(
        ExternalCall.CLAIM_OCCURRENCE, () -> delegate.claim(definition, due, token, now));
  }

  @Override
  public Optional<SeriesState> claim(IndexEntry definition, Instant due, String token) {
    return table.get(ExternalCall.CLAIM_OCCURRENCE, () -> delegate.claim(definition, due, token));
  }

  @Override
  public Optional<String> token(IndexEntry definition) {
    return table.get(ExternalCall.READ_DEFINITION, () -> delegate.token(definition));
  }

  @Override
  public Optional<SeriesState> state(IndexEntry definition) {
    return table.get(ExternalCall.READ_DEFINITION, () -> delegate.state(definition));
  }

  @Override
  public Optional<SeriesState> end(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return table.get(ExternalCall.UPDATE_SERIES, () -> delegate.end(definition, endsAt, expiresAt));
  }

  @Override
  public Optional<SeriesState> stop(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return table.get(
        ExternalCall.UPDATE_SERIES, () -> delegate.stop(definition, endsAt, expiresAt));
  }

  @Override
  public void startAfter(IndexEntry definition, Instant due) {
    table.run(ExternalCall.UPDATE_SERIES, () -> delegate.startAfter(definition, due));
  }

  @Override
  public List<SeriesState> states(IndexRange range, int limit) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.states(range, limit));
  }

  @Override
  public List<IndexEntry> list(Optional<String> topic, Optional<IndexEntry> after, int limit) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.list(topic, after, limit));
  }

  @Override
  public List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit) {
    return table.get(ExternalCall.READ_INDEX, () -> delegate.listShard(shard, after, limit));
  }

  @Override
  public Optional<SeriesState> putDefinition(DelayedMessage occurrence) {
    return table.get(ExternalCall.WRITE_INDEX, () -> delegate.putDefinition(occurrence));
  }

  @Override
  public Optional<DelayedMessage> definition(IndexEntry definition) {
    return table.get(ExternalCall.READ_DEFINITION, () -> delegate.definition(definition));
  }

  @Override
  public boolean hasStoredDefinitions() {
    return table.get(ExternalCall.READ_DEFINITION, delegate::hasStoredDefinitions);
  }

  @Override
  public boolean markContinued(SeriesState seen, Instant now) {
    return table.get(ExternalCall.CLAIM_OCCURRENCE, () -> delegate.markContinued(seen, now));
  }
}
