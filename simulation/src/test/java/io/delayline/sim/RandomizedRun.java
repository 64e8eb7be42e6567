package io.delayline.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Derives a whole run from a seed: time scale, replicas, workload and faults. The faults end before
 * the final records, which must be on time.
 */
final class RandomizedRun {
  record SeedResult(
      long seed, String description, List<String> violations, long digest, int steps) {}

  /** Faults that can cause duplicates which no replica can detect. */
  private static final Set<FaultKind> UNDETECTABLE_DUPLICATE_FAULTS =
      EnumSet.complementOf(EnumSet.of(FaultKind.PARTIAL, FaultKind.TARGET, FaultKind.DUPLICATE));

  /** The only faults that never leave orphaned chunks. */
  private static final Set<FaultKind> ORPHAN_FREE_FAULTS =
      EnumSet.of(FaultKind.PARTIAL, FaultKind.TARGET, FaultKind.DUPLICATE);

  private static final String[] NAMES = {"a", "b", "c", "d", "e"};

  private final long seed;
  private final Random random;
  private final SimTimeScale scale;
  private final SimEnvironment env;
  private final List<FaultKind> kinds = new ArrayList<>();
  private final RandomWorkload load;
  private final RetryingConsumer consumer;
  private final double span;
  private final double recovered;
  private final double end;
  private final boolean deletesRows;

  /** Whether payloads exceed memory while DynamoDB rejects chunks. */
  private final boolean memoryPressure;

  /** A separate random source, so that cancellations do not alter the rest of the workload. */
  private final Random cancelRandom;

  private final boolean cancelling;

  /**
   * @param traced the numbers of the records to trace
   */
  RandomizedRun(long seed, Set<Integer> traced) {
    this.seed = seed;
    this.random = new Random(seed * 31 + 7);
    this.scale = random.nextInt(10) < 9 ? SimTimeScale.SCALED : SimTimeScale.DEFAULT;
    this.env = new SimEnvironment(seed, pick(2, 4, 6), traced);
    for (FaultKind fault : FaultKind.values()) {
      if (random.nextDouble() < 0.25) {
        kinds.add(fault);
      }
    }
    this.deletesRows = random.nextBoolean();
    this.memoryPressure = random.nextInt(4) == 0;
    this.cancelRandom = new Random(seed * 17 + 3);
    this.cancelling = cancelRandom.nextInt(3) == 0;
    this.span = (scale.equals(SimTimeScale.SCALED) ? 6 : 2.5) * scale.shortDelayMax();
    configureLargeRecords();
    startFleet();
    this.load = new RandomWorkload(env, scale, random);
    load.records(20 + random.nextInt(41), 0, span);
    this.consumer = consumer();
    RandomFaultInjector injector = new RandomFaultInjector(env, scale, random, span);
    kinds.forEach(injector::inject);
    double faultsEnd = injector.faultsEnd();
    this.recovered = faultsEnd + 2 * scale.tickVisibility() + 2 * scale.tickPeriod() + 90;
    load.traffic(faultsEnd + 40, recovered);
    load.records(15, recovered, recovered + 2 * scale.tickPeriod());
    new CancelGenerator(env, cancelRandom, load.lastDue()).generate(cancelling);
    this.end = load.lastDue() + settleSeconds();
    env.at(faultsEnd, () -> endFaults());
  }

  /** The seconds after the last due time by which all work must be complete. */
  private double settleSeconds() {
    return 2 * scale.tickVisibility() + Math.min(scale.shortDelayMax(), 900) + 120;
  }

  /** Adds one record for each number of failures, up to exhausting the retry policy. */
  private RetryingConsumer consumer() {
    RetryingConsumer fails = new RetryingConsumer(env);
    for (int failures = 1; failures <= RetryingConsumer.EXHAUSTING_FAILURES; failures++) {
      fails.scheduleFailures(random.nextDouble() * span, failures);
    }
    return fails;
  }

  private void configureLargeRecords() {
    if (memoryPressure) {
      env.catalog().useHugeRecords(2, env.table());
      Set<RemoteOperation> writes = EnumSet.of(RemoteOperation.PUT_CHUNK);
      env.faults().add(0.1 * span, 0.8 * span, writes, CallFaultSchedule.CallFault.THROTTLE, 1);
    } else {
      env.catalog().useLargeRecords(5, env.table());
    }
  }

  private int pick(int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void startFleet() {
    int count = pick(2, 2, 3, 3, 3, 5);
    boolean skewed = kinds.contains(FaultKind.SKEW);
    boolean scaled = scale.equals(SimTimeScale.SCALED);
    Map<String, String> variables =
        Map.of(
            "CLEANUP",
            deletesRows ? "delete" : "ttl",
            "BUNDLE_BYTES",
            Integer.toString(pick(1024, 1024, 61440)),
            "MAX_IN_FLIGHT_RECORDS",
            scaled && random.nextInt(20) == 0 ? "100" : "3000",
            "MAX_IN_FLIGHT_BYTES",
            memoryPressure ? "4194304" : "200000000",
            "MAX_UNCOMMITTED",
            Integer.toString(pick(100, 1000)),
            "TARGET_GRACE",
            "30s",
            RetryingConsumer.VARIABLE,
            RetryingConsumer.SETTING,
            "CANCEL",
            cancelling ? "on" : "off");
    for (int i = 0; i < count; i++) {
      double skew = skewed ? random.nextDouble() * 3.8 - 1.9 : 0;
      env.fleet().add(NAMES[i], scale.config(variables), skew);
    }
    env.table().rows().pageRows(pick(1, 3, 8, 1000));
    env.fleet().startAll();
  }

  /** Ends the remaining faults and starts all replicas. */
  private void endFaults() {
    env.redeliveryProbability(0);
    env.fleet().cancelScheduledKills();
    env.fleet().startAll();
    env.at(env.now() + 40, () -> env.fleet().startAll());
  }

  SeedResult run() {
    env.run(load.lastDue() + 60);
    if (!violations().isEmpty()) {
      env.run(end); // some work may still be pending
    }
    return new SeedResult(
        seed,
        kinds + " " + scale + (cancelling ? " with cancels" : ""),
        violations(),
        env.ledger().digest(),
        env.fleet().steps());
  }

  SimEnvironment env() {
    return env;
  }

  private List<String> counters() {
    MetricsChecker counters = new MetricsChecker(env);
    List<String> violations = new ArrayList<>();
    if (!kinds.contains(FaultKind.CLOCK)) { // records polled during a clock jump are not counted
      violations.addAll(counters.checkEachProcess());
    }
    if (Collections.disjoint(kinds, UNDETECTABLE_DUPLICATE_FAULTS)) {
      violations.addAll(counters.checkDuplicatesCounted());
    }
    return violations;
  }

  private List<String> violations() {
    InvariantChecker invariants = new InvariantChecker(env);
    boolean skewed = kinds.contains(FaultKind.SKEW) || kinds.contains(FaultKind.CLOCK);
    double bound = kinds.contains(FaultKind.SKEW) ? 6 : 2;
    double catchUp = 2 * scale.tickVisibility() + scale.tickPeriod() + 60;
    List<String> violations = new ArrayList<>(invariants.lost());
    violations.addAll(invariants.early(skewed ? Duration.ofSeconds(4) : Duration.ZERO));
    violations.addAll(invariants.late(recovered, catchUp, bound));
    violations.addAll(invariants.duplicates());
    violations.addAll(consumer.violations());
    violations.addAll(invariants.unfinishedWork());
    violations.addAll(invariants.altered());
    violations.addAll(env.cancelResults().violations());
    violations.addAll(
        invariants.orphanedChunks(
            deletesRows && !memoryPressure && ORPHAN_FREE_FAULTS.containsAll(kinds)));
    violations.addAll(counters());
    return violations;
  }
}
