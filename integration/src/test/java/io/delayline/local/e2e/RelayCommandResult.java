package io.delayline.local.e2e;

import io.delayline.InProcess;
import io.delayline.local.Timing;
import io.delayline.local.process.RelayJar;
import io.delayline.local.process.RelayProcessBuilder;
import io.delayline.ops.cli.DelaylineCli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The exit code, standard output and standard error of the relay's jar or of a command. */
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

  /** Runs a subcommand of {@code delayline} in this JVM, with this configuration. */
  static RelayCommandResult command(Map<String, String> environment, String... arguments) {
    var settings = new Properties();
    settings.putAll(environment);
    settings.keySet().removeIf(name -> !name.toString().startsWith("DELAYLINE_"));
    try {
      Path file = Files.createTempFile("delayline", ".properties");
      try {
        try (Writer writer = Files.newBufferedWriter(file)) {
          settings.store(writer, null);
        }
        String[] words =
            Stream.concat(Stream.of(arguments), Stream.of("--config=" + file))
                .toArray(String[]::new);
        InProcess.Result result = InProcess.run(environment, () -> DelaylineCli.execute(words));
        return new RelayCommandResult(result.exitCode(), result.out(), result.err());
      } finally {
        Files.delete(file);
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
