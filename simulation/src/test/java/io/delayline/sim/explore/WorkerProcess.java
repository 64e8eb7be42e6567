package io.delayline.sim.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes runs in a {@link WorkerMain}, which gets the flags of this JVM. A worker that dies or
 * hangs fails its run, and is replaced. Only one thread may use an instance.
 */
final class WorkerProcess implements AutoCloseable {
  /**
   * How workers run.
   *
   * @param timeout after which a run counts as hung
   * @param output receives the lines that the tests print
   */
  record Settings(List<String> jvmFlags, Duration timeout, Consumer<String> output) {}

  private static final List<String> JVM_FLAGS =
      List.of(
          "-ea",
          "-Xms1g",
          "-Xmx3g",
          "-XX:+ExitOnOutOfMemoryError",
          "--enable-native-access=ALL-UNNAMED",
          "-Dstdout.encoding=UTF-8");
  private static final int LAST_LINES = 15;

  /** A run that took this long to fail may have given up on a thread that still spins. */
  private static final Duration SUSPECTED_HANG = Duration.ofMinutes(1);

  /** A signal to the process group may end a worker before it interrupts the exploration. */
  private static final Duration SIGNAL_DELAY = Duration.ofSeconds(1);

  private final Settings settings;
  private @Nullable Process process;

  WorkerProcess(Settings settings) {
    this.settings = settings;
  }

  WorkerResult execute(SeededRun run) throws IOException, InterruptedException {
    Process worker = process == null ? start() : process;
    process = worker;
    long start = System.nanoTime();
    var answer = new FutureTask<>(() -> exchange(worker, run));
    Thread.ofPlatform().daemon().start(answer);
    try {
      WorkerResult result = answer.get(settings.timeout().toMillis(), TimeUnit.MILLISECONDS);
      if (result.failed() && System.nanoTime() - start > SUSPECTED_HANG.toNanos()) {
        close();
      }
      return result;
    } catch (TimeoutException e) {
      close();
      return WorkerResult.ofLostWorker(
          "The worker hung: no result within %d s.".formatted(settings.timeout().toSeconds()));
    } catch (ExecutionException e) {
      close();
      Thread.sleep(SIGNAL_DELAY);
      return WorkerResult.ofLostWorker(
          "The worker died: " + Objects.requireNonNull(e.getCause()).getMessage());
    }
  }

  private Process start() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(settings.jvmFlags());
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), WorkerMain.class.getName()));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private WorkerResult exchange(Process worker, SeededRun run)
      throws IOException, InterruptedException {
    worker.outputWriter(UTF_8).append(WorkerMain.JSON.writeValueAsString(run)).append('\n').flush();
    BufferedReader output = worker.inputReader(UTF_8);
    Deque<String> lastLines = new ArrayDeque<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      int prefix = line.indexOf(WorkerMain.RESULT_PREFIX); // a test may not have ended its line
      if (prefix >= 0) {
        return WorkerMain.JSON.readValue(
            line.substring(prefix + WorkerMain.RESULT_PREFIX.length()), WorkerResult.class);
      }
      settings.output().accept(line);
      lastLines.addLast(line);
      if (lastLines.size() > LAST_LINES) {
        lastLines.removeFirst();
      }
    }
    throw new IOException("exit code " + worker.waitFor() + "\n" + String.join("\n", lastLines));
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly();
      process = null;
    }
  }
}
