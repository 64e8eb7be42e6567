package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The rules for an id without a series. The next request cancels a message, so a request reads only
 * the messages since the previous one.
 */
record CancelById(IndexEntry entry, CancelDecider decider, InstantSource wall)
    implements CancelRules {
  /** The messages that a request reads at a time, which bounds its memory. */
  static final int PAGE_SIZE = 64;

  @Override
  public IndexEntry entryToStore() {
    return entry;
  }

  @Override
  public List<Decision> onNextRequest(IndexEntry next, Lookup lookup) {
    return lookup.willFindThis().contains(next) ? List.of() : List.of(cancel(next, entry));
  }

  @Override
  public List<Decision> onEarlierRequests(List<IndexEntry> earlier, Lookup lookup) {
    return !earlier.isEmpty() && earlier.getFirst().scheduled().isPresent()
        ? List.of(cancel(entry, earlier.getFirst()))
        : List.of();
  }

  @Override
  public MessageScan messagesToRead(List<IndexEntry> earlier) {
    IndexRange range = IndexRange.all(entry.key(), EntryKind.MESSAGE).before(entry.tombstone());
    return new MessageScan(
        earlier.isEmpty() ? range : range.after(earlier.getFirst()),
        PAGE_SIZE,
        (page, _) ->
            page.stream()
                .filter(message -> message.scheduled().isPresent())
                .map(message -> cancel(entry, message))
                .toList());
  }

  private Decision cancel(IndexEntry request, IndexEntry target) {
    return new Decision(
        Optional.of(request), new MessageCancel(request, target, entry, decider, wall));
  }
}
