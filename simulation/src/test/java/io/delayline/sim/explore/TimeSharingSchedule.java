package io.delayline.sim.explore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Starts runs on random seeds until the time is up. The generators get half of the time. In the
 * other half, every scripted method runs once, with the families taking turns, and from then on the
 * method that has had the least time. A method that asks for no seed is not repeated.
 */
final class TimeSharingSchedule implements RunSchedule {
  static final String GENERATOR = "CombinedSimulationTest";
  static final String RECOVERY_GENERATOR = "RecoverySimulationTest";

  /** Further failures of a script would only bury those of others. */
  static final int MAX_SCRIPT_FAILURES = 5;

  /** Seeds are short enough to type, and fit into an int. */
  private static final long SEED_BOUND = 1_000_000_000;

  private static final class Usage {
    long nanos;
    int running;
    int failures;
    boolean started;
    boolean retired;
  }

  private final Map<TestMethod, Usage> usages = new LinkedHashMap<>();
  private final LongSupplier nanoTime;
  private final long end;
  private long now;

  TimeSharingSchedule(List<TestMethod> methods, Duration duration, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.now = nanoTime.getAsLong();
    this.end = now + duration.toNanos();
    inTurns(methods).forEach(method -> usages.put(method, new Usage()));
  }

  /** The order is random, so that short explorations do not all run the same methods. */
  private static List<TestMethod> inTurns(List<TestMethod> methods) {
    List<TestMethod> order = new ArrayList<>(methods);
    Collections.shuffle(order);
    Map<String, Integer> familySizes = new HashMap<>();
    Map<TestMethod, Integer> turns = new HashMap<>();
    order.forEach(method -> turns.put(method, familySizes.merge(method.family(), 1, Integer::sum)));
    order.sort(Comparator.comparingInt(method -> turns.getOrDefault(method, 0)));
    return order;
  }

  @Override
  public synchronized Optional<SeededRun> next() {
    chargeRunningMethods();
    if (now - end >= 0) {
      return Optional.empty();
    }
    boolean generatorsTurn = nanosOf(true) <= nanosOf(false);
    return leastUsed(generatorsTurn).or(() -> leastUsed(!generatorsTurn)).map(this::start);
  }

  @Override
  public synchronized void finished(SeededRun run, WorkerResult result) {
    chargeRunningMethods();
    Usage usage = usage(run.method());
    usage.running--;
    if (result.failed() && !isGenerator(run.method())) {
      usage.failures++;
    }
    usage.retired = !result.seeded() || usage.failures >= MAX_SCRIPT_FAILURES;
  }

  private void chargeRunningMethods() {
    long elapsed = nanoTime.getAsLong() - now;
    now += elapsed;
    usages.values().forEach(usage -> usage.nanos += usage.running * elapsed);
  }

  private SeededRun start(TestMethod method) {
    Usage usage = usage(method);
    usage.started = true;
    usage.running++;
    return new SeededRun(method, ThreadLocalRandom.current().nextLong(SEED_BOUND));
  }

  private Optional<TestMethod> leastUsed(boolean generator) {
    Comparator<Usage> order =
        Comparator.<Usage, Boolean>comparing(usage -> usage.started)
            .thenComparingInt(usage -> usage.running)
            .thenComparingLong(usage -> usage.nanos);
    return methods(generator)
        .filter(method -> !usage(method).retired)
        .min(Comparator.comparing(this::usage, order));
  }

  private long nanosOf(boolean generator) {
    return methods(generator).mapToLong(method -> usage(method).nanos).sum();
  }

  private Stream<TestMethod> methods(boolean generator) {
    return usages.keySet().stream().filter(method -> isGenerator(method) == generator);
  }

  private Usage usage(TestMethod method) {
    return Objects.requireNonNull(usages.get(method));
  }

  private static boolean isGenerator(TestMethod method) {
    return method.family().equals(GENERATOR) || method.family().equals(RECOVERY_GENERATOR);
  }
}
