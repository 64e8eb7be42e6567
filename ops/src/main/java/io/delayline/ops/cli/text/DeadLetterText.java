package io.delayline.ops.cli.text;

import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.resend.ResendResult;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.query.deadletter.DeadLetterDetails;
import io.delayline.ops.query.deadletter.DeadLetterPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Renders dead letters and resends. */
public final class DeadLetterText {
  private static final int MAX_ID_LENGTH = 60;

  private DeadLetterText() {}

  /** Lists a page in its order, and the size and the causes of each group. */
  public static List<String> list(DeadLetterPage page) {
    return list(page, Map.of());
  }

  /** Also prints these contents, each below its dead letter. */
  public static List<String> list(DeadLetterPage page, Map<RecordOrigin, RecordView> contents) {
    List<String> lines = new ArrayList<>();
    for (var letter : page.letters()) {
      lines.add(
          "%s  %-18s  %s  %s  %s%s%s"
              .formatted(
                  letter.time(),
                  letter.position(),
                  letter.code(),
                  letter.target().isEmpty() ? "-" : letter.target(),
                  PrintableText.sanitize(letter.id(), MAX_ID_LENGTH),
                  letter.cancel() ? "  (cancel)" : "",
                  letter.resent() ? "  (resent)" : letter.dismissed() ? "  (dismissed)" : ""));
      if (contents.containsKey(letter.position())) {
        lines.addAll(RecordText.payload(contents.get(letter.position()), "  "));
      }
    }
    lines.add("%d dead letters, %s".formatted(page.total(), closed(page)));
    for (var group : page.groups()) {
      lines.add(group(group, group.count()));
      group
          .causes()
          .forEach(cause -> lines.add("%14d  %s".formatted(cause.count(), cause.detail())));
      if (group.moreCauses() > 0) {
        lines.add("%16sand %d more causes, which 'show' prints".formatted("", group.moreCauses()));
      }
    }
    return lines;
  }

  /** Summarizes the open dead letters, to which an action such as "resend" applies. */
  public static List<String> selection(DeadLetterPage page, String action) {
    List<String> lines = groups(page, group -> group.count() - group.resent() - group.dismissed());
    lines.add(
        "%d dead letters to %s; %s"
            .formatted(page.total() - page.resent() - page.dismissed(), action, closed(page)));
    return lines;
  }

  /** Summarizes what the undo of a dismissal would reopen. */
  public static List<String> dismissed(DeadLetterPage page) {
    List<String> lines = groups(page, DeadLetterPage.DeadLetterGroup::dismissed);
    lines.add(page.dismissed() + " dismissed dead letters to reopen");
    return lines;
  }

  private static String closed(DeadLetterPage page) {
    return page.resent()
        + " already resent"
        + (page.dismissed() > 0 ? ", " + page.dismissed() + " dismissed" : "");
  }

  private static List<String> groups(
      DeadLetterPage page, ToLongFunction<DeadLetterPage.DeadLetterGroup> count) {
    return page.groups().stream()
        .filter(group -> count.applyAsLong(group) > 0)
        .map(group -> group(group, count.applyAsLong(group)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String group(DeadLetterPage.DeadLetterGroup group, long count) {
    return "%8d  %s%s"
        .formatted(count, group.code(), group.target().isEmpty() ? "" : " for " + group.target());
  }

  /** Describes one dead letter; {@code payload} adds its key, value and all headers. */
  public static List<String> details(DeadLetterDetails letter, boolean payload) {
    List<String> lines = new ArrayList<>();
    lines.add(letter.position().toString());
    lines.add("  state: " + letter.state().name().toLowerCase(Locale.ROOT));
    lines.add("  rejected at %s: %s".formatted(letter.time(), letter.code()));
    lines.add("  " + letter.detail());
    lines.add("  came from " + letter.origin());
    DeadLetterDetails.sliceAdvice(letter.origin()).ifPresent(advice -> lines.add("  " + advice));
    letter.content().headers().stream()
        .filter(header -> RecordView.isReserved(header.name()))
        .map(header ->
            header.name()
                + ": "
                + (payload || RecordView.isMetadata(header.name())
                    ? header.value()
                    : "(--payload shows it)"))
        .forEach(header -> lines.add(TerminalText.line("  " + header)));
    if (payload) {
      lines.addAll(RecordText.payload(letter.content(), "  "));
    } else {
      lines.add("  " + RecordText.sizes(letter.content()) + " (--payload shows them)");
    }
    return lines;
  }

  private static List<String> warnings(List<String> warnings) {
    return warnings.stream().map("Warning: "::concat).toList();
  }

  /** Lists the warnings, the failures, the due times and the totals of a resend. */
  public static List<String> result(ResendResult result) {
    return outcome(result, " was not sent. ", " sent, ", " failed");
  }

  /** Like {@link #result}, for a resend that has not happened. */
  public static List<String> dryRun(ResendResult result) {
    return outcome(result, " cannot be sent. ", " to send, ", " would fail");
  }

  private static List<String> outcome(
      ResendResult result, String notSent, String good, String bad) {
    List<String> lines = new ArrayList<>(warnings(result.warnings()));
    result.failures().forEach(failure -> lines.add(failure.position() + notSent + failure.error()));
    int failed = result.failures().size();
    if (failed > 0) {
      lines.add(
          "A failed dead letter stays open. Fix the cause, or change its headers with --set or"
              + " --unset. Check also that this command has the relay's settings.");
    }
    lines.add(result.due().describe());
    int sent = result.selected() - failed - result.withdrawn();
    String withdrawn = result.withdrawn() == 0 ? "" : ", " + result.withdrawn() + " withdrawn";
    lines.add(result.selected() == 0 ? "" : sent + good + failed + bad + withdrawn);
    lines.removeIf(String::isEmpty);
    return lines;
  }
}
