package io.delayline.loadtest.drill;

import io.delayline.local.Directories;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Runs an operator's commands in Bash, where {@code delayline} is the command of this build.
 *
 * @param environment replaces all inherited {@code AWS_} and {@code DELAYLINE_} variables
 * @param directory the working directory, which also receives the output
 */
record OperatorShell(Map<String, String> environment, Path directory) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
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
  String run(String script) {
    for (int attempt = 1; ; attempt++) {
      try {
        return runOnce(script);
      } catch (IllegalStateException e) {
        if (attempt == ATTEMPTS || !String.valueOf(e.getMessage()).contains("is unavailable")) {
          throw e;
        }
      }
    }
  }

  private String runOnce(String script) {
    try {
      Path output = Files.createTempFile(directory, "shell-", ".log");
      Process process = bash(script).redirectOutput(output.toFile()).start();
      try {
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
          throw new IllegalStateException(
              "'%s' failed: %s".formatted(script.strip(), Files.readString(output)));
        }
        return Files.readString(output);
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new IllegalStateException("Cannot run Bash: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while running " + script, e);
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
