package io.delayline.loadtest.compare;

import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.testkit.ScaledTimes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A workload that every compared system runs.
 *
 * @param sideTraffic records that relays deliver to a second target at the same time
 * @param settings relay settings that differ from the defaults
 */
record ComparisonScenario(
    String name, Workload workload, Optional<Workload> sideTraffic, Map<String, String> settings) {
  /** Parks records that are due more than 22 s later. */
  private static final Map<String, String> PARKING = ScaledTimes.TWENTY_SECONDS;

  private static final int LARGE_BURST = 200_000;

  /** The features of the Terraform template that a burst of records without ids passes. */
  private static final Map<String, String> TEMPLATE =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");

  /** The local environment also writes two history events per record. */
  private static final Map<String, String> LOCAL_ENVIRONMENT =
      Map.of(
          "DELAYLINE_CANCEL", "on",
          "DELAYLINE_ID_INDEX", "on",
          "DELAYLINE_HISTORY", "on",
          "DELAYLINE_EVENTS_TOPIC", "events");

  /** Each run starts a new replica, which is 100 s old when the burst is due. */
  static final ComparisonScenario FIRST_BURST =
      new ComparisonScenario(
          "first-burst",
          burst(LARGE_BURST, "95s").withIds(Workload.IdUsage.NONE),
          Optional.empty(),
          TEMPLATE);

  static final List<ComparisonScenario> ALL =
      List.of(
          FIRST_BURST,
          of("burst", burst(20_000, "11s")),
          new ComparisonScenario(
              "local-burst",
              burst(20_000, "8s").withIds(Workload.IdUsage.NONE),
              Optional.empty(),
              LOCAL_ENVIRONMENT),
          of("spread", scattered(20_000, 0, "5s..35s")),
          of("trickle", scattered(300, 40, "3s..6s")),
          new ComparisonScenario(
              "large-burst",
              burst(LARGE_BURST, "35s"),
              Optional.of(scattered(200, 20, "35s")),
              Map.of()),
          new ComparisonScenario(
              "large-parked", burst(LARGE_BURST, "60s"), Optional.empty(), PARKING),
          of("million", burst(1_000_000, "180s")),
          of(
              "ten-million",
              new Workload(
                      10_000_000,
                      25_000,
                      DelayDistribution.parse("1m"),
                      false,
                      RecordGenerator.random(100))
                  .withIds(Workload.IdUsage.NONE)));

  /**
   * Returns a shorter scenario that lets the JIT compile the code of this one. A small burst is not
   * prefetched, and ends before the compilers have caught up.
   */
  ComparisonScenario warmUp() {
    boolean large = workload.records() >= LARGE_BURST;
    Workload shorter = large ? burst(LARGE_BURST, "25s") : burst(20_000, "6s");
    return of("warm-up", shorter.withIds(workload.ids()));
  }

  private static ComparisonScenario of(String name, Workload workload) {
    return new ComparisonScenario(name, workload, Optional.empty(), Map.of());
  }

  private static Workload burst(int records, String delay) {
    return new Workload(
        records,
        0,
        DelayDistribution.parse(delay),
        true,
        RecordGenerator.random(RecordGenerator.KB));
  }

  private static Workload scattered(int records, int perSecond, String delays) {
    return new Workload(
        records,
        perSecond,
        DelayDistribution.parse(delays),
        false,
        RecordGenerator.random(RecordGenerator.KB));
  }
}
