package io.delayline.feature.requests.index;

import io.delayline.feature.requests.cancel.UncertainOrderReporter;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a batch's records with the entries that their lookups read anyway, and reports those
 * whose order is uncertain. Of two such records, the one that is indexed second finds the other.
 */
record OrderCheckingReader(
    IdIndexReader delegate, Set<IndexEntry> batch, UncertainOrderReporter reporter)
    implements IdIndexReader {

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    Optional<IndexEntry> found = delegate.earliest(range);
    found.ifPresent(this::check);
    return found;
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    List<IndexEntry> found = delegate.latest(range, limit);
    found.forEach(this::check);
    return found;
  }

  void check(IndexEntry other) {
    for (IndexEntry own : batch) {
      check(own, other);
      check(other, own);
    }
  }

  private void check(IndexEntry request, IndexEntry message) {
    // Each of two replacements could cancel the other, and the report names the one that does.
    if (mayCancel(request, message) && (!mayCancel(message, request) || covers(request, message))) {
      reporter.check(
          request.key().topic(),
          request.key().delayId(),
          request.tombstone().position(),
          message.position(),
          covers(request, message));
    }
  }

  private static boolean mayCancel(IndexEntry request, IndexEntry message) {
    return request.kind() == IndexEntry.EntryKind.REQUEST
        && message.scheduled().isPresent()
        && UncertainOrderReporter.isUncertain(request.tombstone().position(), message.position());
  }

  private static boolean covers(IndexEntry request, IndexEntry message) {
    return IndexOrder.BY_TIMESTAMP.isBefore(message, request.tombstone());
  }
}
