package io.delayline.ops.action.resend;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IndexEntries;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;

/**
 * The requests and purges that the table has, for one resend. They outlast a short retention of the
 * delay topics. Each method throws {@link ConfigurationException} if the command has no access to
 * the table. Thread-safe.
 */
final class StoredRequests {

  private record Opened(CancelStatusQuery markers, PurgeRules purges, WriteOrder order) {}

  private final Table table;
  private final IndexEntries index;
  private final Deadline deadline;
  private final Lazy<Opened> opened;
  private volatile boolean isComplete = true;

  /**
   * @param deadline after which it finds no further request
   */
  StoredRequests(Table table, Withdrawals withdrawals, TopicPatterns indexed, Deadline deadline) {
    this.table = table;
    this.index = new IndexEntries(table, indexed);
    this.deadline = deadline;
    this.opened = new Lazy<>(() -> open(withdrawals));
  }

  /** Unlike a query, a resend must not go on without purge rules that it cannot read. */
  private Opened open(Withdrawals withdrawals) {
    try {
      if (!table.isConfigured()) {
        throw new ConfigurationException("No AWS region is set. Set AWS_REGION.");
      }
      return new Opened(
          withdrawals.markers(), table.stores().purges().read(), withdrawals.writeOrder());
    } catch (ConfigurationException e) {
      throw new ConfigurationException(
          "A resend needs the table, to leave out the purged messages. " + e.getMessage(), e);
    }
  }

  PurgeRules purges() {
    return opened.get().purges();
  }

  WriteOrder order() {
    return opened.get().order();
  }

  /** Returns the id's latest requests, and the last one up to this time. */
  List<IndexEntry> of(IndexKey id, Instant written) {
    return index.indexed().matches(id.topic()) && hasTime()
        ? index.requests(id, written)
        : List.of();
  }

  /** Returns whether a marker certainly cancels the message that was written at this position. */
  boolean hasMarker(CancelKey subject, RecordPosition written) {
    return hasTime() && opened.get().markers().cancelsOf(subject).containsForCertain(written);
  }

  /** Returns false if the deadline has left a question unanswered. */
  boolean isComplete() {
    return isComplete;
  }

  private boolean hasTime() {
    if (deadline.hasPassed()) {
      isComplete = false;
    }
    return isComplete;
  }
}
