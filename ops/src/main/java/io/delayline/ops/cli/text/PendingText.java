package io.delayline.ops.cli.text;

import io.delayline.ops.base.MessageView;
import io.delayline.ops.query.pending.MessageExport;
import io.delayline.ops.query.pending.PendingPage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Renders a listing of pending messages. */
public final class PendingText {
  private PendingText() {}

  public static List<String> lines(MessageView message, boolean payload, Instant now) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s  %s  %s%s  written %s%s"
            .formatted(
                message.due(),
                message.topic(),
                message.id(),
                message.belongsToSeries() ? " (series)" : "",
                message.written(),
                message.due().isAfter(now) ? "" : "  (overdue, perhaps delivered)"));
    if (payload) {
      lines.addAll(RecordText.payload(message.content(), "  "));
    }
    return lines;
  }

  /**
   * Returns the lines after the messages: the count, how to continue, and what may be missing.
   *
   * @param hasLater whether messages are due after a range that the user has not chosen
   */
  public static List<String> footer(PendingPage page, int shown, boolean hasLater) {
    List<String> lines = new ArrayList<>();
    String later = hasLater && page.next() == null ? "; --to shows later ones" : "";
    lines.add("%d shown, due from %s to %s%s".formatted(shown, page.from(), page.to(), later));
    if (page.next() != null) {
      lines.add("For more: --after '" + page.next() + "'");
    }
    lines.addAll(problems(page.notes()));
    return lines;
  }

  /** Returns the counts of an export, and what may be missing. */
  public static List<String> summary(MessageExport.ExportResult export) {
    List<String> lines = new ArrayList<>();
    lines.add("Exported messages: %,d. Series: %,d.".formatted(export.messages(), export.series()));
    if (export.overdue() > 0) {
      lines.add("Overdue and perhaps delivered: %,d.".formatted(export.overdue()));
    }
    lines.addAll(problems(export.notes()));
    return lines;
  }

  private static List<String> problems(List<String> notes) {
    return notes.stream().map("Incomplete: "::concat).toList();
  }
}
