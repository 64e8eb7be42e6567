package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.order.WriteOrder;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the messages whose order relative to a request {@link WriteOrder#isUnknown is unknown}. A
 * {@link MessageCancel} makes dead letters of them. Of two such records, the one that is indexed
 * second finds the other among the id's latest entries, which its batch reads anyway.
 *
 * <p>The decisions publish no result, so a request reports the messages that precede it in the
 * {@link IndexOrder}, as it does without a conflict.
 *
 * @param read the entries of the id that the batch has read
 */
record OrderConflicts(
    List<IndexEntry> read, IndexOrder order, CancelDecider decider, InstantSource wall) {

  /** Returns the decisions for a record that is being indexed. */
  List<Decision> decisionsFor(IndexEntry entry) {
    List<Decision> found = new ArrayList<>();
    if (isInOnePartition(entry)) {
      return found;
    }
    for (IndexEntry own : entry.stored()) {
      for (IndexEntry other : read) {
        if (conflicts(own, other)) {
          found.add(cancel(own, other, entry));
        }
        if (conflicts(other, own)) {
          found.add(cancel(other, own, entry));
        }
      }
    }
    if (entry.kind() == EntryKind.REQUEST && !entry.isDefinition()) {
      found.addAll(resolveEarlierConflicts(entry.tombstone()));
    }
    return found;
  }

  /** The records of an id with a key have no conflicts. */
  private boolean isInOnePartition(IndexEntry entry) {
    for (IndexEntry other : read) {
      if (!other.position().sharesPartition(entry.position())) {
        return false;
      }
    }
    return entry.upTo().isEmpty();
  }

  /** A request reads no message before the previous one, which may not have cancelled them all. */
  private List<Decision> resolveEarlierConflicts(IndexEntry request) {
    return previousRequest(request).stream()
        .flatMap(previous ->
            read.stream()
                .filter(message -> conflicts(previous, message) && !message.isSeries())
                .filter(message -> order.isBefore(message, previous)))
        .filter(message -> message.due().isAfter(request.position().timestamp()))
        .map(message -> cancel(request, message, request))
        .toList();
  }

  private boolean conflicts(IndexEntry request, IndexEntry message) {
    if (request.kind() != EntryKind.REQUEST
        || message.scheduled().isEmpty()
        || !WriteOrder.isUnknown(request.position(), message.position())) {
      return false;
    }
    if (message.kind() == EntryKind.REQUEST) {
      // Of two replacements, the later one in the order of the index arrives.
      return !hasSameSchedule(request, message)
          && (request.scheduled().isEmpty() || order.isBefore(message, request));
    }
    // A definition keeps the moves of its occurrences, and an unchanged one keeps all messages.
    return !request.isDefinition()
        || (message.movedFrom().isEmpty()
            && previousRequest(request).filter(each -> hasSameSchedule(each, request)).isEmpty());
  }

  private static boolean hasSameSchedule(IndexEntry one, IndexEntry other) {
    return one.isDefinition() && one.schedule().equals(other.schedule());
  }

  private Optional<IndexEntry> previousRequest(IndexEntry request) {
    return read.stream()
        .filter(each -> each.kind() == EntryKind.REQUEST && order.isBefore(each, request))
        .max(order);
  }

  private Decision cancel(IndexEntry request, IndexEntry message, IndexEntry cause) {
    return new Decision(
        Optional.empty(), new MessageCancel(request, message, cause, decider, wall));
  }
}
