package io.delayline.ops.deadletter;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.order.TotalWriteOrder;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the dead letters of one resend in their original order. A resent request cancels nothing
 * that was written after its original, which includes the copies of earlier messages. A message
 * that such a request would have cancelled is therefore not sent.
 *
 * @param decoder decodes the record that a resend would write; empty if there is none
 * @param cancelWindow a request must be written this long before its message is due
 */
record ResendPlanner(
    PositionLookup positions,
    Supplier<WriteOrder> writeOrder,
    Function<PlannedResend, Optional<DecodedRecord>> decoder,
    Duration cancelWindow) {
  /**
   * Returns the superseded dead letters first, so that a resend that is interrupted and repeated
   * has not marked their request as resent.
   *
   * @param timestamps the result of {@link PositionLookup#timestamps}
   * @param addsRequest whether the overrides turn every record into a request
   */
  List<PlannedResend> plan(
      List<DeadLetterMetadata> letters,
      Map<RecordOrigin, Instant> timestamps,
      boolean addsRequest) {
    Set<Object> keysWithRequests =
        letters.stream()
            .filter(letter -> addsRequest || letter.record().isRequest())
            .map(letter -> letter.record().key())
            .collect(Collectors.toSet());
    List<PlannedResend> all =
        letters.stream()
            .map(letter ->
                new PlannedResend(
                    letter,
                    keysWithRequests.contains(letter.record().key())
                        ? positions.find(letter)
                        : Optional.empty(),
                    Optional.ofNullable(timestamps.get(letter.position())),
                    false))
            .toList();
    Set<RecordOrigin> superseded = new HashSet<>();
    List<List<PlannedResend>> byId =
        all.stream()
            .filter(
                resend -> resend.upTo().isPresent() && resend.letter().record().key().isPresent())
            .collect(Collectors.groupingBy(resend -> resend.letter().record().key()))
            .values()
            .stream()
            .filter(sameId -> sameId.size() > 1)
            .toList();
    WriteOrder order = byId.isEmpty() ? WriteOrder.BY_TIMESTAMP : writeOrder.get();
    byId.forEach(sameId -> addSuperseded(latestFirst(sameId, order), superseded));
    return all.stream()
        .map(resend ->
            new PlannedResend(
                resend.letter(),
                resend.upTo(),
                resend.timestamp(),
                superseded.contains(resend.letter().position())))
        .sorted(Comparator.comparing(resend -> !resend.superseded()))
        .toList();
  }

  private static List<PlannedResend> latestFirst(List<PlannedResend> sameId, WriteOrder order) {
    Function<PlannedResend, RecordPosition> written = resend -> resend.upTo().orElseThrow();
    var total = TotalWriteOrder.of(order, sameId.stream().map(written).toList());
    return sameId.stream().sorted(Comparator.comparing(written, total.reversed())).toList();
  }

  private void addSuperseded(List<PlannedResend> latestFirst, Set<RecordOrigin> superseded) {
    LaterRequests later = new LaterRequests();
    for (PlannedResend resend : latestFirst) {
      Optional<DecodedRecord> decoded = decoder.apply(resend);
      decoded
          .flatMap(DecodedRecord::messageToDeliver)
          .filter(message ->
              later
                  .requestsFor(message)
                  .anyMatch(written ->
                      resend.letter().record().isDefinition()
                          || message.due().isAfter(written.plus(cancelWindow))))
          .ifPresent(_ -> superseded.add(resend.letter().position()));
      decoded.ifPresent(record -> later.add(record, resend.upTo().orElseThrow().timestamp()));
    }
  }

  /** The timestamps of the earliest valid requests of one id, which are added latest first. */
  private static final class LaterRequests {
    private final Map<CancelKey, Instant> byDueTime = new HashMap<>();
    private @Nullable Instant byId;

    void add(DecodedRecord record, Instant written) {
      if (record instanceof IndexedRecord indexed) {
        byId = indexed.entry().kind() == IndexEntry.EntryKind.REQUEST ? written : byId;
        indexed.next().ifPresent(next -> add(next, written));
      } else if (record instanceof CancelRecord cancellation) {
        byDueTime.put(cancellation.cancel().subject(), written);
      }
    }

    Stream<Instant> requestsFor(DelayedMessage message) {
      var key = new CancelKey(message.target().topic(), message.id());
      return Stream.concat(Stream.ofNullable(byId), Stream.ofNullable(byDueTime.get(key)));
    }
  }
}
