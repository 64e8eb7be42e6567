package io.delayline.loadtest.deployment;

import io.delayline.local.Directories;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs an operator's commands in Bash, where {@code delayline} is the command of this build.
 *
 * @param environment replaces all inherited {@code AWS_} and {@code DELAYLINE_} variables
 * @param directory the working directory, which also receives the output
 */
public record OperatorShell(Map<String, String> environment, Path directory) {
  public static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int ATTEMPTS = 5;
  private static final String COMMAND =
      """
      delayline() {
        "$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \\
          --enable-native-access=ALL-UNNAMED -Ddelayline.log=delayline.log \\
          -Dlogback.configurationFile="$LOGGING" %s "$@"
      }
      """
          .formatted(DelaylineCli.class.getName());

  /**
   * Returns the script's output. Repeats the script if a call has timed out, as the first call of a
   * new JVM can on a busy machine.
   *
   * @throws IllegalStateException with the output, if a command fails
   */
  public String run(String script) {
    return repeatingTimeouts(() -> {
      try (RunningScript running = start(script)) {
        return running.awaitExit(TIMEOUT);
      }
    });
  }

  /** Like {@link #run}, but returns as soon as the script has printed the text. */
  public RunningScript runUntil(String script, String text) {
    return repeatingTimeouts(() -> {
      RunningScript running = start(script);
      try {
        running.awaitOutput(text, TIMEOUT);
        return running;
      } catch (RuntimeException e) {
        running.close();
        throw e;
      }
    });
  }

  private static <T> T repeatingTimeouts(Supplier<T> script) {
    for (int attempt = 1; ; attempt++) {
      try {
        return script.get();
      } catch (IllegalStateException e) {
        String output = String.valueOf(e.getMessage());
        boolean timedOut =
            output.contains("is unavailable") || output.contains("no broker answered");
        if (attempt == ATTEMPTS || !timedOut) {
          throw e;
        }
      }
    }
  }

  /** Starts the script once, without waiting for it. */
  public RunningScript start(String script) {
    try {
      Path output = Files.createTempFile(directory, "shell-", ".log");
      Process process = bash(script).redirectOutput(output.toFile()).start();
      process.getOutputStream().close();
      return new RunningScript(script.strip(), process, output);
    } catch (IOException e) {
      throw new IllegalStateException("Cannot run Bash: " + e.getMessage(), e);
    }
  }

  private ProcessBuilder bash(String script) {
    var bash = new ProcessBuilder("bash", "-euo", "pipefail", "-c", COMMAND + script);
    Map<String, String> variables = bash.environment();
    variables.keySet().removeIf(name -> name.matches("(AWS|DELAYLINE)_.*"));
    variables.putAll(environment);
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    variables.put(
        "LOGGING",
        Directories.local()
            .resolve("../src/main/resources/logback.xml")
            .toAbsolutePath()
            .toString());
    return bash.directory(directory.toFile()).redirectErrorStream(true);
  }
}
