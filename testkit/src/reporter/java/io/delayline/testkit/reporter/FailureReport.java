package io.delayline.testkit.reporter;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Says why a test failed, and where its logs are.
 *
 * @param reports Maven's directory of reports, which is in the module's build directory
 */
record FailureReport(Path reports, String className) {
  private static final int MAX_CAUSES = 5;
  private static final int MAX_LINES_PER_CAUSE = 15;

  /** The logs of replicas are at most this many levels below the build directory. */
  private static final int LOG_DEPTH = 3;

  /** Returns the start of each message in the chain of causes. */
  static String causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .map(cause -> (cause == failure ? "" : "Caused by: ") + cause)
        .flatMap(message -> message.lines().limit(MAX_LINES_PER_CAUSE))
        .map(line -> "  " + line + "\n")
        .collect(joining());
  }

  /** Names the class's reports, and the logs that replicas and emulators wrote since its start. */
  String files(Instant classStart) {
    return "  Stack trace: %s\n  Log, if the test wrote one: %s\n"
            .formatted(
                reports.resolve("TEST-" + className + ".xml"),
                reports.resolve(className + "-output.txt"))
        + children(reports.resolveSibling("").toFile())
            .filter(file -> hasLog(file, classStart, LOG_DEPTH))
            .sorted()
            .map(file -> "  Log of replicas or emulators: " + file + "\n")
            .collect(joining());
  }

  /** Uses {@link File}, which tolerates that other tests delete their directories meanwhile. */
  private static boolean hasLog(File file, Instant since, int depth) {
    return file.getName().endsWith(".log")
        ? file.lastModified() >= since.toEpochMilli()
        : depth > 1 && children(file).anyMatch(child -> hasLog(child, since, depth - 1));
  }

  private static Stream<File> children(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
  }
}
