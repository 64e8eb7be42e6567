package io.delayline.feature.requests.index;

import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Derives the decisions for one record from the other entries of its id. The methods write nothing,
 * so a lookup that fails can be repeated.
 */
public interface CancelRules {
  /**
   * The reader and the order that the records of one batch use for their lookups.
   *
   * @param order the order in which the reader returns entries
   * @param willFindThis records whose lookups are certain to run after this record's write. If one
   *     of them is the request that cancels this record, that request makes the cancel, so that its
   *     result is published once.
   */
  record Lookup(IdIndexReader reader, IndexOrder order, Set<IndexEntry> willFindThis) {}

  /**
   * The messages that a request has yet to read, latest first.
   *
   * @param onPage returns the decisions about one page
   */
  record MessageScan(
      IndexRange range, int pageSize, BiFunction<List<IndexEntry>, Lookup, List<Decision>> onPage) {
    MessageScan continuedIn(IndexRange rest) {
      return new MessageScan(rest, pageSize, onPage);
    }
  }

  /** Returns the record's entry as it must be stored, which can take reads. */
  IndexEntry entryToStore();

  /** Applies the next request to the message that the record schedules. */
  List<Decision> onNextRequest(IndexEntry next, Lookup lookup);

  /** Applies the record, which is a request, to the requests before it, latest first. */
  List<Decision> onEarlierRequests(List<IndexEntry> earlier, Lookup lookup);

  /** Returns the messages that the record may affect, given the same requests. */
  MessageScan messagesToRead(List<IndexEntry> earlier);
}
