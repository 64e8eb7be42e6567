package io.delayline.sim.feature;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.RejectReason;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.sim.combined.CombinedSettings;
import io.delayline.sim.combined.RandomFaultInjector;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows "Turning features on and off" in docs/operator/deployment.md under load. Each deployment
 * restarts one replica after the other, so that both configurations run side by side.
 */
@ExtendWith(MutedLogs.class)
class RolloutSimulationTest {
  private static final ScenarioConfig OFF = ScenarioConfig.SCALED;
  private static final ScenarioConfig INDEX_ON = OFF.with("CANCEL", "on").with("ID_INDEX", "on");
  private static final ScenarioConfig UNSET =
      OFF.with("CANCEL", SimTimeScale.UNSET).with("ID_INDEX", SimTimeScale.UNSET);

  /** Free objects send even the few small records of a simulation through S3. */
  private static final ScenarioConfig TIER_ON =
      OFF.with("S3_BUCKET", "bucket").with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");

  private static final ScenarioConfig TIER_READ = TIER_ON.with("S3_WRITES", "off");
  private static final ScenarioConfig BURSTS_ON = OFF.with("BURST_QUEUE", "bursts");
  private static final ScenarioConfig BURSTS_DRAINING = BURSTS_ON.with("BURST_WRITES", "off");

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
    return wrongResults(s, load, Instant.MIN);
  }

  /** A message that a former replica has read is not in the index, and so has no result. */
  private static List<String> wrongResults(Scenario s, IdIndexWorkload load, Instant indexedFrom) {
    return new IdIndexOracle(load.records(), s.env().cancelResults().resultsById(), indexedFrom)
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

    List<TrackedRecord> meanwhile = new ArrayList<>();
    for (int delay = 11; delay < 20; delay++) { // Enough bundles for the old replica to get some.
      meanwhile.addAll(writeAndCancel(s, byId, delay));
    }
    deploy(s, INDEX_ON);
    List<TrackedRecord> afterwards = writeAndCancel(s, byId, 15);
    TrackedRecord moved = byDueTime.move("old", on(0, 75), 100, 110);

    assertThat(s.run(125).violations()).isEmpty();
    assertThat(wrongResults(s, byId, SimEnvironment.instant(10 + MIXED + 1))).isEmpty();
    assertThat(meanwhile).map(TrackedRecord::delivered).contains(true, false);
    assertThat(afterwards).noneMatch(TrackedRecord::delivered);
    assertThat(List.of(unindexed, moved))
        .map(TrackedRecord::delivered)
        .containsExactly(false, true);
  }

  @Test
  void aRequestAfterTheDeploymentWaitsForAnUnavailableTable() {
    Scenario s = running(OFF);
    var load = new IdIndexWorkload(s.env());
    restart(s, "a", 10, INDEX_ON);
    s.at(20, () -> s.env().fleet().stop("b", 1e6));
    var calls = RemoteOperation.RemoteService.TABLE.operations();
    s.env().faults().add(19, 40, calls, CallFault.THROTTLE, 1);
    TrackedRecord message = load.message("a", on(0, 25), 60);
    load.cancel("a", on(0, 26));

    s.run(100);

    assertThat(message.delivered()).isFalse();
    assertThat(s.env().cancelResults().resultsById())
        .map(LifecycleEvent::kind)
        .containsExactly(EventType.CANCELLED);
  }

  /** A request is either rejected, or its result is true, whatever fails during the deployment. */
  @ScenarioTest
  void turnsCancellationOnDuringFaults(ScenarioRun run) {
    Scenario s = run.scenario(OFF).run(5);
    s.env().deadLetters().expect(RejectReason.BAD_HEADER);
    var load = new IdIndexWorkload(s.env());
    for (double at = 6; at < 70; at += s.between(0, 0.5)) {
      String id = "id" + load.records().size();
      int partition = s.random().nextInt(4);
      load.message(id, on(partition, at), s.between(6, 40));
      load.cancel(id, on(partition, at + s.between(0.01, 15)));
    }
    restart(s, "a", s.between(6, 20), INDEX_ON);
    double lastRestart = s.between(20, 50);
    s.at(lastRestart, () -> restart(s, "b", lastRestart, INDEX_ON));
    var settings = new CombinedSettings(Set.of(), 20_000, INDEX_ON);
    var faults = new RandomFaultInjector(s, settings, s.random()).forIncident();
    faults.injectFrom(s.between(6, 55));

    s.run(Math.max(faults.end(), 110) + 2 * Guarantees.ABANDONED_WAIT);

    List<String> violations = new ArrayList<>(new InvariantChecker(s.env()).lost());
    // A message of a former replica is not in the index, so its request has no result for it.
    wrongResults(s, load).stream()
        .filter(text -> !text.startsWith("no result"))
        .forEach(violations::add);
    run.assertNoViolations(violations);
  }

  @Test
  void noSettingRevivesACancelledMessage() {
    for (ScenarioConfig config : List.of(OFF, UNSET, OFF.with("CANCEL", "obey"))) {
      assertThat(cancelledBeforeDeploying(config)).noneMatch(TrackedRecord::delivered);
    }
  }

  @Test
  void unsetSettingsKeepWhatTheTableLastRanWith() {
    for (ScenarioConfig before : List.of(OFF, INDEX_ON)) {
      Scenario s = running(before);
      s.env().deadLetters().expect(RejectReason.BAD_HEADER);
      deploy(s, UNSET);

      List<TrackedRecord> messages = writeAndCancel(s, new IdIndexWorkload(s.env()), 15);

      assertThat(s.run(90).violations()).isEmpty();
      assertThat(messages).allMatch(message -> message.delivered() == before.equals(OFF));
    }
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
    Scenario s = running(OFF).allowedLateness(MIXED);
    s.stream(400, 6, 0.25, () -> s.between(10, 130));

    deploy(s, TIER_ON);
    deploy(s, TIER_READ);
    int puts = s.env().bucket().puts();
    s.run(s.lastDue() + 30);
    deploy(s, OFF);

    assertThat(s.violations()).isEmpty();
    assertThat(s.duplicateCount()).isZero();
    assertThat(s.env().bucket().puts()).isPositive().isEqualTo(puts);
  }

  @Test
  void raisesAndLowersTheBundleSize() {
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

  @Test
  void turnsTheBurstQueueOnAndOff() {
    Scenario s = running(OFF);

    assertThat(burstSendsWhileDeploying(s, BURSTS_ON)).isPositive();
    assertThat(burstSendsWhileDeploying(s, BURSTS_DRAINING)).isPositive();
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
