package io.delayline.ops.action.resend;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the due time of a rejected record, if that depends on the record's timestamp or position. A
 * copy has new ones, so it needs the time in {@code delay-until}.
 *
 * <p>If the timestamp is unknown, the time of the rejection stands in for it. That is never
 * earlier, and later only by the consumer lag.
 */
record OriginalDueTime(RecordDecoder decoder, HeaderOverrides overrides) {
  /**
   * Returns whether the due time depends on the record's timestamp or position. This is false for a
   * series, because a resent definition starts anew.
   */
  private static boolean isRelative(List<Header> normalized) {
    return !SeriesHeaderParser.isSeries(normalized)
        && Stream.of(HeaderNames.FOR, HeaderNames.LEVEL, HeaderNames.RETRY, HeaderNames.SPREAD)
            .anyMatch(name -> HeaderNormalizer.contains(normalized, name));
  }

  /**
   * Returns empty if the copy needs no fixed time, or is invalid. The time includes the offset of
   * {@code delay-spread}, unless the overrides change that header.
   *
   * @param own the headers of the original
   */
  Optional<Instant> find(PlannedResend plan, RecordOrigin origin, List<Header> own, Instant now) {
    List<Header> copy = overrides.applyTo(own);
    if (overrides.setsTime() || !isRelative(copy)) {
      return Optional.empty();
    }
    DeadLetterMetadata letter = plan.letter();
    Instant written = plan.timestamp().orElse(letter.time());
    Set<String> ignored =
        overrides.changes(HeaderNames.SPREAD) ? Set.of(HeaderNames.SPREAD) : Set.of();
    Function<List<Header>, Optional<Instant>> due =
        headers ->
            decoder
                .decode(
                    new SourceRecord(
                        origin, written, null, null, HeaderOverrides.without(headers, ignored)),
                    now)
                .messageToDeliver()
                .map(DelayedMessage::due);
    Optional<Instant> accepted = due.apply(own);
    // BAD_PARTITION comes from intake if the partition is malformed, and from delivery if the
    // partition does not exist.
    boolean wasDue =
        letter.failedAtDelivery()
            || (accepted.isPresent() && letter.code().equals(RejectReason.BAD_PARTITION.name()));
    if (!letter.failedAtDelivery()
        && HeaderNormalizer.contains(copy, HeaderNames.RETRY)
        && HeaderNormalizer.contains(copy, HeaderNames.REPLACES)) {
      return Optional.empty(); // A moved retry needs delay-retry to name its original.
    }
    return wasDue
        ? accepted.filter(letter.time()::isAfter).or(() -> Optional.of(letter.time()))
        : accepted.or(() -> due.apply(copy));
  }
}
