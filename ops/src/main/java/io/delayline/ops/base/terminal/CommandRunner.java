package io.delayline.ops.base.terminal;

import io.delayline.cli.LiteralArguments;
import io.delayline.cli.ProcessInput;
import io.delayline.model.DurationFormat;
import io.delayline.model.PrintableText;
import io.delayline.model.TargetRules;
import io.delayline.runtime.ConfigurationException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Configures picocli for every tool. Exit codes: 0 success, 1 failure, 2 invalid usage, which
 * includes an {@link IllegalArgumentException} thrown by the command. A failure's message goes to
 * stderr and its stack trace to the log.
 */
public final class CommandRunner {

  private CommandRunner() {}

  public static void runAndExit(Object command, String... arguments) {
    exitAfter(arguments, create(command)::execute);
  }

  /** Runs a command with the arguments of {@code main}, unless one cannot be decoded. */
  public static void exitAfter(String[] arguments, ToIntFunction<String[]> command) {
    try {
      System.exit(command.applyAsInt(ProcessInput.arguments(arguments)));
    } catch (ConfigurationException e) {
      System.err.println(e.getMessage());
      System.exit(CommandLine.ExitCode.USAGE);
    }
  }

  /** Adds {@code --help}, duration parsing and error handling to a command and its subcommands. */
  public static CommandLine create(Object command) {
    return create(command, (_, text) -> text);
  }

  /** Like {@link #create(Object)}; {@code explainer} can replace the message of a failure. */
  public static CommandLine create(
      Object command, BiFunction<Throwable, String, String> explainer) {
    CommandLine line = LiteralArguments.configure(new CommandLine(command));
    addHelp(line);

    return line.registerConverter(Duration.class, CommandRunner::duration)
        .registerConverter(Path.class, ProcessInput::path)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionStrategy(CommandRunner::execute)
        .setParameterExceptionHandler((e, _) -> reportUsageError(e, e.getCommandLine()))
        .setExecutionExceptionHandler(
            (e, failed, _) -> reportFailure(e, explainer.apply(e, describe(e)), failed));
  }

  /**
   * Parses a duration in any format of the {@code delay-for} header.
   *
   * @throws TypeConversionException if the text is invalid; the message lists the formats
   */
  public static Duration duration(String text) {
    return DurationFormat.parse(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not a duration; write it like %s".formatted(text, DurationFormat.FORMS)));
  }

  private static int execute(CommandLine.ParseResult parsed) {
    for (CommandLine line : parsed.asCommandLineList()) {
      line.getParseResult().matchedOptions().stream()
          .distinct()
          .flatMap(option ->
              option.originalStringValues().stream()
                  .flatMap(value -> misreading(option, value).stream()))
          .forEach(warning -> line.getErr().println("warning  " + warning));
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Describes an accepted value that probably does not mean what the user intends. */
  private static Optional<String> misreading(OptionSpec option, String value) {
    String given = option.longestName() + " is " + PrintableText.quoted(value);
    if (option.command().optionsMap().containsKey(value)) {
      return Optional.of(
          given + ", which is taken as its value and not as an option. Check for a missing value.");
    }
    if (!option.splitRegex().isEmpty() && value.endsWith(",")) {
      return Optional.of(
          given
              + ", which ends with a comma. A word after it is not part of the list. Write the list"
              + " without spaces.");
    }
    return option.paramLabel().equals("TOPIC") && !TargetRules.isLegalName(value)
        ? Optional.of(
            given + ", which is not a topic name. Name one topic, without commas or wildcards.")
        : Optional.empty();
  }

  private static void addHelp(CommandLine line) {
    line.getCommandSpec().usageMessage().sortOptions(false).autoWidth(true);
    line.getCommandSpec()
        .addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help and exit.")
                .build());
    line.getSubcommands().values().stream().distinct().forEach(CommandRunner::addHelp);
  }

  private static int reportUsageError(Exception error, CommandLine line) {
    String message = String.valueOf(error.getMessage());
    if (error instanceof CommandLine.UnmatchedArgumentException unmatched
        && !unmatched.isUnknownOption()
        && !line.getSubcommands().isEmpty()) {
      message =
          "Unknown command '%s'. The commands are: %s."
              .formatted(
                  unmatched.getUnmatched().getFirst(),
                  String.join(", ", line.getSubcommands().keySet()));
    }
    line.getErr().println(PrintableText.sanitize(message, 2_000));
    line.getErr().println("Try '" + line.getCommandSpec().qualifiedName() + " --help'.");
    return CommandLine.ExitCode.USAGE;
  }

  private static int reportFailure(Exception failure, String message, CommandLine line) {
    if (!(failure instanceof ConfigurationException)) {
      // Not a static field: initializing the logger would slow down --help.
      LoggerFactory.getLogger(CommandRunner.class)
          .error("{} failed", line.getCommandSpec().qualifiedName(), failure);
    }
    if (failure instanceof IllegalArgumentException) {
      return reportUsageError(failure, line);
    }
    message
        .lines()
        .map(text -> PrintableText.sanitize(text, 2_000))
        .forEach(line.getErr()::println);
    return CommandLine.ExitCode.SOFTWARE;
  }

  /** Appends the root cause, unless the message contains it or it spans several lines. */
  private static String describe(Throwable failure) {
    String message =
        failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    String cause = rootCause(failure).getMessage();
    // A ConfigurationException already states the cause and the fix.
    return failure instanceof ConfigurationException
            || cause == null
            || cause.contains("\n")
            || message.contains(cause)
        ? message
        : message + ": " + cause;
  }

  private static Throwable rootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure : rootCause(cause);
  }
}
