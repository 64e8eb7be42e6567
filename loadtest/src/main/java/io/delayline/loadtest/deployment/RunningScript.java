package io.delayline.loadtest.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A script that an {@link OperatorShell} has started. If it fails or takes too long, the waiting
 * methods throw an {@link IllegalStateException} with its output.
 */
public final class RunningScript implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final String script;
  private final Process process;
  private final Path output;

  RunningScript(String script, Process process, Path output) {
    this.script = script;
    this.process = process;
    this.output = output;
  }

  /** Standard output and standard error so far, which may end within a character. */
  public String output() {
    try {
      return new String(Files.readAllBytes(output), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + output, e);
    }
  }

  public void awaitOutput(String text, Duration timeout) {
    long end = System.nanoTime() + timeout.toNanos();
    boolean isOver = false;
    while (!output().contains(text)) {
      if (isOver) {
        throw new IllegalStateException(
            "'%s' did not print '%s': %s".formatted(script, text, output()));
      }
      isOver = exitsWithin(POLL_INTERVAL) || System.nanoTime() - end > 0;
    }
  }

  /** Returns the whole output. */
  public String awaitExit(Duration timeout) {
    return awaitExit(timeout, 0);
  }

  /** Like {@link #awaitExit(Duration)}, for a script that must end with this exit code. */
  public String awaitExit(Duration timeout, int code) {
    if (!exitsWithin(timeout) || process.exitValue() != code) {
      throw new IllegalStateException("'%s' failed: %s".formatted(script, output()));
    }
    return output();
  }

  private boolean exitsWithin(Duration time) {
    try {
      return process.waitFor(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while running " + script, e);
    }
  }

  /** Kills the script if it is still running. */
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
