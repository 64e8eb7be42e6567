package io.delayline.local.process;

import io.delayline.local.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs {@code delayline.jar --setup}, which creates the missing delay and dead-letter topics. */
public final class SetupCommandRunner {
  private SetupCommandRunner() {}

  /**
   * Waits for the command and throws with its output if it fails or times out.
   *
   * @param log is replaced
   * @param reaper kills the command if the environment closes meanwhile
   */
  public static void run(
      Path jar, Map<String, String> environment, Path log, Duration timeout, ProcessReaper reaper) {
    Directories.delete(log);
    Process process =
        RelayProcessBuilder.start(RelayProcessBuilder.of(jar, environment, "--setup"), log);
    try {
      reaper.add(process.pid());
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException(
            "--setup of the relay timed out after " + timeout + ": " + readLog(log));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while the relay's --setup ran", e);
    } finally {
      process.destroyForcibly();
      reaper.remove(process.pid());
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException(
          "--setup of the relay failed with exit code "
              + process.exitValue()
              + ": "
              + readLog(log));
    }
  }

  private static String readLog(Path log) {
    try {
      return Files.readString(log, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
  }
}
