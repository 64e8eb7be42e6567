package io.delayline.ops.cli;

import io.delayline.model.MessageId;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.cli.text.RecoveryText;
import io.delayline.ops.recovery.RecoveryRun;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.RecoveryWiring;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline recover}: restores what a damaged table, queue or bucket has lost. */
@Command(
    name = "recover",
    description = {
      "Restores the messages, cancels, series and purges that a damaged or deleted table, a purged"
          + " or deleted queue, or deleted S3 objects have lost. It also sets expired offsets.%n",
      "It prints its plan, and asks for confirmation. While the replicas run, it recovers only a"
          + " lost queue. While they are stopped, it compares the table with the delay topic and a"
          + " restored copy of the table, and says when to start them. You can interrupt it and"
          + " run it again.%n"
    },
    footer = {
      "",
      "Examples:",
      "  delayline recover --damaged-at 2h --dry-run",
      "  delayline recover --damaged-at 2026-01-01T09:00:00Z \\",
      "    --restored-table delayline-restored",
      "",
      "Exit codes: 0 success, 1 failure, declined or incomplete, 2 invalid usage."
    })
final class RecoverCommand implements Callable<Integer> {

  @Option(
      names = "--damaged-at",
      required = true,
      paramLabel = "TIME",
      description =
          "The last time at which deliveries were complete and punctual: 2026-01-01T00:00:00Z, or"
              + " 2h for two hours ago. If in doubt, choose an earlier time. For a lost queue,"
              + " FROM..TO also gives the latest time of the loss, which saves duplicates.")
  private String damagedAt = "";

  @Option(
      names = "--restored-table",
      paramLabel = "NAME",
      description =
          "A copy of the table from before the damage; --dry-run says which time to restore. The"
              + " copy is only read, unless it is the installation's table.")
  private @Nullable String restoredTable;

  @Option(
      names = "--unverified",
      paramLabel = "restore|skip",
      description =
          "What to do with overdue messages that a compacted or expired target may have received."
              + " The plan says if you must choose.")
  private RecoveryOptions.@Nullable Unverified unverified;

  @Option(names = "--dry-run", description = "Only print the plan.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Skip the confirmation prompt.")
  private boolean confirmed;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /**
   * The JSON result.
   *
   * @param creates the missing queues, table and bucket
   * @param recovered false after a dry run or a refusal, or if the plan has gaps
   */
  record RecoveryReport(RecoveryPlan plan, List<String> creates, boolean recovered) {}

  @Override
  public Integer call() throws InterruptedException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    RecoveryOptions options = options(now);
    if (!dryRun && !confirmed) {
      Confirmation.requireTerminal("Add --yes or --dry-run.");
    }
    try (InstallationPorts shell = connection.open()) {
      RecoveryRun.Mode mode = confirmed ? RecoveryRun.Mode.CONFIRMED : RecoveryRun.Mode.ASK;
      return print(
          RecoveryWiring.run(
              shell,
              Optional.ofNullable(restoredTable),
              options,
              dryRun ? RecoveryRun.Mode.DRY_RUN : mode,
              new TerminalOperator(options, now)));
    }
  }

  private int print(RecoveryRun.Result result) {
    boolean recovered = result.hasRestored() && result.plan().gaps().isEmpty();
    output.print(
        new RecoveryReport(result.plan(), result.creates(), recovered),
        result.hasRestored()
            ? RecoveryText.result(result.plan())
            : List.of("Nothing was changed."));
    return recovered || dryRun ? 0 : 1;
  }

  private RecoveryOptions options(Instant now) {
    String[] range = damagedAt.split("\\.\\.", 2);
    Instant from = TimeArguments.past(range[0], now);
    Instant until = range.length > 1 ? TimeArguments.past(range[1], now) : now.plusSeconds(1);
    if (from.isAfter(now.plusSeconds(1))) {
      throw new IllegalArgumentException(
          "--damaged-at is %s, which is in the future: it is now %s. Check the time zone."
              .formatted(from, now.truncatedTo(ChronoUnit.SECONDS)));
    }
    if (from.isBefore(MessageId.EARLIEST_DUE)) {
      throw new IllegalArgumentException(
          "--damaged-at is %s, which is before 2001. Use epoch milliseconds rather than seconds."
              .formatted(from));
    }
    if (until.isBefore(from)) {
      throw new IllegalArgumentException(
          "--damaged-at ends at %s, before it begins at %s. Write the earlier time first."
              .formatted(until, from));
    }
    return new RecoveryOptions(
        from,
        Collections.min(List.of(until, now.plusSeconds(1))),
        Optional.ofNullable(unverified),
        Runtime.getRuntime().maxMemory());
  }

  private final class TerminalOperator implements RecoveryRun.Operator {
    private final RecoveryOptions options;
    private final Instant now;

    TerminalOperator(RecoveryOptions options, Instant now) {
      this.options = options;
      this.now = now;
    }

    @Override
    public void warn(String problem) {
      System.err.println("warning  " + problem);
    }

    @Override
    public void tell(String line) {
      output.printText(List.of(line));
    }

    @Override
    public void surveyed() {
      if (!options(now.plusSeconds(1)).damagedAt().equals(options.damagedAt())) {
        tell(
            "A duration counts from now. In every further run, use --damaged-at %s%s."
                .formatted(
                    options.damagedAt(),
                    damagedAt.contains("..") ? ".." + options.damagedUntil() : ""));
      }
    }

    @Override
    public void planned(RecoveryPlan plan, List<String> creates) {
      output.printText(RecoveryText.plan(plan, creates));
    }

    @Override
    public boolean confirms() {
      return Confirmation.ask("Recover?", "Add --yes or --dry-run.");
    }

    @Override
    public void requestsRestored(RecoveryPlan plan) {
      output.printText(RecoveryText.requestsRestored(plan));
    }

    @Override
    public void searchedFurther(RecoveryPlan first, RecoveryPlan plan) {
      output.printText(RecoveryText.furtherSearch(first, plan));
    }

    @Override
    public void failed(boolean needsStoppedReplicas) {
      System.err.println(
          "The recovery is incomplete. Fix the error below, and run the command again"
              + (needsStoppedReplicas ? " while all replicas are stopped." : "."));
    }
  }
}
