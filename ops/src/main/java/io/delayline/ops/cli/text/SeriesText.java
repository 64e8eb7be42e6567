package io.delayline.ops.cli.text;

import io.delayline.ops.fact.series.SeriesPage;
import io.delayline.ops.fact.series.SeriesView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Renders series. */
public final class SeriesText {
  private SeriesText() {}

  public static List<String> list(SeriesPage page, boolean onlyOverdue) {
    List<String> lines = new ArrayList<>();
    String row =
        "%%-7s  %%-%ds  %%-%ds  %%-%ds  %%s"
            .formatted(
                width(page, "next occurrence", SeriesText::next),
                width(page, "target", SeriesView::topic),
                width(page, "id", SeriesView::id));
    if (!page.series().isEmpty()) {
      lines.add(row.formatted("state", "next occurrence", "target", "id", "schedule"));
    }
    for (SeriesView series : page.series()) {
      lines.add(
          row.formatted(
              series.state(), next(series), series.topic(), series.id(), schedule(series)));
    }
    lines.add(page.series().size() + (onlyOverdue ? " overdue" : "") + " series shown");
    if (page.series().stream().anyMatch(series -> series.state() == SeriesView.State.OVERDUE)) {
      lines.add("'delayline series show TOPIC --id ID' explains why a series is overdue.");
    }
    page.series().stream()
        .flatMap(series -> series.notes().stream())
        .distinct()
        .forEach(lines::add);
    if (page.next() != null) {
      lines.add("For more: --after " + page.next());
    }
    return lines;
  }

  private static String next(SeriesView series) {
    return series.next().stream().map(SeriesText::local).findFirst().orElse("-");
  }

  private static int width(SeriesPage page, String title, Function<SeriesView, String> cell) {
    return page.series().stream()
        .map(cell)
        .mapToInt(String::length)
        .reduce(title.length(), Math::max);
  }

  public static List<String> details(SeriesView series) {
    List<String> lines = new ArrayList<>();
    lines.add("SERIES " + series.state() + ": " + series.detail());
    lines.add("  id        " + series.id() + ", to " + series.topic());
    lines.add("  schedule  " + schedule(series));
    if (series.zoneRules() != null) {
      lines.add("  zone      rules " + series.zoneRules() + ", from this command's Java runtime");
    }
    lines.add("  defined   " + series.written() + ", by " + series.origin());
    lines.add(
        "  latest    "
            + Objects.toString(series.claimed(), "no occurrence of this definition yet"));
    lines.add("  ends      " + Objects.toString(series.endsAt(), "never"));
    String label = "next";
    for (SeriesView.Occurrence occurrence : series.next()) {
      lines.add("  %-9s %s  (%s)".formatted(label, local(occurrence), occurrence.due()));
      label = "";
    }
    lines.addAll(series.notes());
    return lines;
  }

  private static String local(SeriesView.Occurrence occurrence) {
    return occurrence.local() + (occurrence.cancelled() ? " cancelled or moved" : "");
  }

  private static String schedule(SeriesView series) {
    return (series.cron() == null
            ? "every " + series.every()
            : series.cron() + " in " + series.zone())
        + (series.spread() == null ? "" : ", spread over " + series.spread());
  }
}
