package io.delayline.ops.recovery;

import io.delayline.feature.requests.cancel.CancellationCheck;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tests the assumption that the messages before the cutoff were delivered. Messages that can be
 * cancelled may have been waiting for intake while all others were punctual, which an operator can
 * overlook.
 *
 * <p>Such a wait holds back all due times from some second on. The check therefore goes back
 * through a sample of the messages until it finds one that had arrived by the cutoff. Thread-safe.
 */
final class OverdueMessageCheck {

  private static final int SAMPLES_PER_MINUTE = 100;

  private final RecoveryContext context;
  private final PastResults targets;
  private final Map<Instant, List<DelayedMessage>> samples = new HashMap<>();

  /** A false match only makes the sample smaller. */
  private final LatestRequestTimes requests = new LatestRequestTimes();

  OverdueMessageCheck(RecoveryContext context) {
    this.context = context;
    this.targets = PastResults.ofTargets(context);
  }

  /** Notes a request, because it explains a missing delivery even if its marker is lost. */
  void onRecord(SourceReader.TopicRecord record) {
    Instant written = record.source().timestamp();
    if (written.isBefore(context.damagedAt())) {
      record.requestedIds().forEach(id -> requests.add(id, written));
    }
  }

  boolean mayHaveWaited(DelayedMessage message) {
    return !context.isAfterCutoff(message)
        && !message.due().isBefore(context.waitingFrom())
        && CancellationCheck.canBeCancelled(message)
        && !Occurrence.is(message);
  }

  /** Takes a message that {@link #mayHaveWaited}, and keeps it without its content. */
  synchronized void add(DelayedMessage message) {
    List<DelayedMessage> minute =
        samples.computeIfAbsent(
            message.due().truncatedTo(ChronoUnit.MINUTES), _ -> new ArrayList<>());
    if (minute.size() < SAMPLES_PER_MINUTE) {
      SourceRecord source = message.source();
      List<Header> id = List.of(Header.of(HeaderNames.ID, message.id().delayId()));
      var empty = new SourceRecord(source.origin(), source.timestamp(), null, null, id);
      minute.add(new DelayedMessage(empty, message.target(), message.id()));
    }
  }

  /**
   * Returns the earliest due time of a message that may have been lost while it waited.
   *
   * @param isSafe whether a message is still stored, or must not arrive
   */
  synchronized Optional<Instant> firstMissing(Predicate<DelayedMessage> isSafe) {
    return samples.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(DelayedMessage::due).reversed())
        .takeWhile(message -> !targets.wasDeliveredBeforeCutoff(message))
        .filter(message -> targets.wasNeverDelivered(message) && !hasRequest(message))
        .filter(isSafe.negate())
        .map(DelayedMessage::due)
        .min(Comparator.naturalOrder());
  }

  private boolean hasRequest(DelayedMessage message) {
    return requests.mayCancel(CancelKey.of(message), message.source().timestamp());
  }
}
