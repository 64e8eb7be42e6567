package io.delayline.ops.cli.text;

import io.delayline.ops.action.change.ChangeOutcome;
import io.delayline.ops.action.change.ListCancelResult;
import io.delayline.ops.action.change.ListCancelResult.IdResult;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Renders the result of {@code cancel --file}. */
public final class ListCancelText {
  private ListCancelText() {}

  /** Returns each id that is not cancelled, one explanation for each outcome, and the counts. */
  public static List<String> lines(ListCancelResult list) {
    List<String> lines = new ArrayList<>();
    Map<ChangeOutcome, IdResult> examples = new EnumMap<>(ChangeOutcome.class);
    for (IdResult each : list.results()) {
      if (!each.succeeded()) {
        lines.add("%-11s  %s".formatted(each.result().label().replace('_', ' '), each.id()));
        examples.putIfAbsent(each.result().outcome(), each);
      } else if (each.result().outcome() == ChangeOutcome.STOPPED) {
        lines.add(
            "%-11s  %s  %s".formatted(ChangeOutcome.STOPPED, each.id(), each.result().detail()));
      }
    }
    examples
        .values()
        .forEach(each -> lines.add("For %s: %s".formatted(each.id(), each.result().detail())));
    if (list.results().stream().anyMatch(ListCancelText::isUnknownNumber)) {
      lines.add(
          "If the list was in a spreadsheet, its numbers may have lost leading zeros or the digits"
              + " after the 15th, or have become decimals or dates. Export the ids again as text.");
    }
    int ids = list.results().size();
    lines.add(
        "%s for %d %s%s:"
            .formatted(
                list.dryRun() ? "Expected results" : "Results",
                ids,
                ids == 1 ? "id" : "ids",
                list.duplicates() == 0 ? "" : " (repeated lines: " + list.duplicates() + ")"));
    list.counts()
        .forEach((label, count) -> {
          if (count > 0) {
            lines.add("%8d  %s".formatted(count, label.replace('_', ' ')));
          }
        });
    if (list.dryRun()) {
      lines.add("This was a dry run. Nothing was cancelled.");
    }
    return lines;
  }

  private static boolean isUnknownNumber(IdResult each) {
    return !each.succeeded()
        && each.result().outcome() == ChangeOutcome.NOT_FOUND
        && each.id().matches("'?\\d[\\d.,/ -]*");
  }
}
