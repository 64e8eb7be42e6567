package io.delayline.ops.action.send;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Recurrence;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.TimeZoneRules;
import io.delayline.ops.base.BadInputException;
import io.delayline.ops.base.NewDueTime;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Checks the records of one send or dry run, and counts those that the relay will reject. */
public final class RecordChecker {
  private static final String NO_KEY =
      "A record has an id, but no key. Requests from other producers can reach another partition,"
          + " so a cancel or a replacement can hit a newer message or miss an older one. Give all"
          + " records of an id the same key, with --key or the field \"key\" of --jsonl.";

  private static final String SERIES_IS_OVER =
      "The series ends before its next occurrence, so it would only stop a running series with its"
          + " id. Check 'ends'.";

  private static final String SERIES_MAY_BE_OVER =
      "The series ends within one interval, so it has an occurrence only if it is already running."
          + " Check 'ends'.";

  private final RejectionForecast forecast;
  private final UnaryOperator<String> delayTopics;
  private final InputSummary.Builder summary = new InputSummary.Builder();
  private final boolean replaces;
  private final int warningsPerCode;
  private final Consumer<String> warnings;
  private final InstantSource wall;
  private final Map<RejectReason, Long> rejections = new EnumMap<>(RejectReason.class);
  private final Map<RejectReason, Long> doubts = new EnumMap<>(RejectReason.class);
  private final Set<String> printedOnce = new HashSet<>();
  private boolean hasCertainRejection;
  private Optional<Instant> start = Optional.empty();
  private long checkedLines = -1;

  /**
   * @param delayTopics returns the delay topic of a target
   * @param replaces whether each record replaces something that waits
   * @param warnings receives the first expected rejections of each kind, each misleading zone, and
   *     the first id without a key
   */
  public RecordChecker(
      RejectionForecast forecast,
      UnaryOperator<String> delayTopics,
      boolean replaces,
      int warningsPerCode,
      Consumer<String> warnings,
      InstantSource wall) {
    this.wall = wall;
    this.delayTopics = delayTopics;
    this.forecast = forecast;
    this.replaces = replaces;
    this.warningsPerCode = warningsPerCode;
    this.warnings = warnings;
  }

  /** Makes a message bad if it was due over a minute before this time. */
  RecordChecker refusingPastTimes(Instant commandStart) {
    start = Optional.of(commandStart);
    return this;
  }

  /** Spares the lines up to this one a second check, in the second pass over a file. */
  void trustUpTo(long line) {
    checkedLines = line;
  }

  boolean refuses(OutgoingRecord record) {
    try {
      var _ = check(replaces ? record.asReplacement() : record, 0);
      return false;
    } catch (BadInputException _) {
      return true;
    }
  }

  /**
   * Returns the record as a replica would read it.
   *
   * @throws BadInputException if the delay topic would certainly refuse it, if its time is past, or
   *     if it would replace a message with one that cannot arrive
   */
  SourceRecord check(OutgoingRecord record, long line) {
    String topic = delayTopics.apply(record.target());
    Instant now = wall.instant().truncatedTo(ChronoUnit.MILLIS);
    SourceRecord draft = record.asRead(new RecordOrigin(topic, 0, 0), now);
    if (line > checkedLines) {
      check(record, draft, line);
    }
    return draft;
  }

  private void check(OutgoingRecord record, SourceRecord draft, long line) {
    requireClearTimes(record);
    Instant now = draft.timestamp();
    Optional<String> refusal = forecast.checkWrite(draft);
    if (refusal.isPresent()) {
      throw new BadInputException(refusal.get());
    }
    DecodedRecord decoded = forecast.decode(draft);
    Optional<Rejection> expected = forecast.check(decoded);
    Optional<Recurrence> series =
        SeriesHeaderParser.recurrenceOf(draft.headers(), now, record.target(), "");
    boolean isOver = series.filter(times -> times.after(now).isEmpty()).isPresent();
    boolean mayKeepLast = mayKeepLastOccurrence(draft, series, now);
    if (replaces) {
      requireArrival(expected, isOver && !mayKeepLast);
    } else if (isOver) {
      warnOnce(mayKeepLast ? SERIES_MAY_BE_OVER : SERIES_IS_OVER, line);
    }
    decoded.messageToDeliver().filter(_ -> !record.isSeries()).ifPresent(this::requireFuture);
    if (expected.filter(each -> each.reason() != RejectReason.TARGET_UNKNOWN).isEmpty()) {
      decoded.messageToDeliver().ifPresent(message -> summary.add(message, record.isSeries()));
    }
    if (expected.isPresent()) {
      // A missing target can still be created.
      hasCertainRejection |= expected.get().reason() != RejectReason.TARGET_UNKNOWN;
      warn(rejections, "will", expected.get(), line);
    } else {
      forecast.doubt(draft).ifPresent(rejection -> warnOfDoubt(rejection, line));
    }
    series.flatMap(TimeZoneRules::signWarning).filter(printedOnce::add).ifPresent(warnings);
    if (record.key() == null
        && HeaderNormalizer.contains(draft.headers(), HeaderNames.ID)
        && !hasExportedId(record, draft.origin().topic())
        && printedOnce.add(NO_KEY)) {
      warnings.accept(NO_KEY);
    }
  }

  /** An interval without a start keeps the times of the running series. */
  private static boolean mayKeepLastOccurrence(
      SourceRecord draft, Optional<Recurrence> series, Instant now) {
    return SeriesHeaderParser.lacksStart(draft.headers())
        && series.flatMap(Recurrence::ends).filter(now::isBefore).isPresent();
  }

  private void warnOnce(String warning, long line) {
    if (printedOnce.add(warning)) {
      warnings.accept((line == 0 ? "" : "Line " + line + ": ") + warning);
    }
  }

  /** A missing target would also have rejected the original, and can still be created. */
  private static void requireArrival(Optional<Rejection> expected, boolean isSeriesOver) {
    if (expected.isPresent() && expected.get().reason() != RejectReason.TARGET_UNKNOWN) {
      throw new BadInputException(
          "The replacement would be rejected with %s. %s"
              .formatted(expected.get().reason(), expected.get().detail()));
    } else if (isSeriesOver) {
      throw new BadInputException(SERIES_IS_OVER);
    }
  }

  private void requireFuture(DelayedMessage message) {
    if (start.filter(time -> new NewDueTime(message.due(), time).isPast()).isPresent()) {
      throw new BadInputException(
          "The time %s has passed, which means a delivery at once. Correct it, write \"for\": \"0s\", or add --deliver-now."
              .formatted(message.due()));
    }
  }

  /** An export gives a message without an id its generated one, which no application cancels. */
  private static boolean hasExportedId(OutgoingRecord record, String delayTopic) {
    return Optional.ofNullable(record.id())
        .flatMap(RecordOrigin::parse)
        .filter(origin -> origin.topic().equals(delayTopic))
        .isPresent();
  }

  /** The fields and options for times have been checked already, but not the headers. */
  private static void requireClearTimes(OutgoingRecord record) {
    try {
      for (Header header : HeaderNormalizer.effective(record.headers())) {
        if (header.name().equals(HeaderNames.UNTIL) || header.name().equals(HeaderNames.ENDS)) {
          var _ = TimeArguments.requireOneMeaning(header.text());
        }
      }
    } catch (IllegalArgumentException e) {
      throw new BadInputException(String.valueOf(e.getMessage()), e);
    }
  }

  private void warnOfDoubt(Rejection rejection, long line) {
    warnIfRulesAreUnknown();
    warn(doubts, "may", rejection, line);
  }

  /**
   * Warns, at most once, if the replicas' rules are unknown. Without this call, the warning appears
   * only for a record that may be rejected.
   */
  public void warnIfRulesAreUnknown() {
    forecast.warning().filter(printedOnce::add).ifPresent(warnings);
  }

  private void warn(Map<RejectReason, Long> counts, String verb, Rejection rejection, long line) {
    if (counts.merge(rejection.reason(), 1L, Long::sum) <= warningsPerCode) {
      warnings.accept(
          "The record%s %s be rejected with %s. %s"
              .formatted(
                  line == 0 ? "" : " on line " + line,
                  verb,
                  rejection.reason(),
                  rejection.detail()));
    }
  }

  RejectionForecast forecast() {
    return forecast;
  }

  public InputSummary summary() {
    return summary.build();
  }

  public boolean hasCertainRejection() {
    return hasCertainRejection;
  }

  public Map<RejectReason, Long> rejections() {
    return rejections;
  }
}
