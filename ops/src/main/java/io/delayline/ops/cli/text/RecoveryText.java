package io.delayline.ops.cli.text;

import io.delayline.ops.recovery.plan.RecoveryPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        "The recovery from the damage at %s will take about %d min, and will:"
            .formatted(plan.damagedAt(), Math.max(1, Math.ceilDiv(plan.estimatedSeconds(), 60))));
    creates.forEach(resource -> lines.add("  create the " + resource));
    lines.addAll(actions(plan));
    lines.add("It reads " + String.join(", ", plan.sources()) + ".");
    lines.add(
        plan.queueOnly()
            ? "The replicas are running, so this plan covers only a purged or deleted queue. If"
                + " table items or S3 objects are lost too, stop the replicas and run the command"
                + " again."
            : "This full comparison needs stopped replicas, until it tells you to start them."
                + adviceOnCopy(plan));
    lines.addAll(limits(plan, List.of()));
    return lines;
  }

  private static String adviceOnCopy(RecoveryPlan plan) {
    if (!plan.needsCopy()) {
      return plan.gaps().isEmpty() ? " It needs no other copy of the table." : "";
    }
    String need =
        plan.gaps().isEmpty()
            ? " The delay topic has deleted no record, so a copy of the table adds only the purge"
                + " rules and the earlier settings."
            : " You need a copy of the table.";
    return need
        + " Use one that is restored to %s, or the last backup of a deleted table."
            .formatted(plan.restoreTo());
  }

  private static List<String> actions(RecoveryPlan plan) {
    List<String> lines = new ArrayList<>();
    if (plan.replacesCheckpoint()) {
      lines.add("  write a new checkpoint, from which the replicas promote rows");
    }
    if (!plan.queueOnly()) {
      if (!plan.purges().isEmpty()) {
        lines.add("  keep these purge rules: " + String.join(", ", plan.purges()));
      }
      lines.add("  apply all cancels, replacements and stops again");
    }
    if (plan.series() > 0) {
      lines.add(
          String.format(
              Locale.ROOT,
              plan.queueOnly()
                  ? "  continue %,d series; at most one occurrence of each arrives twice"
                  : "  continue up to %,d series; at most two occurrences of each arrive twice",
              plan.series()));
    }

    lines.add(
        String.format(Locale.ROOT, "  store %,d messages again", plan.messages())
            + (plan.possibleDuplicates() == 0
                ? ""
                : String.format(
                    Locale.ROOT,
                    "; up to about %,d may arrive twice, with the same delayed-id header",
                    plan.possibleDuplicates())));
    if (plan.messages() > 0 && !plan.queueOnly()) {
      lines.add("    (these counts can include cancelled messages, which are not delivered)");
    }
    if (plan.searchesFurther()) {
      lines.add(
          "  then search the whole table and delay topic, because the queue may have held other"
              + " messages too. That takes longer, and the replicas can go on running.");
    }
    if (plan.commitsOffsets()) {
      lines.add(
          "  set the consumer group's missing offsets to the time of the damage, or after the last"
              + " record that is known to be handled or whose delay setting has changed");
    }
    return lines;
  }

  private static List<String> limits(RecoveryPlan plan, List<String> shown) {
    var isGap =
        plan.unrecoverable().stream()
            .filter(limit -> !shown.contains(limit))
            .collect(Collectors.partitioningBy(plan.gaps()::contains));
    return Stream.concat(
            list("Check these points:", isGap.getOrDefault(false, List.of())),
            list("What it cannot recover:", isGap.getOrDefault(true, List.of())))
        .toList();
  }

  private static Stream<String> list(String heading, List<String> items) {
    return items.isEmpty()
        ? Stream.empty()
        : Stream.concat(Stream.of(heading), items.stream().map(item -> "  - " + item));
  }

  /** Describes what the search of the whole table and topic has added to the first plan. */
  public static List<String> furtherSearch(RecoveryPlan first, RecoveryPlan plan) {
    String found =
        String.format(
            Locale.ROOT,
            "The search has found %,d more messages to store again. Each may also be a duplicate.",
            plan.messages() - first.messages());
    return Stream.concat(Stream.of(found), limits(plan, first.unrecoverable()).stream()).toList();
  }

  /** Says that the replicas need not wait for the messages. */
  public static List<String> requestsRestored(RecoveryPlan plan) {
    return plan.queueOnly()
        ? List.of()
        : List.of(
            "Cancels and series are restored. If the plan asks you to repeat purges, do that"
                + " first.",
            "Start the replicas now, and leave this command running: it"
                + " restores the messages.");
  }

  public static List<String> result(RecoveryPlan plan) {
    String next =
        plan.queueOnly()
            ? "Any overdue messages start to arrive within about a minute."
            : "Start the replicas, unless you already have.";
    return plan.gaps().isEmpty()
        ? List.of("The recovery is complete. " + next)
        : Stream.concat(
                list(
                    "The recovery is incomplete. It has restored what it found, but messages may be"
                        + " missing:",
                    plan.gaps()),
                Stream.of(next))
            .toList();
  }
}
