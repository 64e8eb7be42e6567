package io.delayline.ops.text;

import io.delayline.ops.recovery.RecoveryPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The text output of {@code delayline recover}. */
public final class RecoveryText {

  private RecoveryText() {}

  /**
   * Describes the plan.
   *
   * @param creates the missing queues, table and bucket
   */
  public static List<String> plan(RecoveryPlan plan, List<String> creates) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Damage at %s. A copy of the table should be restored to %s."
            .formatted(plan.damagedAt(), plan.restoreTo()));
    lines.add("Read: " + String.join(", ", plan.sources()));
    lines.add("The recovery will:");
    creates.forEach(resource -> lines.add("  create the " + resource));
    if (plan.replacesCheckpoint()) {
      lines.add("  write a new frontier and new cursors");
    }
    lines.add(
        "  keep these purges in effect: "
            + (plan.purges().isEmpty() ? "none" : String.join(", ", plan.purges())));
    lines.add("  apply all cancels, replacements and stops again");
    lines.add(
        String.format(
            Locale.ROOT,
            "  store %,d messages again, and cause up to about %,d duplicates with the same"
                + " delayed-id",
            plan.messages(),
            plan.possibleDuplicates()));
    lines.add(
        String.format(
            Locale.ROOT,
            "  continue up to %,d series, each with at most two duplicates",
            plan.series()));
    if (plan.commitsOffsets()) {
      lines.add("  set the consumer group's missing offsets to the time of the damage");
    }
    lines.add("What it cannot recover:");
    plan.unrecoverable().forEach(limit -> lines.add("  - " + limit));
    return lines;
  }
}
