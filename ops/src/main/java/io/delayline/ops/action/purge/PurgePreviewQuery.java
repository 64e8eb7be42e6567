package io.delayline.ops.action.purge;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.fact.topic.WrittenRangeScan;
import io.delayline.ops.query.pending.PendingQuery;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the messages in a range. It reads the delay topics, and the table only if Kafka is
 * unavailable or no longer has the range. Each of the two searches has a time limit.
 */
public record PurgePreviewQuery(
    WrittenRangeScan written,
    PendingQuery pending,
    Table table,
    PurgeRange range,
    Duration scanTime) {
  public PurgePreview run() {
    List<String> notes = new ArrayList<>();
    var counts = new MessageCounts(range, written.wall().instant());
    if (!searchKafka(counts, notes)) {
      var parked = new MessageCounts(range, written.wall().instant());
      try {
        searchTable(parked);
      } catch (ConfigurationException | ServiceUnavailableException e) {
        // An unreadable slice or checkpoint must not prevent the purge.
        notes.add("The search of the table failed: " + e.getMessage());
      }
      notes.add(
          "Parked messages of the range that a search of the table found within %s: %,d."
              .formatted(DurationFormat.of(scanTime), parked.pending()));
      counts.merge(parked);
    }
    try {
      counts.removeSeries(this::hasEnded);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      notes.add("The series can include stopped ones: " + e.getMessage());
    }
    return counts.toPreview(notes);
  }

  /** A definition has no entry until the replicas have read it, and again long after its end. */
  private boolean hasEnded(String id, RecordPosition definition) {
    var key = new IndexKey(range.topic(), new ApplicationId(id));
    Instant expired =
        written.wall().instant().minus(written.settings().config().parking().ttlGrace());
    return table
        .stores()
        .idIndex()
        .state(SeriesStore.entryAt(key, definition))
        .map(SeriesState::hasEnded)
        .orElse(definition.timestamp().isBefore(expired));
  }

  /** Returns whether Kafka has the whole range. */
  private boolean searchKafka(MessageCounts counts, List<String> notes) {
    try {
      var coverage =
          written.run(
              range,
              scanTime,
              message -> counts.add(MessageView.of(message, false)),
              PurgePreviewQuery::isDefinition);
      if (!coverage.complete()) {
        notes.add(
            "The search ended after %s; --scan-time extends it. The range has about %,d records for all targets."
                .formatted(DurationFormat.of(scanTime), coverage.offsets()));
      }
      if (coverage.mayBeDeleted()) {
        notes.add(
            "Kafka's retention may have deleted records of the range, whose messages still wait.");
      }
      return !coverage.mayBeDeleted();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      notes.add("The delay topics could not be read: " + e.getMessage());
      return false;
    }
  }

  private static boolean isDefinition(SourceRecord record) {
    return HeaderNormalizer.contains(record.headers(), HeaderNames.EVERY)
        || HeaderNormalizer.contains(record.headers(), HeaderNames.CRON);
  }

  private void searchTable(MessageCounts counts) {
    pending.searchTable(
        range.topic(),
        Deadline.after(scanTime),
        message -> {
          if (range.contains(message.source().timestamp())) {
            synchronized (counts) {
              counts.add(MessageView.of(message, false));
            }
          }
        });
  }
}
