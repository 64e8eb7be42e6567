package io.delayline.sim.combined;

import static io.delayline.Fuzz.pick;

import io.delayline.config.Config;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimMarkerLimits;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.workload.RetryingConsumer;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The installation of a {@link CombinedRun}.
 *
 * @param inFlightRecords the value of {@code MAX_IN_FLIGHT_RECORDS}
 */
public record CombinedSettings(Set<Feature> features, int inFlightRecords, ScenarioConfig config) {
  /** What a run can have, and in what percentage of the runs it is drawn. */
  public enum Feature {
    CANCELLATION(60),
    ID_INDEX(60),
    /** Groups of cancels fill packs, and the cancel mode is left to the table. */
    PACKS(50),
    HISTORY(40),
    S3_TIER(50),
    BURST_QUEUE(50),
    LARGE_RECORDS(50),
    PRODUCER_CLOCKS(40),
    REPLICA_CLOCKS(20),
    EXPIRING_ITEMS(30),
    /** These runs take several times as long as others. */
    BULK_LOAD(15),
    REAL_PERIODS(6),
    /** Limits below those that the manual advises, which a few waiting records reach. */
    TINY_LIMITS(8),
    /** Records of up to 1.5 MB, of which a few fill the smallest allowed memory. */
    HUGE_RECORDS(5),
    /** A few markers form a group, are skipped, or exceed the cache. */
    CROWDED_MARKERS(40),
    /** A {@link LaggingTeam} has a delay topic of its own, whose partitions stall. */
    OWN_DELAY_TOPIC(22),
    /** A {@link LaggingTeam} writes a bulk with ids. Only half of the runs can draw this. */
    LAGGING_BULK(12);

    private final int percent;

    Feature(int percent) {
      this.percent = percent;
    }
  }

  static CombinedSettings draw(Random random) {
    return draw(
        random, EnumSet.complementOf(EnumSet.of(Feature.OWN_DELAY_TOPIC, Feature.LAGGING_BULK)));
  }

  /** Adds the lagging teams that the other features allow. */
  CombinedSettings drawLaggingTeams(Random random) {
    boolean hasRoomForABulk =
        Collections.disjoint(
            features, Set.of(Feature.BULK_LOAD, Feature.TINY_LIMITS, Feature.HUGE_RECORDS));
    CombinedSettings settings = this;
    if (has(Feature.CANCELLATION)) {
      settings = settings.drawAlso(Feature.OWN_DELAY_TOPIC, random);
    }
    if (has(Feature.ID_INDEX) && hasRoomForABulk) {
      settings = settings.drawAlso(Feature.LAGGING_BULK, random);
    }
    return settings;
  }

  /** Under overload, the replicas rightly wait for a partition that stands still. */
  boolean hasRoomForAStuckPartition() {
    return has(Feature.CANCELLATION)
        && Collections.disjoint(
            features,
            Set.of(
                Feature.BULK_LOAD,
                Feature.TINY_LIMITS,
                Feature.HUGE_RECORDS,
                Feature.LAGGING_BULK));
  }

  private CombinedSettings drawAlso(Feature feature, Random random) {
    if (random.nextInt(100) >= feature.percent) {
      return this;
    }
    Set<Feature> more = EnumSet.copyOf(features);
    more.add(feature);
    return new CombinedSettings(more, inFlightRecords, enable(feature, config, random));
  }

  /** Without lists, all targets wait for the topic. With t1 in both lists, t1 does. */
  private static ScenarioConfig addOwnDelayTopic(ScenarioConfig config, Random random) {
    ScenarioConfig both =
        config.with("TOPIC", SimEnvironment.DELAY_TOPIC + "," + LaggingTeam.OWN_TOPIC);
    String own = pick(random, LaggingTeam.OWN_TARGET, "inv*", LaggingTeam.OWN_TARGET + ",t1");
    String lists =
        "%s=t*,re*,missing; %s=%s"
            .formatted(SimEnvironment.DELAY_TOPIC, LaggingTeam.OWN_TOPIC, own);
    return random.nextInt(10) == 0 ? both : both.with("TOPIC_TARGETS", lists);
  }

  /**
   * Draws only the loads and conditions that need nothing in the product's package {@code feature}.
   */
  static CombinedSettings drawForRelayAlone(Random random) {
    CombinedSettings drawn =
        draw(
            random,
            EnumSet.of(
                Feature.LARGE_RECORDS,
                Feature.PRODUCER_CLOCKS,
                Feature.REPLICA_CLOCKS,
                Feature.EXPIRING_ITEMS,
                Feature.BULK_LOAD,
                Feature.REAL_PERIODS,
                Feature.TINY_LIMITS,
                Feature.HUGE_RECORDS));
    // The relay must not use a burst queue or an event topic even if they are configured.
    ScenarioConfig config =
        enable(Feature.HISTORY, enable(Feature.BURST_QUEUE, drawn.config, random), random);
    return new CombinedSettings(drawn.features, drawn.inFlightRecords, config);
  }

  private static CombinedSettings draw(Random random, EnumSet<Feature> candidates) {
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    candidates.stream()
        .filter(feature -> random.nextInt(100) < feature.percent)
        .forEach(features::add);
    if (features.contains(Feature.ID_INDEX) || features.contains(Feature.PACKS)) {
      features.add(Feature.CANCELLATION);
    }
    if (features.contains(Feature.BULK_LOAD)) {
      features.removeAll(EnumSet.of(Feature.TINY_LIMITS, Feature.HUGE_RECORDS));
    }
    int inFlight = features.contains(Feature.TINY_LIMITS) ? 100 : pick(random, 2_500, 20_000);
    double maxSkew = features.contains(Feature.REPLICA_CLOCKS) ? 0.95 * Guarantees.CLOCK_SKEW : 0;
    ScenarioConfig config =
        (features.contains(Feature.REAL_PERIODS) ? ScenarioConfig.DEFAULT : ScenarioConfig.SCALED)
            .skewed(
                random
                    .doubles(pick(random, 1, 2, 2, 2, 3, 3, 5), -1, 1)
                    .mapToObj(share -> Math.round(share * maxSkew * 1e3) / 1e3)
                    .toList())
            .partitions(pick(random, 1, 2, 4, 6))
            .shards(pick(random, 0, 1, 4))
            .pageRows(features.contains(Feature.BULK_LOAD) ? 1_000 : pick(random, 1, 3, 8, 1_000))
            .with(RetryingConsumer.VARIABLE, RetryingConsumer.SETTING)
            .with("RETRY_SLOW", CombinedWorkload.SLOW_RETRY)
            .with("CLEANUP", pick(random, "delete", "ttl"))
            .with("TTL_GRACE", pick(random, "1d", "7d"))
            .with("BUNDLE_BYTES", pick(random, "1024", "61440", "61440"))
            .with("MAX_UNCOMMITTED", pick(random, "2500", "10000"))
            .with("MAX_IN_FLIGHT_RECORDS", Integer.toString(inFlight))
            .with("MAX_IN_FLIGHT_BYTES", "200000000");
    for (Feature feature : features) {
      config = enable(feature, config, random);
    }
    return new CombinedSettings(features, inFlight, config);
  }

  private static ScenarioConfig enable(Feature feature, ScenarioConfig config, Random random) {
    return switch (feature) {
      case CROWDED_MARKERS -> config.with(SimMarkerLimits.draw(random));
      case CANCELLATION -> config.with("CANCEL", "on");
      case PACKS -> config.with("CANCEL", SimTimeScale.UNSET);
      case ID_INDEX -> config.with("ID_INDEX", "on");
      case HISTORY -> config.with("HISTORY", "on").with("EVENTS_TOPIC", "events");
      case S3_TIER -> // Cheap objects send even a few small records through S3.
          config
              .with("S3_BUCKET", "bucket")
              .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");
      case BURST_QUEUE -> config.with("BURST_QUEUE", "bursts");
      case TINY_LIMITS -> config.with("MAX_UNCOMMITTED", "100");
      case HUGE_RECORDS -> config.with("MAX_IN_FLIGHT_BYTES", "4194304");
      case OWN_DELAY_TOPIC -> addOwnDelayTopic(config, random);
      case LARGE_RECORDS,
          LAGGING_BULK,
          PRODUCER_CLOCKS,
          REPLICA_CLOCKS,
          EXPIRING_ITEMS,
          BULK_LOAD,
          REAL_PERIODS ->
          config;
    };
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  SimTimeScale scale() {
    return config.scale();
  }

  Config replicaConfig() {
    return scale().config(config.variables());
  }

  @Override
  public String toString() {
    return "%s, replica clocks %s, %d partitions, %d shards, %d rows per page, %s"
        .formatted(
            features,
            config.skews(),
            config.partitions(),
            config.shards(),
            config.pageRows(),
            Stream.of(
                    "CLEANUP",
                    "BUNDLE_BYTES",
                    "MAX_IN_FLIGHT_RECORDS",
                    "MAX_UNCOMMITTED",
                    "TOPIC_TARGETS",
                    SimMarkerLimits.VARIABLE)
                .map(name -> name + "=" + config.variables().get(name))
                .toList());
  }
}
