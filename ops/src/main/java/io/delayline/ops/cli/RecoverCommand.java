package io.delayline.ops.cli;

import io.delayline.config.Config;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TimeArguments;
import io.delayline.ops.recovery.ClusterForRecovery;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.RecoveryBucket;
import io.delayline.ops.recovery.RecoveryContext;
import io.delayline.ops.recovery.RecoveryKafka;
import io.delayline.ops.recovery.RecoveryPlan;
import io.delayline.ops.recovery.RecoveryTable;
import io.delayline.ops.setup.AwsSetup;
import io.delayline.ops.text.RecoveryText;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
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
      "It compares the table with the delay topic and a restored copy of the table, prints its"
          + " plan, and asks for confirmation. All replicas must be stopped, except for --dry-run."
          + " You can interrupt it and run it again.%n"
    },
    footer = {
      "",
      "Examples:",
      "  delayline recover --damaged-at 2h --dry-run",
      "  delayline recover --damaged-at 2026-01-01T09:00:00Z \\",
      "    --restored-table delayline-restored",
      "",
      "Exit codes: 0 success, 1 failure or declined, 2 invalid usage."
    })
final class RecoverCommand implements Callable<Integer> {

  @Option(
      names = "--damaged-at",
      required = true,
      paramLabel = "TIME",
      description =
          "The last time at which deliveries were complete and punctual: 2026-01-01T00:00:00Z, or"
              + " 2h for two hours ago. If in doubt, choose an earlier time.")
  private String damagedAt = "";

  @Option(
      names = "--restored-table",
      paramLabel = "NAME",
      description =
          "A copy of the table from before the damage; --dry-run says which time to restore. The"
              + " copy is only read, unless it has the name of the installation's table.")
  private @Nullable String restoredTable;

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
   * @param recovered false after a dry run or a refusal
   */
  record RecoveryReport(RecoveryPlan plan, List<String> creates, boolean recovered) {}

  @Override
  public Integer call() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant damage = TimeArguments.past(damagedAt, now);
    if (damage.isAfter(now.plusSeconds(1)) || damage.isBefore(MessageId.EARLIEST_DUE)) {
      throw new IllegalArgumentException(
          "--damaged-at is %s, which is in the future or before 2001. Check the time zone, and use epoch milliseconds rather than seconds."
              .formatted(damage));
    }
    try (DeploymentClient client = connection.createClient()) {
      var kafka = new ClusterForRecovery(client, damage);
      kafka.checkOffsetPermission(dryRun);
      if (!dryRun) {
        Recovery.requireNoReplicas(kafka);
      }
      if (!dryRun && !confirmed) {
        Confirmation.requireTerminal("Add --yes or --dry-run.");
      }
      List<String> missing = AwsSetup.missing(client.config());
      Recovery recovery = plan(client, kafka, damage, missing);
      output.printText(RecoveryText.plan(recovery.plan(), missing));
      if (!TimeArguments.past(damagedAt, now.plusSeconds(1)).equals(damage)) {
        output.printText(
            List.of(
                "A duration counts from now. In every further run, use --damaged-at %s."
                    .formatted(damage)));
      }
      if (dryRun || !(confirmed || Confirmation.ask("Recover?", "Add --yes or --dry-run."))) {
        output.print(
            new RecoveryReport(recovery.plan(), missing, false), List.of("Nothing was changed."));
        return dryRun ? 0 : 1;
      }
      try {
        if (!missing.isEmpty()) {
          AwsSetup.run(client.config(), line -> output.printText(List.of(line)));
        }
        recovery.run(open(client, client.config().parking().table()));
      } catch (RuntimeException e) {
        System.err.println(
            "The recovery is incomplete. Fix the error below, and run the command again before you"
                + " start the replicas.");
        throw e;
      }
      output.print(
          new RecoveryReport(recovery.plan(), missing, true),
          List.of("The recovery is complete. Start the replicas."));
      return 0;
    }
  }

  private Recovery plan(
      DeploymentClient client, RecoveryKafka kafka, Instant damage, List<String> missing) {
    Config config = client.config();
    String table = config.parking().table();
    boolean tableIsCopy = table.equals(restoredTable);
    Optional<RecoveryTable> copy =
        Optional.ofNullable(restoredTable).map(name -> openCopy(client, name));
    Optional<String> deletedBucket =
        config.tier().bucket().filter(name -> missing.contains("bucket " + name));
    var context =
        new RecoveryContext(
            config,
            damage,
            Instant.now(),
            copy.filter(_ -> !tableIsCopy),
            tableIsCopy,
            kafka,
            new RecoveryBucket(client.objects(), deletedBucket),
            Host.real());
    boolean hasTable = !missing.contains("table " + table);
    return new Recovery(context, hasTable ? Optional.of(open(client, table)) : Optional.empty());
  }

  private static RecoveryTable open(DeploymentClient client, String name) {
    return new RecoveryTable(client.table(name), client.maintenance(name));
  }

  private static RecoveryTable openCopy(DeploymentClient client, String name) {
    try {
      return open(client, name);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new ConfigurationException(
          "The copy %s cannot be read. Check --restored-table, that the restore has finished, and your permissions on the copy. The cause: %s"
              .formatted(PrintableText.quoted(name), cause.getMessage()),
          e);
    }
  }
}
