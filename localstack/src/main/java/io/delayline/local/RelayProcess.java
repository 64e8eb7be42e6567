package io.delayline.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.cli.RelayHttpClient;
import io.delayline.local.process.RelayProcessBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A replica running as a child process, with its own HTTP port and log file. It inherits no
 * Delayline or AWS variables from this process.
 */
public final class RelayProcess implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String name;
  private final Path log;
  private final Process process;
  private final URI base;
  private final RelayHttpClient http = new RelayHttpClient();

  private RelayProcess(String name, Path log, Process process, URI base) {
    this.name = name;
    this.log = log;
    this.process = process;
    this.base = base;
  }

  /**
   * Starts a replica without waiting for it; see {@link #awaitReady}.
   *
   * @param name identifies the replica in error messages
   * @param environment the configuration; {@code DELAYLINE_HTTP_PORT} defaults to a free port
   * @param logDir the directory of {@code <name>.log}, which is appended to
   */
  public static RelayProcess start(
      Path jar, String name, Map<String, String> environment, Path logDir) {
    return start(name, RelayProcessBuilder.of(jar, environment), logDir);
  }

  /**
   * Like {@link #start}, but the replica writes an ahead-of-time cache that speeds up later starts.
   * Writing the cache adds several seconds to its shutdown.
   */
  public static RelayProcess startTraining(Path jar, Map<String, String> environment, Path logDir) {
    return start("training", RelayProcessBuilder.training(jar, environment), logDir);
  }

  /** Starts a replica from a command whose environment holds the configuration. */
  public static RelayProcess start(String name, ProcessBuilder command, Path logDir) {
    String port =
        command
            .environment()
            .computeIfAbsent("DELAYLINE_HTTP_PORT", _ -> String.valueOf(Ports.free()));
    Path log = logDir.resolve(name + ".log");
    Process process = RelayProcessBuilder.start(command, log);
    return new RelayProcess(name, log, process, URI.create("http://" + Ports.HOST + ":" + port));
  }

  /**
   * Waits until {@code /health/ready} returns 200.
   *
   * @throws IllegalStateException if the replica exits or times out; includes the end of its log
   */
  public void awaitReady(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!isReady()) {
      requireAlive();
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(name + " is not ready after " + timeout + lastLines());
      }
      waitForExit(Duration.ofMillis(100));
    }
  }

  /** Throws with the end of the replica's log if its process has ended. */
  public void requireAlive() {
    if (!isAlive()) {
      throw new IllegalStateException(
          name + " ended with exit code " + process.exitValue() + lastLines());
    }
  }

  /** Whether {@code /health/ready} returns 200. */
  public boolean isReady() {
    return whyNotReady().join().isEmpty();
  }

  /** Asks {@code /health/ready} for its reasons. The result is empty if the replica is ready. */
  public CompletableFuture<Optional<String>> whyNotReady() {
    return http.get(base.resolve("/health/ready"), PROBE_TIMEOUT)
        .handle((response, failure) -> {
          if (failure != null) {
            return Optional.of("its process runs, but does not answer yet");
          }
          return response.statusCode() == 200
              ? Optional.empty()
              : Optional.of(String.join("; ", response.body().lines().skip(1).toList()));
        });
  }

  /** The response of {@code /api/status}. */
  public JsonNode status() {
    try {
      return JSON.readTree(http.body(base.resolve("/api/status"), BODY_TIMEOUT));
    } catch (IOException e) {
      throw new UncheckedIOException(base + "/api/status is not JSON", e);
    }
  }

  /** The response of {@code /metrics}, in Prometheus text format. */
  public String metrics() {
    return http.body(base.resolve("/metrics"), BODY_TIMEOUT);
  }

  /** The base URI of the HTTP endpoints. */
  public URI http() {
    return base;
  }

  public String name() {
    return name;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Runs the action on a new thread after the process exits for any reason. */
  public void whenEnded(Runnable action) {
    Thread.ofVirtual()
        .name(name + "-end")
        .start(() -> {
          process.onExit().join();
          action.run();
        });
  }

  /** Simulates a crash with SIGKILL and waits for the process to exit. */
  public void kill() {
    process.destroyForcibly();
    if (!waitForExit(KILL_TIMEOUT)) {
      throw new IllegalStateException(
          name + " (process " + pid() + ") is still running " + KILL_TIMEOUT + " after SIGKILL");
    }
  }

  /** Sends SIGTERM without waiting, so that several replicas can stop concurrently. */
  public void requestStop() {
    process.destroy();
  }

  /**
   * Sends SIGTERM and waits up to 40 s.
   *
   * @return the exit code
   * @throws IllegalStateException if the process is still running; call {@link #kill()} then
   */
  public int stop() {
    requestStop();
    if (!waitForExit(STOP_TIMEOUT)) {
      throw new IllegalStateException(
          name + " is still running " + STOP_TIMEOUT + " after SIGTERM" + lastLines());
    }
    return process.exitValue();
  }

  /** Suspends the process with SIGSTOP, simulating a long GC pause or a suspended machine. */
  public void pause() {
    signal("STOP");
  }

  /** Resumes the process with SIGCONT after {@link #pause()}. */
  public void resume() {
    signal("CONT");
  }

  /** The replica's output so far. */
  public String log() {
    try {
      return Files.exists(log) ? Files.readString(log, StandardCharsets.UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + log, e);
    }
  }

  /** The end of the log, formatted as a suffix for an error message. */
  public String lastLines() {
    List<String> lines = log().lines().toList();
    return "; its log "
        + log
        + " ends with:\n  "
        + String.join("\n  ", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
  }

  /** Kills the process if it is still running. */
  @Override
  public void close() {
    if (isAlive()) {
      kill();
    }
    http.close();
  }

  private boolean waitForExit(Duration timeout) {
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for " + name, e);
    }
  }

  /** Uses the shell's built-in, because a minimal Debian has no {@code kill} program. */
  private void signal(String signal) {
    try {
      int code =
          new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid())
              .inheritIO()
              .start()
              .waitFor();
      if (code != 0) {
        throw new IllegalStateException("kill -" + signal + " " + pid() + " ended with " + code);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot run kill", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while signalling " + name, e);
    }
  }
}
