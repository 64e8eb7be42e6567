package io.delayline.sim.feature;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.model.RejectReason;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows "Turning features on and off" in docs/deployment.md under load. Each deployment restarts
 * one replica after the other, so that both configurations run side by side.
 */
@ExtendWith(MutedLogs.class)
class RolloutSimulationTest {
  private static final ScenarioConfig OFF = ScenarioConfig.SCALED;
  private static final ScenarioConfig CANCEL_OBEY = OFF.with("CANCEL", "obey");
  private static final ScenarioConfig INDEX_FIRST_STEP = CANCEL_OBEY.with("ID_INDEX", "on");
  private static final ScenarioConfig INDEX_ON = INDEX_FIRST_STEP.with("CANCEL", "on");

  /** Free objects send even the few small records of a simulation through S3. */
  private static final ScenarioConfig TIER_ON =
      OFF.with("S3_BUCKET", "bucket").with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");

  private static final ScenarioConfig TIER_FIRST_STEP = TIER_ON.with("S3_WRITES", "off");
  private static final ScenarioConfig BURSTS_ON = OFF.with("BURST_QUEUE", "bursts");
  private static final ScenarioConfig BURSTS_FIRST_STEP = BURSTS_ON.with("BURST_WRITES", "off");

  /** The seconds for which a deployment runs both configurations, and then only the new one. */
  private static final int MIXED = 25;

  private static final int SETTLED = 5;
  private static final int DEPLOYMENT = MIXED + SETTLED;

  private static Scenario running(ScenarioConfig config) {
    return new Scenario(Seeds.exploredOr(0), config).allowedLateness(Guarantees.HANDOVER).run(5);
  }

  private static void deploy(Scenario s, ScenarioConfig config) {
    double start = s.env().now();
    restart(s, "a", start, config);
    restart(s, "b", start + MIXED, config);
    s.run(start + DEPLOYMENT);
  }

  private static void restart(Scenario s, String replica, double at, ScenarioConfig config) {
    s.env().fleet().configure(replica, config.scale().config(config.variables()));
    s.at(at, () -> s.env().fleet().stop(replica, 0));
  }

  /** Writes a message every second for one deployment, cancels each, and returns the messages. */
  private static List<TrackedRecord> writeAndCancel(Scenario s, IdIndexWorkload load, int delay) {
    List<TrackedRecord> messages = new ArrayList<>();
    for (int i = 0; i < DEPLOYMENT; i++) {
      double at = s.env().now() + i + 0.1;
      String id = "id" + load.records().size();
      messages.add(load.message(id, on(i % 4, at), delay));
      load.cancel(id, on(i % 4, at + 0.1));
    }
    return messages;
  }

  private static List<String> wrongResults(Scenario s, IdIndexWorkload load) {
    return new IdIndexOracle(load.records(), s.env().cancelResults().resultsById(), Instant.MIN)
        .violations();
  }

  @Test
  void turnsCancellationAndTheIdIndexOn() {
    Scenario s = running(OFF);
    s.env().deadLetters().expect(RejectReason.BAD_HEADER);
    var byDueTime = new IdIndexWorkload(s.env());
    var byId = new IdIndexWorkload(s.env());
    TrackedRecord unindexed = byDueTime.message("old", on(0, 6), 94);
    s.run(10);

    deploy(s, INDEX_FIRST_STEP);
    List<TrackedRecord> duringSecondStep = writeAndCancel(s, byId, 15);
    deploy(s, INDEX_ON);
    List<TrackedRecord> afterwards = writeAndCancel(s, byId, 15);
    TrackedRecord moved = byDueTime.move("old", on(0, 75), 100, 110);

    assertThat(s.run(125).violations()).isEmpty();
    assertThat(wrongResults(s, byId)).isEmpty();
    assertThat(duringSecondStep).map(TrackedRecord::delivered).contains(true, false);
    assertThat(afterwards).noneMatch(TrackedRecord::delivered);
    assertThat(List.of(unindexed, moved))
        .map(TrackedRecord::delivered)
        .containsExactly(false, true);
  }

  @Test
  void withoutTheFirstStepCancelledMessagesAreDelivered() {
    Scenario s = running(OFF);
    var load = new IdIndexWorkload(s.env());
    for (int delay = 11;
        delay < 20;
        delay++) { // Enough bundles for the old replica to receive one.
      writeAndCancel(s, load, delay);
    }

    deploy(s, INDEX_ON);

    assertThat(wrongResults(s.run(55), load)).anyMatch(text -> text.contains("as CANCELLED"));
  }

  @Test
  void cancelsOutlastTheIdIndex() {
    assertThat(cancelledBeforeDeploying(CANCEL_OBEY)).noneMatch(TrackedRecord::delivered);
  }

  @Test
  void cancelsDoNotOutlastCancellation() {
    assertThat(cancelledBeforeDeploying(OFF)).allMatch(TrackedRecord::delivered);
  }

  private static List<TrackedRecord> cancelledBeforeDeploying(ScenarioConfig config) {
    Scenario s = running(INDEX_ON);
    List<TrackedRecord> cancelled = writeAndCancel(s, new IdIndexWorkload(s.env()), 80);
    assertThat(new InvariantChecker(s.run(45).env()).uncommittedOffsets()).isEmpty();

    deploy(s, config);

    assertThat(s.run(125).violations()).isEmpty();
    return cancelled;
  }

  @Test
  void turnsTheS3TierOnAndOff() {
    Scenario s = running(OFF);
    s.stream(400, 6, 0.25, () -> s.between(10, 130));

    deploy(s, TIER_FIRST_STEP);
    assertThat(s.env().bucket().puts()).isZero();
    deploy(s, TIER_ON);
    deploy(s, TIER_FIRST_STEP);
    int puts = s.env().bucket().puts();
    s.run(s.env().now() + 60); // Replicas write the counts of these delays within a minute.
    s.run(SeriesWorkload.seconds(latestCountedMinute(s)) + 60);
    deploy(s, OFF);

    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
    assertThat(s.env().bucket().puts()).isPositive().isEqualTo(puts);
  }

  /** Follows "Copying the cheaper settings" in docs/upgrading.md. */
  @Test
  void copiesTheCheaperSettingsOfTheSmallTemplate() {
    ScenarioConfig second = TIER_ON.with("ID_INDEX", "on").with("CANCEL", "packed");
    Scenario s = running(INDEX_ON);
    var load = new IdIndexWorkload(s.env());
    s.stream(400, 6, 0.25, () -> s.between(10, 130));
    List<TrackedRecord> cancelled = new ArrayList<>();
    for (ScenarioConfig step : List.of(second.with("S3_WRITES", "off"), second)) {
      cancelled.addAll(writeAndCancel(s, load, 80));
      deploy(s, step);
    }
    cancelled.addAll(writeAndCancel(s, load, 80));

    assertThat(s.run(245).violations()).isEmpty();
    assertThat(wrongResults(s, load)).isEmpty();
    assertThat(cancelled).noneMatch(TrackedRecord::delivered);
    assertThat(s.duplicateCount()).isZero();
    assertThat(s.env().bucket().puts()).isPositive();
  }

  /**
   * Follows the same section, and then rolls the setting back. FollowerFetchingIT covers the other
   * new line, which needs a Kafka cluster.
   */
  @Test
  void copiesTheBundleSizeOfTheProductionTemplate() {
    Scenario s = running(TIER_ON);
    s.env().catalog().useRandomValues(1_000);
    s.stream(6_000, 6, 0.01, () -> 40);

    deploy(s, TIER_ON.with("BUNDLE_BYTES", "81920"));
    s.run(50);
    int largest = s.env().queue().bodies().stream().mapToInt(String::length).max().orElseThrow();
    deploy(s, TIER_ON);

    assertThat(largest).isBetween(61_441, 81_920);
    assertThat(s.run(115).violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  /** Returns the time that {@code delayline backlog} shows. */
  private static Instant latestCountedMinute(Scenario s) {
    var minutes = s.env().table().backlog().read(0, Long.MAX_VALUE);
    return BacklogSummary.of(minutes, s.env().scheduler().instant()).last().orElseThrow();
  }

  @Test
  void turnsTheBurstQueueOnAndOff() {
    Scenario s = running(OFF);

    assertThat(burstSendsWhileDeploying(s, BURSTS_FIRST_STEP)).isZero();
    assertThat(burstSendsWhileDeploying(s, BURSTS_ON)).isPositive();
    assertThat(burstSendsWhileDeploying(s, BURSTS_FIRST_STEP)).isPositive();
    s.run(s.env().now() + OFF.scale().shortDelayMax());
    assertThat(s.env().burstQueue().size()).isZero();
    assertThat(burstSendsWhileDeploying(s, OFF)).isZero();

    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
  }

  /** Each replica reads a burst that is due just after the second replica has restarted. */
  private static int burstSendsWhileDeploying(Scenario s, ScenarioConfig config) {
    int before = s.env().burstQueue().calls(QueueCall.SEND);
    s.stream(5_000, s.env().now() + 10, 0, () -> MIXED - 8);
    deploy(s, config);
    return s.env().burstQueue().calls(QueueCall.SEND) - before;
  }
}
