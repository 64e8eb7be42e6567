package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStopper;
import io.delayline.model.MessageId;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.ops.source.table.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds the series that were stopped or replaced while a lost queue may have held their last
 * occurrence. The table no longer lists such a series, and has deleted its content. Only a request
 * in the delay topic leads to it, and only the full comparison can restore the occurrence.
 */
public record EndedSeries(RecoveryContext context, Table table) {
  /**
   * Makes one call for each request by id, unless the installation has never had a series.
   *
   * @param writtenFrom the timestamp of the earliest request that can have ended such a series
   * @param wasResent whether the recovery has sent the claimed occurrence of a definition again
   * @return the gap; empty if each last occurrence is delivered, a dead letter or cancelled
   */
  public Optional<String> findGap(Instant writtenFrom, Predicate<IndexEntry> wasResent) {
    if (!table.stores().idIndex().hasStoredDefinitions()) {
      return Optional.empty();
    }
    Set<SeriesState> ended = ConcurrentHashMap.newKeySet();
    context
        .reader()
        .readTopics(
            "Looking for stopped series",
            Optional.of(writtenFrom),
            record ->
                definitionsOfItsId(record).stream()
                    .filter(state -> state.hasEnded() && state.hasClaimAfter(context.cutoff()))
                    .filter(state -> !wasResent.test(state.definition()))
                    .forEach(ended::add));
    if (ended.isEmpty()) {
      return Optional.empty();
    }
    var delivered =
        DeliveredOccurrences.read(
            context,
            PastResults.read(context, Optional.of(context.cutoff())),
            ended.stream().map(SeriesState::definition).toList());
    var cancels = context.withdrawals(table);
    return SeriesSurvey.describe(
        ended.stream()
            .filter(delivered::lacksClaimed)
            .filter(state -> !cancels.hasCancel(lastOccurrence(state)))
            .map(SeriesState::definition),
        "The last occurrence of %d stopped or replaced series may have been in the lost queue, such"
            + " as that of %s. If it does not arrive, stop the replicas and run the command"
            + " again.");
  }

  private List<SeriesState> definitionsOfItsId(SourceReader.TopicRecord record) {
    return record.decoded() instanceof IndexedRecord(IndexEntry entry, _)
            && entry.kind() == IndexEntry.EntryKind.REQUEST
        ? table
            .stores()
            .idIndex()
            .states(IndexRange.all(entry.key(), entry.kind()), SeriesStopper.MAX_EARLIER_REQUESTS)
        : List.of();
  }

  private static IndexedMessage lastOccurrence(SeriesState state) {
    IndexEntry definition = state.definition();
    var subject =
        new CancelKey(
            definition.key().topic(), new MessageId(definition.key().delayId(), state.claimed()));
    return new IndexedMessage(subject, definition.position(), true);
  }
}
