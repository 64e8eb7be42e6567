package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The id index, with the {@link SeriesState} in the entries of definitions. A definition is
 * identified by its key and position alone. Each update is atomic and idempotent, and creates no
 * entry. Every method throws {@link io.delayline.model.ServiceUnavailableException} if the call
 * fails, and a failed update may have taken effect.
 */
public interface SeriesStore extends IdIndexStore {
  /** Allows 8,000 replacements per second. Must never change, or items would not be found. */
  int LIST_SHARDS = 16;

  /** Returns the key and position of the index entry of an occurrence's definition. */
  static IndexEntry entryOf(DelayedMessage occurrence) {
    return entryAt(
        IndexKey.ofOccurrence(CancelKey.of(occurrence)), RecordPosition.of(occurrence.source()));
  }

  /** Returns an entry that identifies the definition at this position. */
  static IndexEntry entryAt(IndexKey key, RecordPosition position) {
    return new IndexEntry(key, IndexEntry.EntryKind.REQUEST, position, Optional.empty());
  }

  /**
   * Returns a view with its own circuit breaker, if the calls are remote. Records that queue for a
   * call occupy a memory budget, whereas those that have failed can be evicted.
   */
  default SeriesStore withBreaker() {
    return this;
  }

  /**
   * Claims an occurrence for the copy with this token. That succeeds if the same token has the
   * latest claim, on the same occurrence, or if the {@link ClaimRule} admits the occurrence.
   *
   * @param now is stored as {@link SeriesContinuation#claimedAt} if it is after the due time
   * @return the new state; empty if the claim is refused or the entry is missing
   */
  Optional<SeriesState> claim(IndexEntry definition, Instant due, String token, Instant now);

  /** Claims an occurrence that is not overdue. */
  default Optional<SeriesState> claim(IndexEntry definition, Instant due, String token) {
    return claim(definition, due, token, due);
  }

  /** Reads the token of the latest claim with strong consistency. */
  Optional<String> token(IndexEntry definition);

  /**
   * Lowers the end of a series, removes the series from the list, and deletes its stored
   * definition.
   *
   * @param expiresAt the entry's TTL, which is set only if the end is lowered
   * @return the new state; empty if the entry is missing
   */
  Optional<SeriesState> end(IndexEntry definition, Instant endsAt, Instant expiresAt);

  /**
   * Like {@link #end}, but a series that {@link SeriesState#needsSweep needs the sweep} stays in
   * the list and keeps its definition, until the sweep ends it.
   */
  Optional<SeriesState> stop(IndexEntry definition, Instant endsAt, Instant expiresAt);

  /** Sets {@link SeriesState#startsAfter}. */
  void startAfter(IndexEntry definition, Instant due);

  /** Reads the definitions among the latest {@code limit} entries of the range, latest first. */
  List<SeriesState> states(IndexRange range, int limit);

  /** Reads the state of one definition; empty if its entry is missing. */
  Optional<SeriesState> state(IndexEntry definition);

  /**
   * Lists the definitions that have not ended, sorted by target and id. After a failed write or a
   * {@link #stop}, the list can include a definition whose entry is missing or has ended.
   *
   * @param topic the target; empty for all targets
   * @param after the last definition of the previous page
   * @return fewer than {@code limit} definitions only on the last page
   */
  List<IndexEntry> list(Optional<String> topic, Optional<IndexEntry> after, int limit);

  /**
   * Like {@link #list}, for one of the {@link #LIST_SHARDS} disjoint parts of the list. The read is
   * eventually consistent, which halves its price.
   */
  List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit);

  /**
   * Stores the definition of a running series, from which any occurrence can be made again. Stores
   * nothing if the entry is missing or has ended. Call it only after the definition's index
   * operation is complete, because the sweep may start the series from then on.
   *
   * @param occurrence any occurrence of the series, since each carries the whole definition
   * @return the new state; empty if nothing was stored
   */
  Optional<SeriesState> putDefinition(DelayedMessage occurrence);

  /**
   * Returns the occurrence that {@link #putDefinition} stored, with its own due time and token.
   * Empty if there is none or it is unreadable.
   */
  Optional<DelayedMessage> definition(IndexEntry definition);

  /** Returns whether a definition was ever stored, in one read. */
  boolean hasStoredDefinitions();

  /**
   * Applies {@link SeriesContinuation#continued} before the sweep sends a copy.
   *
   * @param seen the state in which the series was found overdue
   * @return false if the series has been claimed, continued or ended since
   */
  boolean markContinued(SeriesState seen, Instant now);
}
