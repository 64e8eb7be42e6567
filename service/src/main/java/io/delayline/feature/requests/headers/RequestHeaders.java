package io.delayline.feature.requests.headers;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.ParseResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the control headers that make a record a cancel, a replacement or a series. */
final class RequestHeaders {
  private static final String RETRY_WITH_CANCEL =
      "delay-retry cannot be combined with delay-cancel, or with delay-replaces unless"
          + " delay-until gives the retry's new time. Send separate records.";

  private RequestHeaders() {}

  /** Like {@link ControlHeaders#parse}, but also rejects headers that cannot be combined. */
  static ParseResult<ControlHeaders> parse(List<Header> headers, Set<String> known) {
    return ControlHeaders.parse(headers, known)
        .flatMap(parsed -> unlessConflicting(parsed, retryConflict(parsed)))
        .flatMap(ControlHeaders::checkCombination)
        .flatMap(parsed -> unlessConflicting(parsed, otherConflict(parsed)));
  }

  private static ParseResult<ControlHeaders> unlessConflicting(
      ControlHeaders headers, @Nullable String conflict) {
    return conflict == null
        ? new ParseResult.Valid<>(headers)
        : ParseResult.invalid(RejectReason.BAD_HEADER, conflict);
  }

  private static @Nullable String retryConflict(ControlHeaders headers) {
    return headers.has(HeaderNames.RETRY)
            && (headers.has(HeaderNames.CANCEL)
                || (headers.has(HeaderNames.REPLACES) && !isMovedRetry(headers)))
        ? RETRY_WITH_CANCEL
        : null;
  }

  private static @Nullable String otherConflict(ControlHeaders headers) {
    return headers.has(HeaderNames.SPREAD) && headers.has(HeaderNames.CANCEL)
        ? "delay-spread cannot be combined with delay-cancel. Remove it, and cancel by id alone"
            + " or by the due time that includes the offset."
        : seriesConflict(headers);
  }

  private static @Nullable String seriesConflict(ControlHeaders headers) {
    if (headers.has(HeaderNames.ZONE) && !headers.has(HeaderNames.CRON)) {
      return "delay-zone requires delay-cron. Remove it; an interval has no time zone, and"
          + " delay-until includes its own.";
    } else if (!isSeries(headers)) {
      return headers.has(HeaderNames.ENDS)
          ? "delay-ends requires delay-every or delay-cron. For a single message, use"
              + " delay-expires-after."
          : null;
    } else if (headers.has(HeaderNames.CANCEL)) {
      return "delay-cancel cannot be combined with delay-every or delay-cron. To stop a series,"
          + " send only delay-topic, delay-id and delay-cancel.";
    } else if (headers.has(HeaderNames.RETRY) || headers.has(HeaderNames.LEVEL)) {
      return "A series cannot have delay-retry or delay-level. Set its start with delay-until or"
          + " delay-for.";
    }
    return headers.has(HeaderNames.REPLACES) && !IdIndexHeaderParser.isReplacementById(headers)
        ? "A series replaces everything with its delay-id, so delay-replaces cannot name a due"
            + " time. Remove that header."
        : null;
  }

  /** A moved retry keeps its attempt number, but is due at its {@code delay-until}. */
  static boolean isMovedRetry(ControlHeaders headers) {
    return headers.has(HeaderNames.RETRY)
        && headers.has(HeaderNames.REPLACES)
        && headers.has(HeaderNames.UNTIL);
  }

  static boolean isSeries(ControlHeaders headers) {
    return headers.has(HeaderNames.EVERY) || headers.has(HeaderNames.CRON);
  }

  /** Returns {@code delay-cancel} or {@code delay-replaces} without its {@link UpToParameter}. */
  static Optional<String> value(ControlHeaders headers, String name) {
    return headers.get(name).map(text -> UpToParameter.parse(text).value());
  }

  /** Returns the {@link UpToParameter}, unless the record's own timestamp is as strict a limit. */
  static Optional<RecordPosition> upTo(ControlHeaders headers, SourceRecord record) {
    return headers
        .get(HeaderNames.CANCEL)
        .or(() -> headers.get(HeaderNames.REPLACES))
        .flatMap(text -> UpToParameter.parse(text).upTo())
        .filter(upTo -> WriteOrder.limitExcludes(upTo, RecordPosition.of(record)));
  }
}
