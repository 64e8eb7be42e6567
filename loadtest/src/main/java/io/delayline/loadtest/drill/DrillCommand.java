package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.Directories;
import io.delayline.local.image.AotCacheTrainer;
import io.delayline.local.process.RelayJar;
import io.delayline.ops.base.terminal.CommandRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code loadtest/drill}: runs failure drills and prints their results. */
@Command(
    name = "loadtest/drill",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs replicas in a local environment, injects faults and verifies every record. Prints one"
            + " line per drill. A drill fails if a record is lost, early or altered, or if there"
            + " are more duplicates than records in flight during the faults.%n")
public final class DrillCommand implements Callable<Integer> {
  private static final String ALL = "all";

  @Parameters(paramLabel = "NAME", description = "One of the drills below, or 'all'.")
  private DrillSelection selection = new DrillSelection(Drills.ALL);

  @Option(names = "--short", description = "Runs for seconds instead of minutes, as the tests do.")
  private boolean isShort;

  @Option(
      names = "--s3",
      description =
          "Enables the S3 tier, and fails if no record uses it. For the kill-* drills, upgrade,"
              + " recover and s3-down; 'all' selects these.")
  private boolean s3;

  private DrillCommand() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  /** The command line, whose help names all drills. */
  static CommandLine commandLine() {
    CommandLine line =
        CommandRunner.create(new DrillCommand())
            .registerConverter(DrillSelection.class, DrillSelection::of);
    List<String> footer = new ArrayList<>(List.of("", "Drills:"));
    Drills.ALL.forEach(drill ->
        footer.add("  %-21s %s".formatted(drill.name(), drill.description().replace("%", "%%"))));
    footer.addAll(List.of("", "Exit codes: 0 all passed; 1 a drill failed; 2 invalid option."));
    line.getCommandSpec().usageMessage().footer(footer.toArray(String[]::new));
    return line;
  }

  @Override
  public Integer call() {
    List<Drill> drills =
        selection.drills().stream().filter(drill -> !s3 || drill.supportsTier()).toList();
    if (drills.isEmpty()) {
      throw new IllegalArgumentException(
          "--s3 applies only to the kill-* drills, upgrade, recover and s3-down.");
    }
    if (!isShort) {
      AotCacheTrainer.trainIfStale(RelayJar.find());
    }
    boolean isPassed = true;
    for (Drill drill : drills) {
      DrillResult result = run(drill);
      System.out.println(result);
      isPassed &= result.isPassed();
    }
    return isPassed ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private DrillResult run(Drill drill) {
    try (LocalTestbed testbed = drill.startTestbed(Directories.local())) {
      return DrillResult.of(drill, testbed, isShort ? DrillScale.SHORT : DrillScale.FULL, s3);
    }
  }

  private record DrillSelection(List<Drill> drills) {
    static DrillSelection of(String name) {
      return name.equals(ALL)
          ? new DrillSelection(Drills.ALL)
          : new DrillSelection(
              List.of(
                  Drills.named(name)
                      .orElseThrow(
                          () -> new TypeConversionException("Unknown drill '" + name + "'."))));
    }
  }
}
