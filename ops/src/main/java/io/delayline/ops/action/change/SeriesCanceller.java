package io.delayline.ops.action.change;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.feature.requests.series.SeriesStopper;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Stops a series with a cancel by id, or in the table if the relay accepts no such request. */
record SeriesCanceller(ChangeRequestSender sender) {

  ChangeResult stop(String topic, String id) {
    StoredSeries series = sender.sources().ids().latestSeries(topic, id).orElse(null);
    if (series == null) {
      return ChangeResult.of(ChangeOutcome.NOT_FOUND, null, SeriesQuery.NOT_FOUND);
    }
    if (!series.isStoppable(sender.sources().now())) {
      return ChangeResult.endedEarlier(null, series.lastDue());
    }
    if (sender.sources().ids().isIndexed(topic)
        && sender.sources().config().cancellation().mode().acceptsCancels()) {
      ChangeResult result =
          new MessageCanceller(sender)
              .cancel(topic, series.state().definition().key().delayId(), null);
      if (result.outcome() != ChangeOutcome.REJECTED) {
        return result;
      }
    }
    return stopInTable(series);
  }

  /**
   * Stops the series without a request. This needs write permission on the table, which operators
   * have and producers do not.
   */
  private ChangeResult stopInTable(StoredSeries series) {
    SeriesStore table = sender.sources().stores().idIndex();
    IndexEntry definition = series.state().definition();
    Duration ttlGrace = sender.sources().config().parking().ttlGrace();
    Instant now = sender.sources().now().truncatedTo(ChronoUnit.MILLIS);
    Instant endsAt = Collections.max(List.of(now, series.position().timestamp().plusMillis(1)));
    // No Kafka record exists for this stop, so its entry uses the origin of the definition.
    var position = new RecordPosition(endsAt, series.position().origin());
    table.put(
        new IndexEntry(definition.key(), definition.kind(), position, Optional.empty()),
        endsAt.plus(ttlGrace));
    Instant claimed =
        SeriesStopper.of(table, sender.sources().ids().wall(), ttlGrace)
            .stopUpTo(definition, endsAt, IndexOrder.BY_TIMESTAMP);
    return ChangeResult.stopped(null, List.of(), Collections.max(List.of(claimed, endsAt)))
        .withNote(
            "The relay accepts no request for it, so it was stopped in the table. Other pending"
                + " messages with this id were not cancelled.");
  }
}
