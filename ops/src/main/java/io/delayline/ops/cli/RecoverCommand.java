package io.delayline.ops.cli;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.setup.AwsSetup;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.cli.text.RecoveryText;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.recovery.ClusterForRecovery;
import io.delayline.ops.recovery.PurgeWait;
import io.delayline.ops.recovery.QueueRecovery;
import io.delayline.ops.recovery.RecoveredInstallation;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.RecoveryBucket;
import io.delayline.ops.recovery.RecoveryContext;
import io.delayline.ops.recovery.RecoveryOptions;
import io.delayline.ops.recovery.RecoveryPlan;
import io.delayline.ops.recovery.RecoveryTable;
import io.delayline.ops.recovery.ReplicaSettings;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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

  private boolean hasCreated;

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
    try (DeploymentClient shell = connection.createClient()) {
      String name = shell.config().parking().table();
      Optional<RecoveryTable> namedCopy =
          Optional.ofNullable(restoredTable).map(restored -> openCopy(shell, restored));
      Optional<RecoveryTable> table =
          AwsSetup.missing(shell.config()).contains("table " + name)
              ? Optional.empty()
              : Optional.of(open(shell, name));
      boolean tableIsCopy =
          restoredTable == null
              ? table.isPresent() && new RecoveredInstallation(shell.config()).isTableRestored()
              : name.equals(restoredTable);
      Optional<RecoveryTable> copy = tableIsCopy ? table : namedCopy;
      var settings =
          new ReplicaSettings(
              table.filter(_ -> !tableIsCopy).map(own -> own.stores().journal()),
              copy.map(restored -> restored.stores().journal()),
              options.damagedAt(),
              shell.settings(),
              DeploymentClient::readConfig);
      try (DeploymentClient client = DeploymentClient.create(null, settings.values())) {
        List<String> missing = AwsSetup.missing(client.config());
        Optional<String> deletedBucket =
            client.config().tier().bucket().filter(bucket -> missing.contains("bucket " + bucket));
        var kafka =
            new ClusterForRecovery(
                client, options.damagedAt(), () -> heldTopics(client, table, options));
        kafka.checkOffsetPermission(dryRun);
        List<JournalStore> journals =
            Stream.concat(table.stream(), copy.stream())
                .map(each -> each.stores().journal())
                .toList();
        if (!dryRun && kafka.runningReplicas() > 0) {
          prepareQueues(client, missing, journals, options);
        }
        var context =
            new RecoveryContext(
                settings,
                options,
                Instant.now(),
                copy.filter(_ -> !tableIsCopy),
                tableIsCopy,
                kafka,
                new RecoveryBucket(client.objects(), deletedBucket),
                client::delayQueue,
                Host.real());
        var recovery = Recovery.survey(context, table, dryRun);
        adviseOnDuration(options, now);
        return recover(recovery, client, missing, journals, context);
      }
    }
  }

  private static Set<String> heldTopics(
      DeploymentClient client, Optional<RecoveryTable> table, RecoveryOptions options) {
    return table.isEmpty()
        ? Set.of()
        : new RecoveredInstallation(client.config()).topicsHeldSince(options.damagedAt());
  }

  private void adviseOnDuration(RecoveryOptions options, Instant now) {
    if (!options(now.plusSeconds(1)).damagedAt().equals(options.damagedAt())) {
      output.printText(
          List.of(
              "A duration counts from now. In every further run, use --damaged-at %s%s."
                  .formatted(
                      options.damagedAt(),
                      damagedAt.contains("..") ? ".." + options.damagedUntil() : "")));
    }
  }

  /**
   * Creates missing queues if the operator has confirmed, and waits for a queue purge to end. The
   * queues are created before the plan is made, because running replicas deliver nothing without
   * them.
   */
  private void prepareQueues(
      DeploymentClient client,
      List<String> missing,
      List<JournalStore> journals,
      RecoveryOptions options)
      throws InterruptedException {
    if (confirmed && missing.stream().allMatch(resource -> resource.startsWith("queue "))) {
      createMissing(client, missing, journals);
    }
    if (!missing.contains("queue " + client.config().shortDelay().delayQueue())) {
      awaitPurge(options);
    }
  }

  private void createMissing(
      DeploymentClient client, List<String> missing, List<JournalStore> journals) {
    if (!hasCreated && !missing.isEmpty()) {
      AwsSetup.restore(client.config(), journals, line -> output.printText(List.of(line)));
      hasCreated = true;
    }
  }

  private void awaitPurge(RecoveryOptions options) throws InterruptedException {
    Optional<Instant> end =
        PurgeWait.end(options, AwsClientFactory.customEndpoint("Sqs"), Instant.now());
    if (end.isPresent()) {
      output.printText(
          List.of(
              "Waiting until %s, because SQS needs a minute for a purge.".formatted(end.get())));
      Thread.sleep(Duration.between(Instant.now(), end.get()));
    }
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

  /**
   * Plans and runs the recovery. With --yes and a copy of the table, the plan is printed only after
   * the requests are restored, which saves one read of the copy.
   */
  private int recover(
      Recovery recovery,
      DeploymentClient client,
      List<String> missing,
      List<JournalStore> journals,
      RecoveryContext context) {
    boolean plansFirst = dryRun || !confirmed || context.copy().isEmpty();
    if (plansFirst) {
      output.printText(RecoveryText.plan(recovery.plan(), hasCreated ? List.of() : missing));
    }
    if (dryRun) {
      searchFurther(recovery);
    } else {
      recovery.requireChoice();
    }
    if (dryRun || !(confirmed || Confirmation.ask("Recover?", "Add --yes or --dry-run."))) {
      output.print(
          new RecoveryReport(recovery.plan(), missing, false), List.of("Nothing was changed."));
      return dryRun ? 0 : 1;
    }
    try {
      createMissing(client, missing, journals);
      RecoveryTable table = open(client, client.config().parking().table());
      var installation = new RecoveredInstallation(client.config());
      recovery.restoreRequests(table);
      installation.acceptTableAfter(recovery);
      RecoveryPlan plan = recovery.plan();
      if (!plansFirst) {
        output.printText(RecoveryText.plan(plan, missing));
      }
      output.printText(RecoveryText.requestsRestored(plan));
      recovery.restoreMessages(table);
      if (plan.searchesFurther()) {
        output.printText(List.of("Restored %d messages.".formatted(plan.messages())));
        searchFurther(recovery);
        recovery.restoreMessages(table);
      }
      installation.acceptQueues(context.options().damagedAt());
      plan = recovery.plan();
      output.print(
          new RecoveryReport(plan, missing, plan.gaps().isEmpty()), RecoveryText.result(plan));
      return plan.gaps().isEmpty() ? 0 : 1;
    } catch (RuntimeException e) {
      System.err.println(
          recovery instanceof QueueRecovery
              ? "The recovery is incomplete. Fix the error below, and run the command again."
              : "The recovery is incomplete. Fix the error below, and run the command again while"
                  + " all replicas are stopped.");
      throw e;
    }
  }

  private void searchFurther(Recovery recovery) {
    RecoveryPlan first = recovery.plan();
    if (!first.searchesFurther()) {
      return;
    }
    output.printText(
        List.of("Searching the whole table and delay topic. Leave this command running."));
    recovery.searchFurther();
    output.printText(RecoveryText.furtherSearch(first, recovery.plan()));
  }

  private static RecoveryTable open(DeploymentClient client, String name) {
    return RecoveryTable.open(() -> client.table(name), client.maintenance(name));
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
