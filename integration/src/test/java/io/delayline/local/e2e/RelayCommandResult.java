package io.delayline.local.e2e;

import io.delayline.local.Timing;
import io.delayline.local.process.RelayJar;
import io.delayline.local.process.RelayProcessBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The exit code, standard output and standard error of a run of the relay's jar that ends by
 * itself.
 */
record RelayCommandResult(int exit, String out, String err) {
  private static final long TIMEOUT_SECONDS = Timing.TIMEOUT.toSeconds();

  /** Runs the jar with exactly this configuration. */
  static RelayCommandResult run(Map<String, String> environment, String... arguments) {
    try {
      Path out = Files.createTempFile("delayline", ".out");
      Path err = Files.createTempFile("delayline", ".err");
      try {
        int exit = exit(start(environment, out, err, arguments));
        return new RelayCommandResult(exit, Files.readString(out), Files.readString(err));
      } finally {
        Files.delete(out);
        Files.delete(err);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Process start(
      Map<String, String> environment, Path out, Path err, String... arguments) throws IOException {
    return RelayProcessBuilder.of(RelayJar.find(), environment, arguments)
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .start();
  }

  private static int exit(Process process) {
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("The command timed out after " + TIMEOUT_SECONDS + " s");
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }
}
