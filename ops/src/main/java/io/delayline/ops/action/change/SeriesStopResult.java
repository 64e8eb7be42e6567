package io.delayline.ops.action.change;

import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Adds to the result of a cancel by id what it did to the id's series. */
final class SeriesStopResult {
  private SeriesStopResult() {}

  /**
   * Returns empty while the request has not yet ended its series.
   *
   * @param definitions the id's series, read after a replica had processed the request
   * @param messages the result for the id's other messages
   */
  static Optional<ChangeResult> of(
      RecordPosition request,
      WriteOrder order,
      List<StoredSeries> definitions,
      ChangeResult messages) {
    List<StoredSeries> covered =
        definitions.stream().filter(series -> order.isAfter(request, series.position())).toList();
    if (covered.isEmpty()) {
      return Optional.of(messages);
    }
    Instant endsAt = covered.getFirst().state().endsAt();
    if (endsAt.isAfter(request.timestamp())) {
      return Optional.empty();
    }
    Instant lastDue =
        covered.stream().map(StoredSeries::lastDue).max(Comparator.naturalOrder()).orElseThrow();
    if (endsAt.isBefore(request.timestamp())) {
      return Optional.of(
          messages.outcome() == ChangeOutcome.NOT_FOUND
              ? ChangeResult.endedEarlier(request.origin(), lastDue)
              : messages);
    }
    ChangeResult stopped = ChangeResult.stopped(request.origin(), messages.messages(), lastDue);
    if (lastDue.isAfter(request.timestamp())) {
      stopped =
          stopped.withNote("A replica had already started to deliver the occurrence at that time.");
    }
    if (messages.messages().stream()
        .anyMatch(message ->
            !message.outcome().isSuccess() && message.due().isAfter(request.timestamp()))) {
      stopped = stopped.withNote("It was too late to cancel another message with this id.");
    }
    return Optional.of(
        covered.size() < definitions.size()
            ? stopped.withNote("However, a newer definition with this id has started a new series.")
            : stopped);
  }
}
