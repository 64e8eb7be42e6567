package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@code delay-…} headers of one record: each known, given once, not empty, strictly UTF-8.
 * {@code delay-failure} may hold any bytes, because it only describes an error.
 */
record ControlHeaders(Map<String, String> values) {
  private static final String FAILURE_WITHOUT_RETRY =
      "delay-failure requires delay-retry. Add delay-retry with the name of a retry policy, or"
          + " remove delay-failure.";

  private static final String RETRY_WITH_CANCEL =
      "delay-retry cannot be combined with delay-cancel, or with delay-replaces unless"
          + " delay-until gives the retry's new time. Send separate records.";

  ControlHeaders {
    values = Map.copyOf(values);
  }

  /**
   * Validates and collects the control headers, ignoring all others.
   *
   * @param known the supported header names
   */
  static ParseResult<ControlHeaders> parse(List<Header> headers, Set<String> known) {
    Map<String, String> values = new HashMap<>();
    for (Header header : HeaderNormalizer.effective(headers)) {
      if (header.name().startsWith(HeaderNames.CONTROL_PREFIX)) {
        Optional<String> error = add(header, known, values);
        if (error.isPresent()) {
          return ParseResult.invalid(
              RejectReason.BAD_HEADER,
              "The header %s %s.".formatted(PrintableText.quoted(header.name()), error.get()));
        }
      }
    }
    ControlHeaders parsed = new ControlHeaders(values);
    String conflict = parsed.conflict();
    return conflict == null
        ? new ParseResult.Valid<>(parsed)
        : ParseResult.invalid(RejectReason.BAD_HEADER, conflict);
  }

  /** Explains why the headers cannot be combined; null if they can. */
  private @Nullable String conflict() {
    if (has(HeaderNames.FAILURE) && !has(HeaderNames.RETRY)) {
      return FAILURE_WITHOUT_RETRY;
    } else if (has(HeaderNames.RETRY)
        && (has(HeaderNames.CANCEL) || (has(HeaderNames.REPLACES) && !isMovedRetry()))) {
      return RETRY_WITH_CANCEL;
    } else if (has(HeaderNames.SPREAD) && has(HeaderNames.RETRY)) {
      return "delay-spread cannot be combined with delay-retry. Remove it, and give the retry"
          + " policy a jitter instead.";
    } else if (has(HeaderNames.SPREAD) && has(HeaderNames.CANCEL)) {
      return "delay-spread cannot be combined with delay-cancel. Remove it, and cancel by id alone"
          + " or by the due time that includes the offset.";
    }
    return seriesConflict();
  }

  private @Nullable String seriesConflict() {
    if (has(HeaderNames.ZONE) && !has(HeaderNames.CRON)) {
      return "delay-zone requires delay-cron. Remove it; an interval has no time zone, and"
          + " delay-until includes its own.";
    } else if (!isSeries()) {
      return has(HeaderNames.ENDS)
          ? "delay-ends requires delay-every or delay-cron. For a single message, use"
              + " delay-expires-after."
          : null;
    } else if (has(HeaderNames.CANCEL)) {
      return "delay-cancel cannot be combined with delay-every or delay-cron. To stop a series,"
          + " send only delay-topic, delay-id and delay-cancel.";
    } else if (has(HeaderNames.RETRY) || has(HeaderNames.LEVEL)) {
      return "A series cannot have delay-retry or delay-level. Set its start with delay-until or"
          + " delay-for.";
    }
    return has(HeaderNames.REPLACES) && !IdIndexHeaderParser.isReplacementById(this)
        ? "A series replaces everything with its delay-id, so delay-replaces cannot name a due"
            + " time. Remove that header."
        : null;
  }

  /** A moved retry keeps its attempt number, but is due at its {@code delay-until}. */
  boolean isMovedRetry() {
    return has(HeaderNames.RETRY) && has(HeaderNames.REPLACES) && has(HeaderNames.UNTIL);
  }

  boolean isSeries() {
    return has(HeaderNames.EVERY) || has(HeaderNames.CRON);
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  Optional<String> get(String name) {
    Optional<String> text = Optional.ofNullable(values.get(name));
    return HeaderNames.CANCELLING.contains(name)
        ? text.map(value -> UpToParameter.parse(value).value())
        : text;
  }

  /** Returns the {@link UpToParameter}, unless the record's own timestamp is as strict a limit. */
  Optional<RecordPosition> upTo(SourceRecord record) {
    return Optional.ofNullable(
            values.getOrDefault(HeaderNames.CANCEL, values.get(HeaderNames.REPLACES)))
        .flatMap(text -> UpToParameter.parse(text).upTo())
        .filter(upTo -> WriteOrder.limitExcludes(upTo, RecordPosition.of(record)));
  }

  private static Optional<String> add(
      Header header, Set<String> known, Map<String, String> values) {
    if (!known.contains(header.name()) && HeaderNames.CANCELLING.contains(header.name())) {
      return Optional.of(
          "is not known to replicas without DELAYLINE_CANCEL=on. Enable cancellation on every"
              + " replica, with DELAYLINE_ID_INDEX to cancel by id alone, then send the record"
              + " again");
    }
    if (!known.contains(header.name())) {
      String names = String.join(", ", new TreeSet<>(known));
      return Optional.of(
          "is not known. Correct or rename it; the prefix delay- is reserved for " + names);
    }
    if (HeaderProperty.FREE_TEXT.appliesTo(header.name())) {
      return addOnce(header.name(), header.text(), values);
    }
    byte[] bytes = header.value();
    if (bytes == null || bytes.length == 0) {
      return Optional.of("has no value. Set a value or omit the header");
    }
    Optional<String> text = strictUtf8(bytes);
    if (text.isEmpty()) {
      return Optional.of("is not UTF-8 text. Encode the value as a string, even if it is a number");
    }
    return addOnce(header.name(), text.get(), values);
  }

  private static Optional<String> addOnce(String name, String text, Map<String, String> values) {
    return values.putIfAbsent(name, text) == null
        ? Optional.empty()
        : Optional.of(
            "is given more than once. Remove the existing header before adding a new one");
  }

  private static Optional<String> strictUtf8(byte[] bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
