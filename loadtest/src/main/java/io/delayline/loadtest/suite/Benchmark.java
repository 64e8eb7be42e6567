package io.delayline.loadtest.suite;

import io.delayline.loadtest.baseline.ServiceBaselines;
import io.delayline.loadtest.deployment.AwsLatencyProxies;
import io.delayline.loadtest.deployment.ImageJvmOptions;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A workload of the suite and its performance goals.
 *
 * @param name the value for {@code --only}
 * @param repetitions the number of runs; goals apply to their median
 */
public record Benchmark(
    String name,
    String description,
    RelayProfile profile,
    int replicas,
    int repetitions,
    Workload workload,
    List<PerformanceGoal> goals) {
  private static final int MIN_RECORDS = 20;

  Benchmark withRepetitions(int times) {
    return new Benchmark(name, description, profile, replicas, times, workload, goals);
  }

  /** A smoke-test version: few records, one repetition. */
  Benchmark asSmokeTest() {
    Workload reduced =
        new Workload(
            Math.max(MIN_RECORDS, workload.records() / ServiceBaselines.SMOKE_TEST_DIVISOR),
            workload.perSecond(),
            workload.delays(),
            workload.isDueAtOnce(),
            workload.generator(),
            workload.cancelPercent(),
            workload.awaited(),
            workload.ids());
    return new Benchmark(name, description, profile, replicas, 1, reduced, goals);
  }

  /** Whether the control is the burst benchmark on one relay with default settings. */
  boolean usesBurstAsControl() {
    return replicas > 1 || profile == RelayProfile.PLAIN;
  }

  /**
   * Whether control runs, without cancels, the id index, parking or AWS latency, alternate with the
   * repetitions. This compensates for changes in machine speed.
   */
  boolean alternatesWithControl() {
    return profile == RelayProfile.CANCELLING
        || profile == RelayProfile.INDEXED
        || isControlOnSameRelays();
  }

  boolean isControlOnSameRelays() {
    return profile == RelayProfile.LATENCY || profile == RelayProfile.PARKING;
  }

  /** The latency to add: the requested one, or 20 ms if none was and this workload needs one. */
  Duration awsLatency(Duration requested) {
    boolean isNeeded =
        switch (profile) {
          case DEFAULT, SCALED, PARKING, PLAIN, PLAIN_IN_MEMORY, CANCELLING, INDEXED -> false;
          default -> true;
        };
    return isNeeded && requested.isZero() ? AwsLatencyProxies.TYPICAL : requested;
  }

  /** Relay settings. Consecutive benchmarks with the same profile reuse the relays. */
  enum RelayProfile {
    /** Default settings, but without cancellation and the id index. */
    DEFAULT("4s"),
    /** Delays above 8 s are parked. */
    SCALED("4s:50%,12s:50%"),
    /** Delays above 15 s are parked, with in-memory queues and table that both have latency. */
    PARKING("4s"),
    /** One record per message and row: the bundle limit is below the size of a 1 KB record. */
    PLAIN("4s"),
    /** One record per message, in queues that are faster than the emulator's and have latency. */
    PLAIN_IN_MEMORY("10s..13s"),
    /** Cancellation is enabled. */
    CANCELLING("4s"),
    /** Cancellation and the id index are enabled. */
    INDEXED("4s"),
    /** Cancellation and the id index are enabled, always with AWS latency. */
    INDEXED_WITH_LATENCY("6s"),
    /** The same, with an in-memory table. */
    INDEXED_IN_MEMORY("6s"),
    /** Like {@link #DEFAULT}, with AWS latency that the suite switches on and off. */
    LATENCY("4s"),
    /** Like {@link #DEFAULT}, always with AWS latency. */
    BACKFILL("4s"),
    /** The id index is enabled, with in-memory queues and a table that both have latency. */
    SERIES("4s"),
    /**
     * The id index is enabled, with the optimizing compiler and an in-memory table with latency.
     */
    ID_LOAD("30m"),
    /** The same, for a JVM that sees one CPU. */
    ID_LOAD_ON_ONE_CPU("15s");

    private static final int WARM_UP_RECORDS = 3_000;
    private static final int ID_WARM_UP_RATE = 500;
    private static final int ID_WARM_UP_SECONDS = 30;

    private final String warmUp;

    RelayProfile(String warmUp) {
      this.warmUp = warmUp;
    }

    /** The profile as environment variables. */
    Map<String, String> settings(LocalTestbed testbed) {
      return switch (this) {
        case DEFAULT -> Map.of();
        case SCALED -> ScaledTimes.EIGHT_SECONDS;
        case PARKING ->
            merge(ScaledTimes.THIRTEEN_SECONDS, testbed.inMemoryQueues(), testbed.inMemoryTable());
        case PLAIN -> Map.of("DELAYLINE_BUNDLE_BYTES", "1024");
        case INDEXED -> Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
        case INDEXED_WITH_LATENCY ->
            merge(INDEXED.settings(testbed), testbed.awsProxies().environment());
        case INDEXED_IN_MEMORY ->
            merge(INDEXED_WITH_LATENCY.settings(testbed), testbed.inMemoryTable());
        case PLAIN_IN_MEMORY -> merge(PLAIN.settings(testbed), testbed.inMemoryQueues());
        case SERIES -> merge(INDEXED_WITH_LATENCY.settings(testbed), testbed.inMemoryQueues());
        case ID_LOAD -> idLoadSettings(testbed, 2);
        case ID_LOAD_ON_ONE_CPU -> idLoadSettings(testbed, 1);
        case CANCELLING -> Map.of("DELAYLINE_CANCEL", "on");
        case LATENCY, BACKFILL -> testbed.awsProxies().environment();
      };
    }

    private static Map<String, String> idLoadSettings(LocalTestbed testbed, int cpus) {
      String options = ImageJvmOptions.OPTIMIZING_COMPILER + " -Xmx1g -XX:ActiveProcessorCount=";
      return merge(INDEXED_IN_MEMORY.settings(testbed), Map.of("_JAVA_OPTIONS", options + cpus));
    }

    @SafeVarargs
    private static Map<String, String> merge(Map<String, String>... parts) {
      Map<String, String> settings = new HashMap<>();
      for (Map<String, String> part : parts) {
        settings.putAll(part);
      }
      return settings;
    }

    /** The workload that warms up the JIT of new relays. */
    Workload warmUp() {
      if (this == ID_LOAD || this == ID_LOAD_ON_ONE_CPU) {
        return Benchmarks.halfCancelled(ID_WARM_UP_RATE, ID_WARM_UP_SECONDS, warmUp);
      }
      return new Workload(
          WARM_UP_RECORDS,
          0,
          DelayDistribution.parse(warmUp),
          false,
          RecordGenerator.random(RecordGenerator.KB));
    }
  }
}
