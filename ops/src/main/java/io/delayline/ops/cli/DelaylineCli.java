package io.delayline.ops.cli;

import io.delayline.cli.ManifestVersion;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.ops.source.KafkaFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The entry point of the {@code delayline} command. */
public final class DelaylineCli {
  private static final List<Subcommand> SUBCOMMANDS =
      List.of(
          new Subcommand("dev", "Run a complete local environment.", "io.delayline.dev.DevCommand"),
          new Subcommand("run", "Run a replica.", RunCommand.class),
          new Subcommand(
              "setup", "Create missing topics, queues and the table.", SetupCommand.class),
          new Subcommand("add-topic", "Create target topics.", AddTopicCommand.class),
          new Subcommand("check", "Verify resources and permissions.", CheckCommand.class),
          new Subcommand("config", "Show the effective settings.", ConfigCommand.class),
          new Subcommand("shards", "Raise the number of shards.", ShardsCommand.class),
          new Subcommand("send", "Send a delayed record.", SendCommand.class),
          new Subcommand("watch", "Print a topic's records as they arrive.", WatchCommand.class),
          new Subcommand("find", "Show the state of one message.", FindCommand.class),
          new Subcommand("cancel", "Cancel messages by their ids.", CancelCommand.class),
          new Subcommand("reschedule", "Move a message to another time.", RescheduleCommand.class),
          new Subcommand("purge", "Drop the messages written in a time range.", PurgeCommand.class),
          new Subcommand("series", "List, show or stop recurring messages.", SeriesCommand.class),
          new Subcommand("pending", "List pending messages by due time.", PendingCommand.class),
          new Subcommand(
              "export", "Print all pending messages as JSON lines.", ExportCommand.class),
          new Subcommand("backlog", "Show how much is waiting, and the lag.", BacklogCommand.class),
          new Subcommand("dead-letters", "List or resend dead letters.", DeadLettersCommand.class),
          new Subcommand(
              "recover", "Restore what a table, queue or bucket has lost.", RecoverCommand.class),
          new Subcommand("inspect", "Decode an SQS message or a table item.", InspectCommand.class),
          new Subcommand("console", "Serve the web console.", ConsoleCommand.class),
          new Subcommand("smoke", "Test every path of an installation.", SmokeCommand.class),
          new Subcommand(
              "test-relay",
              "Run a relay with a movable clock for tests.",
              "io.delayline.testrelay.TestRelayCommand"),
          new Subcommand(
              "completion", "Print a shell completion script.", CompletionCommand.class));

  /**
   * A command of another module is named, because that module depends on this one. It is offered
   * only if its jar is present: the image omits {@code dev} together with the embedded broker.
   */
  private record Subcommand(String name, String summary, String className) {
    Subcommand(String name, String summary, Class<?> type) {
      this(name, summary, type.getName());
    }

    Optional<Class<?>> type() {
      try {
        return Optional.of(Class.forName(className, false, DelaylineCli.class.getClassLoader()));
      } catch (ClassNotFoundException _) {
        return Optional.empty();
      }
    }

    /**
     * Returns an entry for the list of commands, which is far quicker to build than the command.
     */
    CommandSpec listEntry() {
      CommandSpec entry = CommandSpec.create();
      entry.usageMessage().description(summary);
      return entry;
    }
  }

  private DelaylineCli() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      LibraryPreloader.startFor(arguments[0]);
    }
    CommandRunner.exitAfter(arguments, DelaylineCli::execute);
  }

  /** Runs a command and returns its exit code. */
  public static int execute(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (words.indexOf("help") == 0) {
      words.removeFirst();
      words.add("--help");
    }
    // Even a listed command takes milliseconds to build, and only a usage message shows the list.
    List<Subcommand> named =
        SUBCOMMANDS.stream()
            .filter(command -> words.indexOf(command.name()) == 0 && command.type().isPresent())
            .toList();
    CommandLine line = named.isEmpty() ? create(words::contains) : create(named, _ -> true);
    if (words.isEmpty()) {
      line.usage(System.err);
      return CommandLine.ExitCode.USAGE;
    }
    return line.execute(words.toArray(String[]::new));
  }

  /** Builds the subcommands whose names are selected, and only lists the others. */
  static CommandLine create(Predicate<String> selected) {
    return create(
        SUBCOMMANDS.stream().filter(command -> command.type().isPresent()).toList(), selected);
  }

  private static CommandLine create(List<Subcommand> commands, Predicate<String> selected) {
    CommandSpec root =
        CommandSpec.create().name("delayline").versionProvider(new ManifestVersion());
    root.addOption(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .description("Print the version and exit.")
            .build());
    root.usageMessage()
        .description("Delivers Kafka records at a requested later time.%n")
        .synopsisSubcommandLabel("COMMAND")
        .commandListHeading("%nCommands:%n")
        .footer(
            "%nRun 'delayline COMMAND --help' for a command's options.",
            "'log', 'metric' and 'settings' wrap the aws command for the runbooks.",
            "The archive also has 'install-client', which installs the Java client.",
            "%nCommands use the relay's settings (see 'config') with your own credentials.",
            "To read the S3 tier, they need s3:GetObject and s3:ListBucket.",
            "Results go to stdout, warnings to stderr, and logs to ~/.cache/delayline.",
            "JAVA_HOME selects Java, and JAVA_OPTS adds JVM options.");
    for (Subcommand command : commands) {
      Object definition =
          selected.test(command.name()) ? command.type().orElseThrow() : command.listEntry();
      root.addSubcommand(
          command.name(), new CommandLine(definition).setCommandName(command.name()));
    }
    return CommandRunner.create(root, KafkaFailures::explain);
  }
}
