package io.delayline.sim.combined;

import static io.delayline.Fuzz.pick;
import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.sim.combined.CombinedSettings.Feature;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Draws the thousands of records that a {@link CombinedRun} writes within half a second. */
final class BulkLoads {
  private enum BulkKind {
    /** Due in one to seven days, with ids. */
    BACKFILL,
    /** Due in the same second. */
    BURST,
    REPLACEMENTS_BY_ID,
    CANCELS_BY_ID
  }

  private record Burst(int records, double second) {}

  private static final double DAY = 86_400;

  /** The producer's timeout. Until then, a send without a response counts against the limits. */
  private static final double UNANSWERED_SEND = 8;

  /** The same for a write to DynamoDB, whose records then overflow to the queue. */
  private static final double UNANSWERED_WRITE =
      AwsClientLimits.CALL_TIMEOUT.plus(AwsClientLimits.MARGIN).toMillis() / 1_000.0;

  private final Scenario scenario;
  private final CombinedSettings settings;
  private final IdIndexWorkload ids;
  private final double start;
  private final List<String> descriptions = new ArrayList<>();
  private final List<Burst> bursts = new ArrayList<>();

  BulkLoads(Scenario scenario, CombinedSettings settings) {
    this.scenario = scenario;
    this.settings = settings;
    this.ids = new IdIndexWorkload(scenario.env());
    this.start = scenario.between(8, 20);
  }

  void write(Random random) {
    int kinds = settings.has(Feature.ID_INDEX) ? BulkKind.values().length : 2;
    for (int i = pick(random, 1, 1, 1, 2); i > 0; i--) {
      BulkKind kind =
          random.nextInt(3) == 0 ? BulkKind.BURST : BulkKind.values()[random.nextInt(kinds)];
      write(
          kind,
          random.nextInt(1_500, kind == BulkKind.BURST ? 9_000 : 6_000),
          "bulk" + i + "-",
          random);
    }
  }

  /** Most loads go to one partition, so that one replica gets all of the work. */
  private void write(BulkKind kind, int records, String idPrefix, Random random) {
    int partitions = settings.config().partitions();
    int spread = random.nextInt(3) > 0 ? 1 : partitions;
    int first = random.nextInt(partitions);
    double due = Math.floor(start + scenario.between(8, 40));
    for (int i = 0; i < records; i++) {
      Placement at = Placement.on((first + i % spread) % partitions, start + 0.5 * i / records);
      double days = scenario.between(DAY, 7 * DAY);
      TrackedRecord record =
          switch (kind) {
            case BACKFILL -> ids.message(idPrefix + i, at, days);
            case BURST -> ids.messageWithoutId(at, due + 0.5 - at.created());
            case REPLACEMENTS_BY_ID -> ids.replace(idPrefix + i, at, days);
            case CANCELS_BY_ID -> ids.cancel(idPrefix + i, at);
          };
      if (kind == BulkKind.BURST) {
        scenario.env().catalog().keepSmall(record.number);
      }
    }
    if (kind == BulkKind.BURST) {
      bursts.add(new Burst(records, due));
    }
    descriptions.add("%d %s on %d partitions at %.1f".formatted(records, kind, spread, start));
  }

  double start() {
    return start;
  }

  /**
   * The seconds by which overload may delay a record. Simulated work takes no time, so a replica's
   * rate follows from its limits: it reads, and it delivers, at least half of them each second.
   */
  double overload(TrackedRecord record) {
    int limit =
        Math.min(
            settings.inFlightRecords(),
            Integer.parseInt(settings.config().variables().getOrDefault("MAX_UNCOMMITTED", "")));
    double work = bursts.stream().mapToInt(Burst::records).sum() / (limit / 2.0);
    boolean targetFails =
        scenario.env().isDisrupted(Disruption.Cause.TARGET_OUTAGE, start, start + work);
    double duration = work + (targetFails ? UNANSWERED_SEND : 0);
    double due = seconds(record.deliverableAt());
    double intake = duration + waitForTheTable(limit, work);
    boolean behindInTheTopic = seconds(record.written) >= start && due < start + intake;
    boolean behindInTheQueue =
        bursts.stream()
            .anyMatch(burst ->
                settings.has(Feature.BURST_QUEUE)
                        && !scenario.env().hangs(scenario.env().burstQueue())
                    // A replica cannot tell a burst from other records with its target and due
                    // second.
                    ? record.target.equals("t0") && Math.floor(due) == burst.second()
                    : due >= burst.second() - SimTimeScale.LEAD && due < burst.second() + duration);
    if (work <= Guarantees.ON_TIME || !(behindInTheTopic || behindInTheQueue)) {
      return 0;
    }
    return behindInTheTopic ? intake : duration;
  }

  /**
   * Each time that unanswered writes fill the limit, polling waits for their timeout. With scaled
   * times, a parked burst is not deferrable, so no record overtakes it.
   */
  private double waitForTheTable(int limit, double work) {
    int parked =
        bursts.stream()
            .filter(burst -> burst.second() - start > settings.config().scale().shortDelayMax())
            .mapToInt(Burst::records)
            .sum();
    return scenario.env().isDisrupted(Disruption.Cause.TABLE_OUTAGE, start, start + work)
        ? Math.floorDiv(parked, limit) * UNANSWERED_WRITE
        : 0;
  }

  @Override
  public String toString() {
    return descriptions + " " + bursts;
  }
}
