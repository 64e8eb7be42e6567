package io.delayline.ops.fact.id;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.source.table.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads an id's last entries of one kind. A target without the id index has none.
 *
 * @param indexed the targets that have the id index
 */
public record IndexEntries(Table table, TopicPatterns indexed) {
  private static final int LATEST_REQUESTS = 100;

  /** The index sorts by timestamp, so its last entry need not be the latest. */
  private static final int LATEST_MESSAGES = 10;

  /** Returns the id's latest requests, and the last one up to this time. */
  public List<IndexEntry> requests(IndexKey id, Instant written) {
    IndexRange all = IndexRange.all(id, IndexEntry.EntryKind.REQUEST);
    List<IndexEntry> found = new ArrayList<>(latest(all, LATEST_REQUESTS));
    if (found.size() == LATEST_REQUESTS) {
      String end = IndexRange.at(id, all.kind(), written).upper();
      found.addAll(latest(new IndexRange(id, all.kind(), all.lower(), end), 1));
    }
    return found;
  }

  /** Returns a few of the id's messages, among them the latest. */
  public List<IndexEntry> messages(IndexKey id) {
    return latest(IndexRange.all(id, IndexEntry.EntryKind.MESSAGE), LATEST_MESSAGES);
  }

  private List<IndexEntry> latest(IndexRange range, int limit) {
    return indexed.matches(range.key().topic())
        ? table.stores().idIndex().latest(range, limit)
        : List.of();
  }
}
