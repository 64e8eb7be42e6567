package io.delayline.ops.cli;

import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.action.purge.PurgePreview;
import io.delayline.ops.action.purge.PurgeView;
import io.delayline.ops.action.purge.ReplicaConfirmation;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.PurgeText;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PurgeWiring;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code delayline purge}: drops the messages that were written for a target in a time range. */
@Command(
    name = "purge",
    customSynopsis = {
      "delayline purge TOPIC --written-from=TIME --written-to=TIME [OPTION...]",
      "       delayline purge list",
      "       delayline purge undo ID"
    },
    description =
        "Drops every message for a target whose record timestamp is in a range, including the"
            + " correct ones, and ends the series that were last defined in it. Shows what that "
            + "affects, asks for confirmation, and waits 10 s until every replica applies the "
            + "purge.%n",
    footer =
        """

        A message is dropped at its due time, without a dead letter, so an undo
        restores all that are not yet due. Cancels stay in effect. The preview includes
        cancelled messages and stopped series. There can be 100 purges. Adding or
        undoing one needs dynamodb:UpdateItem; repeating one changes nothing.

        Examples:
          delayline purge orders --written-from 2h --written-to now --dry-run
          delayline purge orders --written-from 2026-01-01T09:00:00Z --written-to 90m

        Exit codes: 0 stored, even if no replica could be asked, 1 failure, declined,
        or a replica lacks the purge, 2 invalid usage.\
        """)
final class PurgeCommand implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "The target topic.")
  private @Nullable String topic;

  @Option(
      names = "--written-from",
      paramLabel = "TIME",
      description = "The first record timestamp: 2026-01-01T00:00:00Z, or 2h for two hours ago.")
  private @Nullable String from;

  @Option(
      names = "--written-to",
      paramLabel = "TIME",
      description = "The last record timestamp, inclusive: 'now' or an earlier time.")
  private @Nullable String to;

  @Option(names = "--dry-run", description = "Only show what the purge would affect.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Skip the confirmation prompt.")
  private boolean confirmed;

  @Option(
      names = "--scan-time",
      paramLabel = "DURATION",
      description = "How long to count the affected messages. Default: 10s.")
  private Duration scanTime = Duration.ofSeconds(10);

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /** The JSON result. The purge and the replicas are null if nothing was purged. */
  record PurgeReport(
      PurgePreview preview, @Nullable PurgeView purge, @Nullable ReplicaConfirmation replicas) {}

  @Override
  public Integer call() throws InterruptedException {
    if (topic == null || from == null || to == null) {
      throw new IllegalArgumentException(
          "A purge needs a target topic, --written-from and --written-to. To see or remove purges,"
              + " use 'purge list' or 'purge undo ID'.");
    }
    PurgeRange range = PurgeRange.parse(topic, from, to, Instant.now());
    try (InstallationPorts ports = connection.open()) {
      if (ports.own().config().topics().delayTopics().contains(topic)) {
        throw new IllegalArgumentException(
            topic + " is a delay topic. Name the target: the value of the header delay-topic.");
      }
      TopicWarning.printIfMistyped(ports.cluster(), topic);
      PurgeEditor editor = PurgeWiring.editor(ports);
      PurgePreview preview;
      try (var _ = ProgressReporter.start("Counting the messages")) {
        preview = PurgeWiring.preview(ports, range, scanTime).run();
      }
      output.printText(PurgeText.preview(preview));
      if (dryRun || !(confirmed || Confirmation.ask("Purge them?", "Add --yes or --dry-run."))) {
        output.print(new PurgeReport(preview, null, null), List.of("Nothing was purged."));
        return dryRun ? 0 : 1;
      }
      PurgeEditor.AddedPurge added = editor.add(range);
      output.printText(PurgeText.stored(added.purge()));
      awaitEffect(added.purge());
      var replicas = ReplicaConfirmation.query(ports.cluster(), ports.replicas(), added.revision());
      output.print(
          new PurgeReport(preview, added.purge(), replicas), PurgeText.confirmation(replicas));
      return replicas.missing().isEmpty() ? 0 : 1;
    }
  }

  /** Limits the wait, because an existing purge has the time of another machine's clock. */
  private static void awaitEffect(PurgeView purge) throws InterruptedException {
    try (var _ = ProgressReporter.start("Waiting for the replicas to read the purge")) {
      Duration remaining = Duration.between(Instant.now(), purge.effectiveAt());
      Thread.sleep(Collections.min(List.of(remaining, PurgeMonitor.PROPAGATION_TIME)));
    }
  }

  @Command(name = "list", description = "Lists the purges, oldest first.%n")
  int list(@Mixin QueryResultPrinter printer, @Mixin ConnectionOptions installation) {
    rejectParentArguments("list");
    try (InstallationPorts ports = installation.open()) {
      PurgeEditor.PurgeList purges = PurgeWiring.editor(ports).list();
      printer.print(purges, PurgeText.list(purges));
      return 0;
    }
  }

  @Command(
      name = "undo",
      description = "Removes a purge, so that its messages that are not yet due are delivered.%n")
  int undo(
      @Parameters(paramLabel = "ID", description = "The id that 'purge list' shows.") String id,
      @Mixin QueryResultPrinter printer,
      @Mixin ConnectionOptions installation) {
    rejectParentArguments("undo");
    try (InstallationPorts ports = installation.open()) {
      PurgeEditor.UndoResult result = PurgeWiring.editor(ports).undo(id);
      printer.print(result, PurgeText.undone(result));
      return 0;
    }
  }

  /** Ignoring an option such as --config or --dry-run here would change the wrong thing. */
  private void rejectParentArguments(String subcommand) {
    if (!spec.commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new IllegalArgumentException(
          "Put '%1$s' directly after 'purge'. To purge a topic named %1$s, end the command with '-- %1$s'."
              .formatted(subcommand));
    }
  }
}
