package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.DueTimeReader;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a request by due time names, according to the id index. */
public enum DueTimeMatch {
  MESSAGE,
  OCCURRENCE,
  /** A message that is delivered without a look at its markers. */
  TOO_SHORT,
  /** A message that an earlier request has moved to another time. */
  MOVED,
  NOTHING;

  /** Returns whether the marker of the request suppresses a known message. */
  public boolean isFound() {
    return this == MESSAGE || this == OCCURRENCE;
  }

  /**
   * Finds the match. As for a request by id, the messages before the previous such request do not
   * count, because that request has cancelled them.
   *
   * @param entries the result of the reader
   */
  public static DueTimeMatch of(DueTimeReader reader, List<IndexEntry> entries) {
    DueTimeMatch best = NOTHING;
    for (IndexKey key : DueTimeReader.keysOf(reader.cancel().subject())) {
      DueTimeMatch match =
          ofKey(reader, entries.stream().filter(entry -> entry.key().equals(key)).toList());
      best = match.compareTo(best) < 0 ? match : best;
    }
    return best;
  }

  private static DueTimeMatch ofKey(DueTimeReader reader, List<IndexEntry> latestFirst) {
    Instant due = reader.cancel().subject().due();
    List<String> ids = DueTimeReader.meaningsOf(reader.cancel().subject());
    boolean isOccurrence = false;
    Instant replacedAt = Instant.MAX;
    for (IndexEntry entry : latestFirst) {
      if (reader.namesDueTime(entry)) {
        if (!entry.due().equals(due)) {
          return MOVED;
        }
        boolean isCancellable = entry.message().orElseThrow().canBeCancelled();
        return isOccurrence ? OCCURRENCE : isCancellable ? MESSAGE : TOO_SHORT;
      } else if (entry.isDefinition()) {
        isOccurrence |=
            due.isBefore(replacedAt) && ids.contains(entry.key().delayId()) && has(entry, due);
        replacedAt = entry.position().timestamp();
      } else if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
        break;
      }
    }
    return isOccurrence ? OCCURRENCE : NOTHING;
  }

  private static boolean has(IndexEntry definition, Instant due) {
    return Occurrence.recurrenceOf(definition)
        .flatMap(times -> times.from(due))
        .equals(Optional.of(due));
  }
}
