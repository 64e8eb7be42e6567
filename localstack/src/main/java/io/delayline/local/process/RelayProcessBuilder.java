package io.delayline.local.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds {@code java -jar delayline.jar} commands that use only the given configuration. */
public final class RelayProcessBuilder {
  /**
   * The {@code _JAVA_OPTIONS} of a replica that users try bursts with. The heap of a test's replica
   * needs a full collection in nearly every burst of 20,000 records, which can cost a quarter of
   * its rate.
   */
  public static final String LARGE_HEAP = "-Xms768m -Xmx768m";

  /** Without the optimizing compiler, a replica starts faster and is faster in its first bursts. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError");

  /** Prefixes of the relay, SDK and JVM variables that must not leak from the caller's shell. */
  private static final List<String> NOT_INHERITED =
      List.of("DELAYLINE_", "AWS_", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private RelayProcessBuilder() {}

  /** Returns a command that uses this JVM's Java installation. The caller redirects its output. */
  public static ProcessBuilder of(Path jar, Map<String, String> environment, String... arguments) {
    return of(jar, AotCache.loadOptions(jar), environment, arguments);
  }

  /** Whether the jar has an up-to-date {@link AotCache}. */
  public static boolean hasAotCache(Path jar) {
    return AotCache.isUpToDate(jar);
  }

  /** Like {@link #of}, but the process writes its {@link AotCache} on normal exit or SIGTERM. */
  public static ProcessBuilder training(Path jar, Map<String, String> environment) {
    return of(jar, AotCache.writeOptions(jar), environment);
  }

  private static ProcessBuilder of(
      Path jar, List<String> cache, Map<String, String> environment, String... arguments) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(JVM_OPTIONS);
    line.addAll(InheritedJvmOptions.forMemory());
    line.addAll(cache);
    line.addAll(List.of("-jar", jar.toAbsolutePath().toString()));
    line.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(line);
    builder
        .environment()
        .keySet()
        .removeIf(key -> NOT_INHERITED.stream().anyMatch(key::startsWith));
    builder.environment().putAll(environment);
    return builder;
  }

  /** Starts the command, appending standard output and standard error to {@code log}. */
  public static Process start(ProcessBuilder command, Path log) {
    try {
      return command
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start the relay with " + command.command(), e);
    }
  }
}
