package io.delayline.feature.requests.index;

import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores the id index. Reads are strongly consistent. Every method throws {@link
 * io.delayline.model.ServiceUnavailableException} if the call fails.
 */
public interface IdIndexStore extends IdIndexReader {
  /** An entry and its TTL, which is truncated to seconds. */
  record ExpiringEntry(IndexEntry entry, Instant expiresAt) {}

  /**
   * Writes an entry. Idempotent; a failed write may have taken effect.
   *
   * <p>A definition is listed first. Its entry has no TTL, and is written only if it is absent, so
   * that reading the definition again does not restart its series.
   *
   * @param expiresAt the TTL, truncated to seconds
   */
  void put(IndexEntry entry, Instant expiresAt);

  /**
   * Writes up to 25 entries that start no series, and returns their outcomes in order instead of
   * throwing. Idempotent.
   */
  List<SendOutcome> putAll(List<ExpiringEntry> entries);

  /**
   * Reads up to {@code limit} entries of an id: its requests and then its messages, latest first.
   */
  List<IndexEntry> entriesOf(IndexKey key, int limit);

  /**
   * Reads up to {@code limit} entries of up to 50 different ids. Those of one id have the order of
   * {@link #entriesOf}. Returns empty if the table cannot make this read.
   */
  Optional<List<IndexEntry>> entriesOfAll(List<IndexKey> keys, int limit);
}
