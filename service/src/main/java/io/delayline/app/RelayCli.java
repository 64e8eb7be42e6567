package io.delayline.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.cli.LiteralArguments;
import io.delayline.cli.ManifestVersion;
import io.delayline.cli.ProcessInput;
import io.delayline.config.Config;
import io.delayline.config.ConfigHelp;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.model.PrintableText;
import io.delayline.runtime.ConfigurationException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Parses the command line, loads the configuration and runs a replica. */
@Command(
    name = "java -jar delayline.jar",
    description =
        "Delivers Kafka records at a requested later time. To set up or check an installation, use"
            + " the delayline command.",
    mixinStandardHelpOptions = true,
    versionProvider = ManifestVersion.class,
    exitCodeListHeading = "%nExit codes%n",
    exitCodeList = {
      "0:stopped on request; or --help succeeded",
      "1:invalid configuration or environment; see the error message",
      "2:unrecoverable failure; see the log"
    })
public final class RelayCli implements Callable<Integer> {
  static final int EXIT_INVALID = 1;
  static final int EXIT_FATAL = 2;

  /** Runs a replica, and returns the exit code. */
  public interface Runner {
    int run(Config config) throws InterruptedException;
  }

  private static final int WIDTH = 100;
  private static final int MAX_MESSAGE = 1_000;

  private final ConfigReader reader;
  private final Map<String, String> environment;
  private final Runner runner;
  private final PrintStream out;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "A .properties file of settings. Environment variables take precedence.")
  private @Nullable Path file;

  public RelayCli(
      ConfigReader reader, Map<String, String> environment, Runner runner, PrintStream out) {
    this.reader = reader;
    this.environment = Map.copyOf(environment);
    this.runner = runner;
    this.out = out;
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
        .footer(("\n" + forJar(ConfigHelp.text())).replace("%", "%%").split("\n", -1));
    line.setParameterExceptionHandler((error, given) -> printError(err, error));
    line.setExecutionExceptionHandler((failure, given, parsed) ->
        failure instanceof ConfigurationException ? printError(err, failure) : logFatal(failure));
    return line.execute(args);
  }

  @Override
  public Integer call() throws InterruptedException {
    ConfigSources sources = ConfigSources.load(Optional.ofNullable(file), environment);
    sources.warnings().forEach(warning -> out.println("warning  " + forJar(warning)));
    sources.configureAwsSdk();
    return runner.run(reader.read(sources.settings()));
  }

  /** The user of the jar may not have the {@code delayline} command. */
  private static String forJar(String text) {
    return text.replace("delayline run --help", "java -jar delayline.jar --help");
  }

  /** Prints a usage or configuration error, and returns its exit code. */
  public static int printError(PrintStream err, Exception error) {
    List<String> problems =
        error instanceof ConfigurationException invalid
            ? invalid.problems()
            : List.of(String.valueOf(error.getMessage()));
    problems.forEach(problem -> err.println(PrintableText.sanitize(forJar(problem), MAX_MESSAGE)));
    return EXIT_INVALID;
  }

  private static int logFatal(Exception failure) {
    Logger log = LoggerFactory.getLogger(RelayCli.class);
    log.error(
        "Exiting after an unexpected error. Please report it with this stack trace.", failure);
    return EXIT_FATAL;
  }
}
