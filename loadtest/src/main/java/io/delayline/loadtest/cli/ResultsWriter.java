package io.delayline.loadtest.cli;

import com.sun.management.OperatingSystemMXBean;
import io.delayline.loadtest.result.LoadTestResults;
import io.delayline.loadtest.result.ResultsFile;
import io.delayline.loadtest.result.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the result file, with a description of the machine.
 *
 * @param command the command line
 * @param services describes the Kafka, SQS and DynamoDB implementations used
 */
record ResultsWriter(Instant startedAt, String command, String services) {
  /** The system property for the default output directory, set by the launcher script. */
  private static final String OUTPUT_DIRECTORY_PROPERTY = "delayline.target";

  private static final String MODEL = "model name";
  private static final int MIB = 1 << 20;

  static ResultsWriter now(List<String> arguments, String services) {
    return new ResultsWriter(
        Instant.now().truncatedTo(ChronoUnit.SECONDS),
        ("loadtest/run " + String.join(" ", arguments)).strip(),
        services);
  }

  static Path defaultFile() {
    return Path.of(System.getProperty(OUTPUT_DIRECTORY_PROPERTY, "target"), "run.json");
  }

  void write(RunResult run, Path file) {
    ResultsFile.write(
        new LoadTestResults(startedAt.toString(), command, machine(), services, List.of(run)),
        file);
  }

  private static LoadTestResults.MachineInfo machine() {
    return new LoadTestResults.MachineInfo(
        processor(),
        Runtime.getRuntime().availableProcessors(),
        memoryBytes() / MIB,
        Runtime.version().toString());
  }

  private static long memoryBytes() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? system.getTotalMemorySize()
        : 0;
  }

  /** The CPU model on Linux (proc(5)), otherwise the architecture. */
  private static String processor() {
    Path file = Path.of("/proc/cpuinfo");
    if (Files.exists(file)) {
      try (Stream<String> lines = Files.lines(file)) {
        return lines
            .filter(line -> line.startsWith(MODEL))
            .map(line -> line.substring(line.indexOf(':') + 1).strip())
            .findFirst()
            .orElse(System.getProperty("os.arch"));
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot read " + file, e);
      }
    }
    return System.getProperty("os.arch");
  }
}
