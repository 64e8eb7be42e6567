package io.delayline.ops.cli.text;

import io.delayline.ops.query.pending.BacklogReport;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Renders the backlog report. */
public final class BacklogText {
  private BacklogText() {}

  public static List<String> lines(BacklogReport report, boolean listPartitions) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "waiting: %,d, counted at %s"
            .formatted(report.total(), report.asOf().truncatedTo(ChronoUnit.SECONDS)));
    if (report.overdue().oldestDue() != null) {
      lines.add(
          "overdue: %,d of these, the oldest due at %s"
              .formatted(report.overdue().messages(), report.overdue().oldestDue()));
    }
    lines.add(
        "%-10s %14s %18s %20s %14s"
            .formatted("due within", "records", "bytes", "cancelled or moved", "remaining"));
    for (var total : report.waiting()) {
      lines.add(
          "%-10s %,14d %,18d %,20d %,14d"
              .formatted(
                  total.due(),
                  total.records(),
                  total.bytes(),
                  total.cancelled(),
                  total.remaining()));
    }
    if (report.lastDue() != null) {
      lines.add("last due: " + report.lastDue() + " (rounded down to the minute)");
    }
    if (report.promotion() != null) {
      lines.add("promotion lag: " + report.promotion().lagSeconds() + " s");
    }
    if (report.lag() != null) {
      long offsets = report.lag().stream().mapToLong(BacklogReport.LaggingPartition::offsets).sum();
      lines.add("consumer lag: %,d".formatted(offsets));
      if (listPartitions) {
        report.lag().forEach(lag -> lines.add(partitionLag(lag)));
      }
      long blocked =
          report.lag().stream().mapToLong(BacklogReport.LaggingPartition::behindTransactions).sum();
      if (blocked > 0) {
        lines.add("unread behind open transactions: %,d".formatted(blocked));
      }
    }
    lines.addAll(notes(report));
    return lines;
  }

  private static List<String> notes(BacklogReport report) {
    List<String> notes = new ArrayList<>();
    if (report.promotion() != null && report.promotion().warning() != null) {
      notes.add("warning  " + report.promotion().warning());
    }
    report.overdue().notes().forEach(note -> notes.add("warning  " + note));
    if (report.cancelWarning() != null) {
      notes.add("warning  " + report.cancelWarning());
    }
    notes.add(
        report.waiting().stream().anyMatch(total -> total.cancelled() > 0)
            ? "'remaining' is an estimate: cancels by due time can be miscounted."
            : "The counts are exact only a minute after the last write, and not after a crash.");
    if (report.lastDue() == null) {
      notes.add("Delays under a minute are not counted.");
    }
    if (report.purgeNote() != null) {
      notes.add(report.purgeNote());
    }
    return notes;
  }

  private static String partitionLag(BacklogReport.LaggingPartition lag) {
    return "%s-%d  %,d, %s"
        .formatted(
            lag.topic(),
            lag.partition(),
            lag.offsets(),
            lag.committed() == null ? "no committed offset" : "from offset " + lag.committed());
  }
}
