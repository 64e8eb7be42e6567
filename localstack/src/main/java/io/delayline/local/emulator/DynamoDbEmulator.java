package io.delayline.local.emulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.AwsApi;
import io.delayline.local.Directories;
import io.delayline.local.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs dynalite, an in-memory DynamoDB emulator, as a child process that exits even if this JVM is
 * killed. It keeps its port and items across {@link #stop()} and {@link #start()}, both of which
 * are idempotent.
 *
 * <p>{@code DynamoDbEmulatorIT} records the differences from DynamoDB. Not thread-safe.
 */
public final class DynamoDbEmulator implements AwsApi {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final int port;
  private final Path log;
  private final Process process;
  private final Writer commands;
  private final BufferedReader responses;
  private boolean running;

  private DynamoDbEmulator(int port, Path log, Process process) {
    this.port = port;
    this.log = log;
    this.process = process;
    this.commands = process.outputWriter(UTF_8);
    this.responses = process.inputReader(UTF_8);
  }

  /**
   * Checks the prerequisites without starting anything.
   *
   * @throws IllegalStateException if Node.js is missing or too old
   */
  public static void requireNodeJs() {
    NodeJs.onPath().check();
  }

  /**
   * Starts the emulator and waits until it listens. The first start downloads it with npm.
   *
   * @param port 0 picks a free port
   * @param log the file to which standard error is appended
   * @throws IllegalStateException if startup fails
   */
  public static DynamoDbEmulator start(int port, Path log) {
    NodeJs nodeJs = NodeJs.onPath();
    nodeJs.check();
    Path script = DynaliteInstaller.ensureInstalled(nodeJs, Directories.local());
    int listening = port == 0 ? Ports.free() : port;
    DynamoDbEmulator started =
        new DynamoDbEmulator(listening, log, launch(nodeJs, script, listening, log));
    try {
      started.start();
      return started;
    } catch (RuntimeException e) {
      started.close();
      throw e;
    }
  }

  @Override
  public URI endpoint() {
    return URI.create("http://" + Ports.HOST + ":" + port);
  }

  @Override
  public void start() {
    if (!running) {
      sendCommand("start");
      running = true;
    }
  }

  @Override
  public void stop() {
    if (running) {
      sendCommand("stop");
      running = false;
    }
  }

  /** Throws with the emulator's errors if its process has ended. */
  public void requireAlive() {
    if (!process.isAlive()) {
      throw new IllegalStateException(
          "The DynamoDB emulator ended with exit code %d. %s"
              .formatted(process.exitValue(), errorLog())
              .strip());
    }
  }

  long pid() {
    return process.pid();
  }

  /** Ends the process and discards all tables. */
  @Override
  public void close() {
    try {
      commands.close();
      if (!process.waitFor(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
      }
      responses.close();
    } catch (IOException e) {
      process.destroyForcibly(); // the process may have exited already
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  private static Process launch(NodeJs nodeJs, Path script, int port, Path log) {
    ProcessBuilder builder =
        new ProcessBuilder(nodeJs.node(), script.toString(), Ports.HOST, String.valueOf(port))
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    // The region appears in table ARNs.
    builder.environment().put("AWS_REGION", SqsEmulator.REGION);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start " + builder.command(), e);
    }
  }

  /** Sends a command and waits for its acknowledgement. */
  private void sendCommand(String command) {
    try {
      commands.write(command + "\n");
      commands.flush();
      @Nullable String response = responses.readLine();
      if (!command.equals(response)) {
        throw new IllegalStateException(
            "The DynamoDB emulator on " + endpoint() + " failed to " + command + ": " + errorLog());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The DynamoDB emulator on " + endpoint() + " has exited: " + errorLog(), e);
    }
  }

  private String errorLog() {
    try {
      return Files.readString(log, UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
  }
}
