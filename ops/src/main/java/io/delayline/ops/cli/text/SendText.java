package io.delayline.ops.cli.text;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.ops.action.send.DryRunResult;
import io.delayline.ops.action.send.InputSummary;
import io.delayline.ops.action.send.KnownIds;
import io.delayline.ops.action.send.SendCondition;
import io.delayline.ops.action.send.SendResult;
import io.delayline.ops.action.send.SendResult.SendFailure;
import io.delayline.ops.action.send.SendResult.SentRecord;
import io.delayline.ops.base.terminal.TerminalText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the result of {@code send}. */
public record SendText(SendResult result, String delayTopic, String target) {
  private static final int SHOWN_TARGETS = 10;
  private static final int SHOWN_BAD_LINES = 10;

  /** Describes a complete send whose records have different due times. */
  public String count() {
    return "Sent %s%s%s."
        .formatted(
            records(result.sent()),
            delayTopic.isEmpty() ? "" : " to " + delayTopic,
            target.isEmpty() ? "" : ", for topic " + TerminalText.line(target));
  }

  /** Describes a complete send whose records all have this header for their due time. */
  public String withDueTimes(@Nullable Header dueHeader) {
    SentRecord first = result.first();
    SentRecord last = result.last();
    if (first == null || last == null) {
      return count();
    }
    if (result.sent() == 1) {
      String id = first.id() == null ? "" : "'" + TerminalText.line(first.id(), 300) + "' as ";
      return "Sent %s%s to %s, %s, for topic %s."
          .formatted(
              id, first.origin(), delayTopic, due(first, dueHeader), TerminalText.line(target));
    }
    return "Sent %d records to %s in %d ms, the first %s, the last %s, for topic %s."
        .formatted(
            result.sent(),
            delayTopic,
            Duration.between(first.written(), last.written()).toMillis(),
            due(first, dueHeader),
            due(last, dueHeader),
            TerminalText.line(target));
  }

  /** The replicas may have other levels than this command. */
  private static String due(SentRecord sent, @Nullable Header header) {
    if (header != null && header.name().equals(HeaderNames.LEVEL)) {
      return "due by level " + header.text();
    }
    return sent.due() == null ? "with no due time" : "due " + sent.due();
  }

  /** Returns empty unless the first record defines a series. */
  public Optional<String> firstOccurrences() {
    return Optional.ofNullable(result.first())
        .filter(first -> !first.occurrences().isEmpty())
        .map(first ->
            (first.mayKeepPhase()
                    ? "If '%s' already runs with this schedule, it keeps its times. Otherwise its"
                        + " first occurrences are due %s."
                    : "The first occurrences of '%s' are due %s.")
                .formatted(
                    TerminalText.line(String.valueOf(first.id()), 300),
                    first.occurrences().stream()
                        .map(Instant::toString)
                        .collect(Collectors.joining(", "))));
  }

  /** Returns empty unless several records will be rejected. */
  public Optional<String> rejectionTotal() {
    var byCode = result.expectedRejections();
    long total = byCode.values().stream().mapToLong(Long::longValue).sum();
    String counts =
        byCode.entrySet().stream()
            .map(code -> code.getValue() + " with " + code.getKey())
            .collect(Collectors.joining(", "));
    return total < 2
        ? Optional.empty()
        : Optional.of("In all, %d records will be rejected: %s.".formatted(total, counts));
  }

  /** Says what failed, what was sent and how to go on; empty if nothing failed. */
  public List<String> failure() {
    SendFailure failure = result.failure();
    if (failure == null) {
      return List.of();
    }
    Long line = failure.line();
    String sent = records(result.sent()) + (result.sent() == 1 ? " was sent." : " were sent.");
    if (failure.maybeSentToLine() != null) {
      sent +=
          " Kafka may have stored any of the lines %d to %d, so continuing can duplicate those, but loses none."
              .formatted(line, failure.maybeSentToLine());
    } else if (!failure.resumable()) {
      sent += " Later records may have been sent too, so sending them again can cause duplicates.";
    }
    if (line == null) {
      return List.of(error(0, failure.error()), sent);
    }
    return List.of(
        error(line, failure.error()),
        sent,
        "To continue, fix the cause and run the command again with --from-line %d. Give it the whole input again, with the same lines before that one."
            .formatted(line));
  }

  /**
   * Says what the lines of an input schedule, and how many of their ids were known.
   *
   * @param isImport whether somebody may send the same input again by mistake
   */
  public static List<String> effects(
      InputSummary summary,
      KnownIds.IdCounts ids,
      Optional<SendCondition> condition,
      boolean isImport) {
    List<String> lines = new ArrayList<>();
    if (summary.firstDue() != null) {
      String targets =
          summary.messages().entrySet().stream()
              .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
              .limit(SHOWN_TARGETS)
              .map(each -> "%d for %s".formatted(each.getValue(), each.getKey()))
              .collect(Collectors.joining(", "));
      int others = summary.messages().size() - SHOWN_TARGETS;
      lines.add(
          "Messages: %s%s.%s"
              .formatted(
                  targets,
                  others > 0 ? ", and others for %d more topics".formatted(others) : "",
                  summary.series() > 0
                      ? " Series among them: %d.".formatted(summary.series())
                      : ""));
      lines.add(
          "Due: from %s to %s. Already due, and delivered at once: %d."
              .formatted(summary.firstDue(), summary.lastDue(), summary.atOnce()));
    }
    if (ids.known() + ids.absent() > 0) {
      lines.add(describe(ids, condition));
    }
    if (isImport && ids.unrecognizable() > 0) {
      lines.add(
          "Lines that cannot be checked for repeats, because they have no id or are due within seconds: %d."
              .formatted(ids.unrecognizable()));
    }
    return lines;
  }

  private static String describe(KnownIds.IdCounts ids, Optional<SendCondition> condition) {
    String counts =
        "Ids: %d known, %d absent%s%s."
            .formatted(
                ids.known(),
                ids.absent(),
                unlessZero(" (%d of them purged)", ids.purged()),
                unlessZero(", %d not looked up", ids.notLookedUp()));
    if (condition.isEmpty()) {
      return counts
          + (ids.known() == ids.replacing()
              ? ""
              : " A known id gets a further message, unless you give --if-absent or --if-pending.")
          + unlessZero(
              " Series and requests with a known id: %d. A series replaces everything that waits"
                  + " with its id, and a request what it names.",
              ids.replacing());
    }
    return "%s Lines that %s skips: %d.".formatted(counts, condition.get(), ids.skipped())
        + unlessZero(" Of those, too close to their due time to be replaced: %d.", ids.almostDue())
        + unlessZero(" Of those, unable to replace what waits: %d.", ids.notReplaceable());
  }

  private static String unlessZero(String text, long count) {
    return count == 0 ? "" : text.replace("%d", Long.toString(count));
  }

  /** Says why an input was refused before its first line. */
  public static List<String> refusal(DryRunResult check) {
    List<String> lines = new ArrayList<>();
    check.errors().stream()
        .limit(SHOWN_BAD_LINES)
        .forEach(bad -> lines.add(error(bad.line(), bad.error())));
    lines.add(
        "Nothing was sent. Bad lines: %d.%s"
            .formatted(
                check.badLines(),
                check.badLines() > SHOWN_BAD_LINES ? " --dry-run lists more." : ""));
    return lines;
  }

  /**
   * Lists the bad lines, followed by the totals.
   *
   * @param skipped the lines that a condition has left out
   */
  public static List<String> dryRun(DryRunResult run, long skipped) {
    List<String> lines = new ArrayList<>();
    run.errors().forEach(bad -> lines.add(error(bad.line(), bad.error())));
    if (run.badLines() > run.errors().size()) {
      lines.add(
          "Further bad lines, which are not listed: %d."
              .formatted(run.badLines() - run.errors().size()));
    }
    if (run.unverifiedSizes() > 0) {
      lines.add(
          "Records that may exceed the delay topic's max.message.bytes: %d. A send stops at one that does."
              .formatted(run.unverifiedSizes()));
    }
    lines.add(
        "Nothing was sent. Readable records: %d. Bad lines: %d."
            .formatted(run.records() + skipped, run.badLines()));
    return lines;
  }

  private static String error(long line, String error) {
    return PrintableText.sanitize((line == 0 ? "" : "Line " + line + ": ") + error, 2_000);
  }

  private static String records(long count) {
    return count == 1 ? "1 record" : count + " records";
  }
}
