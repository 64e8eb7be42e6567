package io.delayline.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.cli.CommandAdvice;
import io.delayline.cli.LiteralArguments;
import io.delayline.cli.ManifestVersion;
import io.delayline.cli.ProcessInput;
import io.delayline.config.Config;
import io.delayline.config.ConfigHelp;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.model.PrintableText;
import io.delayline.model.WholeNumberParser;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.ConfigurationException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Parses the command line, loads the configuration and runs the selected command. */
@Command(
    name = "java -jar delayline.jar",
    description = "Delivers Kafka records at a requested later time.",
    mixinStandardHelpOptions = true,
    versionProvider = ManifestVersion.class,
    exitCodeListHeading = "%nExit codes%n",
    exitCodeList = {
      "0:stopped on request; or --check, --setup, --shards or --help succeeded",
      "1:invalid configuration or environment; see the error message",
      "2:unrecoverable failure; see the log"
    })
public final class RelayCli implements Callable<Integer> {
  static final int EXIT_INVALID = 1;
  static final int EXIT_FATAL = 2;

  /** The commands. Each returns an exit code. */
  public interface CommandHandler {
    int run(Config config) throws InterruptedException;

    int check(Config config, PrintStream out);

    int setup(Config config, TopicSetupOptions sizes, PrintStream out);

    int shards(Config config, int shards, PrintStream out);
  }

  private static final int WIDTH = 100;
  private static final int MAX_MESSAGE = 1_000;

  private final ConfigReader reader;
  private final Map<String, String> environment;
  private final CommandHandler commands;
  private final PrintStream out;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "A .properties file of settings. Environment variables take precedence.")
  private @Nullable Path file;

  @Option(
      names = "--check",
      description = "Verify the configured resources and permissions, then exit.")
  private boolean check;

  @Option(
      names = "--setup",
      description =
          "Create missing delay, dead-letter and events topics, then exit. Takes --partitions,"
              + " --dead-letter-partitions, --replication and --topic-config.")
  private boolean setup;

  @Mixin private TopicSetupArguments topics = new TopicSetupArguments();

  @Option(
      names = "--shards",
      paramLabel = "N",
      description =
          "Raise the number of shards for parked messages, up to "
              + ShardExpander.MAX_SHARDS
              + ", then exit. The number is never lowered.")
  private @Nullable String shards;

  public RelayCli(
      ConfigReader reader,
      Map<String, String> environment,
      CommandHandler commands,
      PrintStream out) {
    this.reader = reader;
    this.environment = Map.copyOf(environment);
    this.commands = commands;
    this.out =
        new PrintStream(out, true, out.charset()) {
          @Override
          public void println(String line) {
            super.println(CommandAdvice.forJar(line));
          }
        };
  }

  /**
   * Returns the exit code. Usage and configuration errors are printed one per line to {@code err}.
   */
  public int execute(PrintStream err, String... args) {
    CommandLine line = LiteralArguments.configure(new CommandLine(this));
    line.registerConverter(Path.class, ProcessInput::path);
    line.setOut(new PrintWriter(out, true, UTF_8));
    line.getCommandSpec()
        .usageMessage()
        .width(WIDTH)
        .footer(
            ("\n" + CommandAdvice.forJar(ConfigHelp.text())).replace("%", "%%").split("\n", -1));
    line.setParameterExceptionHandler((error, given) -> printError(err, error));
    line.setExecutionExceptionHandler((failure, given, parsed) ->
        failure instanceof ConfigurationException ? printError(err, failure) : logFatal(failure));
    return line.execute(args);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkOneCommand();
    if (!setup) {
      topics.requireAbsent();
    }
    TopicSetupOptions sizes = topics.toOptions();
    OptionalInt shardCount =
        shards == null
            ? OptionalInt.empty()
            : OptionalInt.of(number("--shards", shards, ShardExpander.MAX_SHARDS));
    ConfigSources sources = ConfigSources.load(Optional.ofNullable(file), environment);
    sources.warnings().forEach(warning -> out.println("warning  " + warning));
    sources.configureAwsSdk();
    Config config = reader.read(sources.settings());
    if (setup) {
      return commands.setup(config, sizes, out);
    }
    if (shardCount.isPresent()) {
      return commands.shards(config, shardCount.getAsInt(), out);
    }
    return check ? commands.check(config, out) : commands.run(config);
  }

  private void checkOneCommand() {
    if (Stream.of(check, setup, shards != null).filter(given -> given).count() > 1) {
      throw new ConfigurationException(
          "--check, --setup and --shards cannot be given together. Run them one after another.");
    }
  }

  static int number(String option, String text, int max) {
    return (int)
        WholeNumberParser.parse(text).stream()
            .filter(number -> number >= 1 && number <= max)
            .findFirst()
            .orElseThrow(() ->
                new ConfigurationException(
                    "%s is %s; allowed: 1 to %d."
                        .formatted(option, PrintableText.quoted(text), max)));
  }

  /** Prints a usage or configuration error, and returns its exit code. */
  public static int printError(PrintStream err, Exception error) {
    List<String> problems =
        error instanceof ConfigurationException invalid
            ? invalid.problems()
            : List.of(String.valueOf(error.getMessage()));
    problems.forEach(
        problem -> err.println(PrintableText.sanitize(CommandAdvice.forJar(problem), MAX_MESSAGE)));
    return EXIT_INVALID;
  }

  private static int logFatal(Exception failure) {
    Logger log = LoggerFactory.getLogger(RelayCli.class);
    log.error(
        "Exiting after an unexpected error. Please report it with this stack trace.", failure);
    return EXIT_FATAL;
  }
}
