package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Route;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.combined.CombinedSettings;
import io.delayline.sim.combined.RandomFaultInjector;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the code of {@code delayline recover} on simulated replicas with real periods.
 *
 * <p>Each seed draws the features, what is lost and when, the time of the copy, the consumer lag,
 * other faults and interruptions.
 */
@ExtendWith(MutedLogs.class)
class RecoverySimulationTest {

  /** The first delay level, in seconds, until the settings change. */
  private static final int LEVEL = 800;

  static LongStream seeds() {
    return Seeds.exploredOrSample(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsItsPromisesWhateverIsLost(long seed) {
    run(seed, true);
  }

  /** The copy removes the markers of two late moves, and the events topic is unreadable. */
  @Test
  void toleratesACopyThatReplacesAnUndamagedTable() {
    run(989_345_747, true);
  }

  /** A copy has an undone purge, and the operator repeats the purges before a further plan. */
  @Test
  void remembersAnUndoneDropWhenPurgesAreRepeated() {
    run(902_079_795, true);
  }

  /** A replica applies a late cancel during a Kafka outage and is killed. The offsets expire. */
  @Test
  void keepsALateCancelWhoseResultWasNeverPublished() {
    run(142_398_185, true);
  }

  /** Large records overflow to the queue, lose their chunks, and are parked after the recovery. */
  @Test
  void restoresLargeRecordsThatHaveOverflowed() {
    run(254_118_467, true);
  }

  /** A message waits in the lost queue for intake, and its unread replacement will be too late. */
  @Test
  void reportsAnOverdueMessageWhoseRequestIsUnread() {
    run(666_678_927, true);
  }

  /** A damaged table refuses a cancel, the message arrives, and its target is then compacted. */
  @Test
  void mayRepeatAnUnverifiedMessageWhoseCancelWasRefused() {
    run(803_152_248, true);
  }

  /** The queue keeps references to deleted objects, which become dead letters without content. */
  @Test
  void restoresLargeRecordsWhoseObjectsWereDeleted() {
    run(515_554_205, true);
  }

  static LongStream queueSeeds() {
    return Seeds.exploredOrSample(5);
  }

  @ParameterizedTest
  @MethodSource("queueSeeds")
  void recoversALostQueueWhileTheReplicasRun(long seed) {
    run(seed, false);
  }

  /** The only replica is frozen, so the command compares everything and restores a cancel. */
  @Test
  void aFrozenReplicaSeesTheCancelsThatWereRestoredMeanwhile() {
    run(724_217_803, false);
  }

  /** The replica has read a closed second before it froze, and gets a restored message of it. */
  @Test
  void aFrozenReplicaForgetsTheMarkersThatItHasCached() {
    run(266_505_769, false);
  }

  /** The last messages with ids before the cutoff are in a partition that no replica reads. */
  @Test
  void warnsOfOverdueMessagesInALaggingPartition() {
    run(814_839_201, false);
  }

  /** A stuck partition holds an occurrence from before the loss until after the recovery. */
  @Test
  void aHeldOccurrenceTakesThePlaceOfTheMissedOnes() {
    run(661_962_614, false);
  }

  /** The earliest message that a stuck partition held in the lost queue has a late cancel. */
  @Test
  void aFailedCancelDoesNotHideAnOverdueMessage() {
    run(791_743_001, false);
  }

  private static void run(long seed, boolean stopsReplicas) {
    var random = new Random(new SplittableRandom(seed).nextLong());
    boolean tier = random.nextBoolean();
    boolean cancels = random.nextInt(5) > 0;
    boolean index = cancels && random.nextInt(4) > 0;
    boolean events = random.nextInt(4) > 0;
    ScenarioConfig setup =
        ScenarioConfig.DEFAULT
            .replicas(1 + random.nextInt(2))
            .with("EVENTS_TOPIC", Incident.EVENTS_TOPIC);
    setup = tier ? withTier(setup) : setup;
    boolean packs = cancels && seed % 3 != 2;
    setup = cancels ? setup.with("CANCEL", packs ? "packed" : "on") : setup;
    setup = index ? setup.with("ID_INDEX", "on") : setup;
    setup = random.nextInt(3) == 0 ? setup.with("CLEANUP", "ttl") : setup;
    setup = random.nextInt(4) == 0 ? setup.with("BURST_QUEUE", "burst") : setup;
    setup = setup.shards(0).with("TARGETS_ALLOWED", "t0").with("LEVELS", LEVEL + "s");
    var s = new Scenario(seed, setup);
    if (random.nextBoolean()) {
      s.env().catalog().useLargeRecords(25, s.env().table());
    }
    Incident incident = stopsReplicas ? drawIncident(s, setup, tier) : drawLostQueue(s, setup);
    RandomFaultInjector faults = drawFaults(s, setup, incident);
    String lag = drawLagAndRetention(s, incident);
    denyTopics(incident, !events, random.nextBoolean());
    var workload = new RecoveryWorkload(s, incident);
    double end = drawEnd(random, incident, faults);
    workload.drawMessages((int) (0.3 * end), end, cancels, index);
    workload.drawWrongClocks(List.of(60, 0, 0).get(random.nextInt(3)), end);
    workload.drawSeries(index ? 12 : 0, end);
    drawPurges(s, incident);
    workload.drawCancelGroups(packs ? 15 : 0, end);

    drawHistory(s, setup, incident, workload);

    String description =
        "seed %d: %s; %s; %s; %s".formatted(seed, incident, faults, lag, setup.variables());
    RecoveryPlan plan;
    long stillMissing;
    try {
      plan = incident.run();
      stillMissing = stillMissing(s, incident);
      s.run(end + 60);
      awaitRequeuedMessages(s);
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(description, e);
    }

    assertThat(workload.violations(plan, events).stream().limit(5)).as(description).isEmpty();
    assertThat(unexplainedGaps(incident, workload)).as("gaps of " + description).isEmpty();
    assertThat(stillMissing).as("missing after the recovery of " + description).isZero();
  }

  /**
   * Sends whose responses are lost for many minutes can fill the queue with duplicates. Beyond
   * 10,000 waiting messages, a replica returns some with a delay of up to 15 minutes, as
   * docs/operator/limits.md says. They must still arrive.
   */
  private static void awaitRequeuedMessages(Scenario s) {
    if (s.env().queue().mostInFlight() >= 10_000) {
      s.run(s.env().now() + Route.MAX_DELAY_SECONDS);
    }
  }

  /**
   * A running replica deletes the chunks of a message that it delivers. If neither the target nor
   * the delay topic has that message, the command cannot tell this from a loss, and must say so.
   */
  private static Stream<String> unexplainedGaps(Incident incident, RecoveryWorkload workload) {
    boolean lacksEvidence = !incident.showsAllRecordsOf("t0") && incident.retainedFrom.isPresent();
    return incident.plans.getLast().gaps().stream()
        .filter(gap -> !workload.namesPurgedMessage(gap) && !workload.namesLaggingMessage(gap))
        .filter(gap -> !(lacksEvidence && gap.contains("deleted from their sources")))
        .filter(gap ->
            !(gap.contains(RecoveryWorkload.ENDED_SERIES) && workload.hasEndedWithoutProof()));
  }

  private static void denyTopics(Incident incident, boolean events, boolean target) {
    if (events) {
      incident.kafka.deny(Incident.EVENTS_TOPIC);
    }
    if (target) {
      incident.kafka.deny("t0");
    }
  }

  /** Only a long run has room for long delays that are written late in a fault. */
  private static double drawEnd(Random random, Incident incident, RandomFaultInjector faults) {
    double afterFaults = faults.end() + (random.nextBoolean() ? 1_000 : 400);
    return Math.max(incident.damagedAt + 1_100, Math.max(incident.restartedAt + 400, afterFaults));
  }

  /**
   * Running replicas promote the restored rows, which a further plan cannot tell from lost ones.
   */
  private static long stillMissing(Scenario s, Incident incident) {
    return incident.stopsReplicas && s.env().now() < incident.restartedAt
        ? incident.plan().plan().messages()
        : 0;
  }

  /** These prices make S3 the cheaper store even for a few records. */
  static ScenarioConfig withTier(ScenarioConfig setup) {
    return setup
        .with("S3_BUCKET", "bucket")
        .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");
  }

  private static Incident drawIncident(Scenario s, ScenarioConfig setup, boolean tier) {
    Random random = s.random();
    Set<Damage> damages = EnumSet.noneOf(Damage.class);
    while (damages.isEmpty()) {
      Stream.of(Damage.TABLE_DELETED, Damage.TABLE_EMPTIED, Damage.ITEMS_DELETED)
          .skip(random.nextInt(4))
          .limit(1)
          .forEach(damages::add);
      Stream.of(Damage.QUEUES_PURGED, Damage.OBJECTS_DELETED)
          .filter(damage -> random.nextInt(3) == 0 && (tier || damage == Damage.QUEUES_PURGED))
          .forEach(damages::add);
      Stream.of(Damage.OFFSETS_EXPIRED).filter(_ -> random.nextInt(8) == 0).forEach(damages::add);
    }
    var incident = new Incident(s, setup, drawDamageTime(s), damages);
    incident.withCopy(
        Copy.values()[random.nextInt(Copy.values().length)],
        s.between(
            5,
            incident.damagedAt
                - (incident.damagedAt > 2_000 && random.nextInt(4) > 0 ? 1_800 : 1)));
    incident.stoppedAt = incident.damagedAt + drawPause(s, 600);
    incident.recoveredAt = incident.stoppedAt + 100 + drawPause(s, 500);
    incident.restartedAt = incident.recoveredAt + drawPause(s, 600);
    incident.killsReplicas = random.nextInt(3) == 0;
    incident.interruptions = random.nextInt(3);
    if (random.nextBoolean()) {
      incident.beforeMessages = () -> s.run(incident.restartedAt + s.between(1, 50));
    }
    return incident;
  }

  /** Few runs are long enough for a copy of the advised time, because they are slow. */
  private static double drawDamageTime(Scenario s) {
    return s.random().nextInt(6) == 0 ? s.between(2_100, 3_000) : s.between(450, 900);
  }

  private static double drawPause(Scenario s, double longest) {
    return s.between(1, s.random().nextBoolean() ? longest : longest / 10);
  }

  private static Incident drawLostQueue(Scenario s, ScenarioConfig setup) {
    double damagedAt = drawDamageTime(s);
    var incident = new Incident(s, setup, damagedAt, EnumSet.of(Damage.QUEUES_PURGED));
    incident.copiedAt = s.between(5, damagedAt); // Only the lag depends on it.
    incident.damagedUntil = s.random().nextBoolean() ? damagedAt : Double.MAX_VALUE;
    incident.interruptions = s.random().nextInt(2);
    return incident.whileRunning(damagedAt + drawPause(s, 1_200));
  }

  /** The faults can cover the damage and the recovery. They spare the command's own calls. */
  private static RandomFaultInjector drawFaults(
      Scenario s, ScenarioConfig setup, Incident incident) {
    var faults =
        new RandomFaultInjector(s, new CombinedSettings(Set.of(), 0, setup), s.random())
            .forIncident();
    if (s.random().nextInt(4) > 0) {
      incident.punctualAt = incident.damagedAt - s.between(0, s.random().nextBoolean() ? 20 : 400);
      double until = incident.damagedAt + s.between(0, s.random().nextInt(4) == 0 ? 20 : 700);
      if (s.random().nextInt(3) == 0) {
        faults.injectDuring(incident.punctualAt, until);
      } else {
        faults.injectFrom(s.between(incident.punctualAt, until));
        faults.injectFailingCalls(incident.punctualAt, until);
      }
      incident.faultsEndAt = faults.end();
    } else if (s.random().nextBoolean()) {
      incident.punctualAt = incident.damagedAt - s.between(0, 400);
      incident.stallIntake(
          incident.punctualAt, s.between(incident.punctualAt, incident.restartedAt));
    }
    return faults;
  }

  /** Draws dead letters, a later change of the settings, and a compacted target. */
  private static void drawHistory(
      Scenario s, ScenarioConfig setup, Incident incident, RecoveryWorkload workload) {
    double changedAt = s.between(Math.max(25, incident.punctualAt - 700), incident.punctualAt - 20);

    // Without any journal, the plan can only say that it does not know the levels.
    boolean changesLevel = !incident.damagesTable() || incident.copy != Copy.NONE;
    for (int i = 0; i < 20; i++) {
      workload.forbiddenMessage(s.between(1, changedAt - 20), s.between(1, 2_000));
      workload.messageWithLevel(s.between(1, changedAt - 20), LEVEL);
    }
    incident.deploy(
        changedAt,
        setup.with("TARGETS_ALLOWED", "t0,t1").with("LEVELS", (changesLevel ? 5 : LEVEL) + "s"));
    if (s.random().nextInt(3) == 0) {
      s.at(incident.recoveredAt - 0.5, () -> incident.kafka.compact("t0"));
      incident.unverified = Optional.of(RecoveryOptions.Unverified.RESTORE);
    }
  }

  /**
   * Makes one partition lag, or rows overflow to the queue, at the time of the copy. The delay
   * topic deletes what the manual allows: records that were parked well before a copy of the
   * advised time.
   */
  private static String drawLagAndRetention(Scenario s, Incident incident) {
    Random random = s.random();
    double from = Math.max(1, incident.copiedAt - s.between(0, 600));
    boolean expires = incident.damages.contains(Damage.OFFSETS_EXPIRED);
    double to =
        Math.min(
            s.between(incident.copiedAt, incident.stoppedAt + 300),
            expires ? incident.damagedAt - 60 : incident.recoveredAt);
    String lag = List.of("no lag", "lag", "overflow").get(to > from ? random.nextInt(3) : 0);
    if (lag.equals("lag")) {
      incident.lag(from, to);
    } else if (lag.equals("overflow")) {

      s.failCalls(from, to, RemoteOperation.PUT_ROWS, CallFaultSchedule.CallFault.THROTTLE, 1);
    }
    boolean deletes =
        incident.copy != Copy.NONE
            && incident.copiedAt <= incident.punctualAt - 1_800
            && !incident.damages.contains(Damage.OBJECTS_DELETED);
    if (deletes) {
      incident.beforeRecovery =
          () -> {
            // With expired offsets, the operator can have chosen the start of the lag instead.
            if (incident.copiedAt <= incident.punctualAt - 1_800) {
              incident.retainFrom(SimEnvironment.instant(from - 60));
            }
          };
    }
    return "%s from %.0f to %.0f, old records %s"
        .formatted(lag, from, to, deletes ? "deleted" : "retained");
  }

  private static void drawPurges(Scenario s, Incident incident) {
    for (int i = s.random().nextInt(3); i > 0; i--) {
      double at = s.between(200, incident.damagedAt - 20);
      double from = s.between(0, at - 100);
      var purge = s.env().purges().add(at, "t0", from, from + 100);
      if (s.random().nextInt(3) == 0) {
        s.env().purges().undo(s.between(at + 1, incident.damagedAt - 1), purge);
      }
    }
  }
}
