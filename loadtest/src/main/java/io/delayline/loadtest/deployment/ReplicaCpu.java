package io.delayline.loadtest.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Measures and limits the CPU time of a local replica. Needs Linux. */
public record ReplicaCpu(ProcessHandle process) {
  /** Counted before this JVM is pinned. */
  private static final int CPUS = Runtime.getRuntime().availableProcessors();

  /** The CPU time so far without the JIT compilers, whose work would end in a longer run. */
  public Duration withoutCompilers() {
    Duration compilers = ofThreads("C1 Compiler").plus(ofThreads("C2 Compiler"));
    return total().minus(compilers);
  }

  public Duration total() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** The CPU time of the living threads whose names start like this. */
  public Duration ofThreads(String prefix) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
      return Duration.ofNanos(threads.mapToLong(thread -> nanos(thread, prefix)).sum());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot list the relay's threads in /proc", e);
    }
  }

  private static long nanos(Path thread, String prefix) {
    try {
      return Files.readString(thread.resolve("comm")).startsWith(prefix)
          ? Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
          : 0;
    } catch (IOException e) {
      if (Files.exists(thread)) {
        throw new UncheckedIOException("Cannot read the CPU time of " + thread, e);
      }
      return 0; // the thread has ended
    }
  }

  /** Confines all present and future threads to the first CPU. */
  public void pinToOneCpu() {
    pin(process, "0");
  }

  /** Like {@link #pinToOneCpu}, and moves this JVM and its other children to the other CPUs. */
  public void reserveOneCpu() {
    String others = "1-" + Math.max(1, CPUS - 1);
    ProcessHandle self = ProcessHandle.current();
    Stream.concat(Stream.of(self), self.descendants())
        .forEach(each -> pin(each, each.equals(process) ? "0" : others));
  }

  private static void pin(ProcessHandle pinned, String cpus) {
    List<String> command = List.of("taskset", "-a", "-c", "-p", cpus, String.valueOf(pinned.pid()));
    try {
      Process taskset =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      if (taskset.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(String.join(" ", command) + " failed");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot run taskset. Install util-linux.", e);
    }
  }
}
