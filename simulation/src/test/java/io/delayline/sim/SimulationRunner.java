package io.delayline.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Runs simulations on virtual threads, detects hangs and reports failing seeds. */
final class SimulationRunner {
  /** A run takes a fraction of a second; the largest scenario some seconds. */
  private static final Duration HANG_TIMEOUT = Duration.ofMinutes(5);

  private static final int PARALLEL_RUNS = 2;
  private static final int MAX_REPORTED_VIOLATIONS = 5;
  private static final int MAX_TRACED_RECORDS = 2;
  private static final Pattern RECORD = Pattern.compile("record r(\\d+)");

  private static final Logger REPLICA_LOGGER = replicaLogger();

  /** Test classes run concurrently, and the last to finish restores logging. */
  private static final AtomicInteger muteCount = new AtomicInteger();

  private SimulationRunner() {}

  /** SLF4J returns substitute loggers while another thread is initializing it. */
  private static Logger replicaLogger() {
    while (!(LoggerFactory.getLogger("io.delayline") instanceof Logger logger)) {
      Thread.onSpinWait();
    }
    return logger;
  }

  static void muteLogs() {
    muteCount.incrementAndGet();
    REPLICA_LOGGER.setLevel(Level.OFF);
  }

  static void restoreLogs() {
    if (muteCount.decrementAndGet() == 0) {
      REPLICA_LOGGER.setLevel(null); // inherit the configured level
    }
  }

  static <T> T withoutLogs(Supplier<T> action) {
    muteLogs();
    try {
      return action.get();
    } finally {
      restoreLogs();
    }
  }

  /** Runs seeds, two at a time, and returns a report for each that fails. */
  static List<String> runSeeds(long first, int count) {
    Queue<String> failures = new ConcurrentLinkedQueue<>();
    try (ExecutorService engines = Executors.newFixedThreadPool(PARALLEL_RUNS)) {
      for (long seed = first; seed < first + count; seed++) {
        long number = seed;
        engines.execute(() -> check(number, failures));
      }
    }
    return List.copyOf(failures);
  }

  private static void check(long seed, Queue<String> failures) {
    try {
      RandomizedRun.SeedResult result = run(seed, Set.of());
      if (!result.violations().isEmpty()) {
        failures.add(explain(result));
      }
    } catch (Throwable e) {
      failures.add(replayCommand(seed) + "\n  " + e);
    }
  }

  /** Runs one seed. */
  static RandomizedRun.SeedResult run(long seed, Set<Integer> traced) {
    RandomizedRun randomized = new RandomizedRun(seed, traced);
    return run(randomized.env().scheduler(), randomized::run);
  }

  /** Runs a seed twice, the second time tracing the records that violated an invariant. */
  static RandomizedRun.SeedResult trace(long seed, List<String> trace) {
    RandomizedRun.SeedResult first = run(seed, Set.of());
    Set<Integer> traced = first.violations().isEmpty() ? allRecords() : numbers(first.violations());
    RandomizedRun randomized = new RandomizedRun(seed, traced);
    RandomizedRun.SeedResult second = run(randomized.env().scheduler(), randomized::run);
    trace.addAll(randomized.env().ledger().trace());
    return second;
  }

  private static Set<Integer> allRecords() {
    return IntStream.range(0, 100_000).boxed().collect(Collectors.toSet());
  }

  /** The records that a violation names. */
  private static Set<Integer> numbers(List<String> violations) {
    return violations.stream()
        .flatMap(violation -> RECORD.matcher(violation).results())
        .map(match -> Integer.valueOf(match.group(1)))
        .limit(MAX_TRACED_RECORDS)
        .collect(Collectors.toSet());
  }

  private static String explain(RandomizedRun.SeedResult result) {
    List<String> lines =
        new ArrayList<>(List.of(replayCommand(result.seed()), result.description()));
    lines.addAll(result.violations().stream().limit(MAX_REPORTED_VIOLATIONS).toList());
    List<String> trace = new ArrayList<>();
    if (!numbers(result.violations()).isEmpty()) {
      trace(result.seed(), trace);
    }
    lines.addAll(trace);
    return String.join("\n  ", lines);
  }

  private static String replayCommand(long seed) {
    return "mvn verify -pl service -am -Dtest=SimulationTest"
        + " -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed="
        + seed;
  }

  /** Runs a simulation. Throws an {@link AssertionError} if it throws or hangs. */
  static <T> T run(EventScheduler scheduler, Supplier<T> simulation) {
    AtomicReference<@Nullable T> result = new AtomicReference<>();
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    Thread thread =
        Thread.startVirtualThread(() -> {
          try {
            result.set(simulation.get());
          } catch (Throwable e) {
            failure.set(e);
          }
        });
    await(scheduler, thread);
    Throwable thrown = failure.get();
    T value = result.get();
    if (thrown != null || value == null) {
      throw new AssertionError("the simulation failed: " + thrown, thrown);
    }
    return value;
  }

  private static void await(EventScheduler scheduler, Thread thread) {
    try {
      if (!thread.join(HANG_TIMEOUT)) {
        SimThread current = scheduler.current();
        throw new AssertionError(
            "hangs at "
                + scheduler.instant()
                + " in "
                + (current == null ? "the engine" : Arrays.toString(current.stackTrace())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }
}
