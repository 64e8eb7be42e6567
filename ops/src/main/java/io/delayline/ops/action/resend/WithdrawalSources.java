package io.delayline.ops.action.resend;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.SourceRecord;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Where a resend finds requests and purges. */
interface WithdrawalSources {
  /** What the table knows. It outlasts a short retention of the delay topics. */
  interface Table {
    PurgeRules purges();

    WriteOrder order();

    /** Returns the id's latest requests, and the last one up to this time. */
    List<IndexEntry> requests(IndexKey id, Instant written);

    CancelledMessages markers(CancelKey subject);
  }

  /** Throws a {@code ConfigurationException} if the command has no access to the table. */
  Table table();

  /** Returns the time since which the requests of a delay topic, or their effects, are kept. */
  Instant keptSince(String delayTopic);

  /** Visits the committed records of the delay topics since this time. */
  void scan(Instant since, Consumer<SourceRecord> visitor);

  /**
   * Visits the records that follow the scan or the previous call, including those of open
   * transactions.
   */
  void scanNew(Consumer<SourceRecord> visitor);
}
