package io.delayline.sim.relay.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Bundle;
import io.delayline.model.RejectReason;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that malformed ticks and rows block nothing and never circulate, that no row is discarded,
 * and that each tick has one scheduler.
 */
public class MalformedDataSimulationTest {

  private static List<String> expect(
      List<String> violations, String description, double actual, double expected) {
    List<String> all = new ArrayList<>(violations);
    if (actual != expected) {
      all.add("%s: %.0f instead of %.0f".formatted(description, actual, expected));
    }
    return all;
  }

  /**
   * Malformed ticks and an assignment for a nonexistent shard precede valid messages in their
   * groups. Each is deleted, each malformed tick is counted once, and ticks continue.
   */
  @ScenarioTest
  void discardsMalformedTicks(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3));
    s.stream(60, 1, 1, () -> s.between(15, 60));
    List<String> bodies =
        List.of("garbage", "{\"tick\":\"x\"}", "[]", "{\"tick\":1,\"shard\":-1}", "{}");
    for (int i = 0; i < bodies.size(); i++) {
      OutgoingTick garbage = new OutgoingTick("tick", "garbage-" + i, bodies.get(i));
      s.at(14.9 + 5 * i, () -> s.injectTick(garbage));
    }
    OutgoingTick nowhere =
        new OutgoingTick("shard-1", "nowhere", "{\"tick\":1767225600000,\"shard\":99}");
    s.at(20, () -> s.injectTick(nowhere));
    run.assertNoViolations(
        expect(
            s.run().violations(),
            "garbage",
            s.counterSum(MeterNames.TICKS_GARBAGE),
            bodies.size()));
  }

  /**
   * Malformed items share a due second with valid rows. Each is dead-lettered once, the cursor
   * advances, and the valid rows are on time.
   */
  @ScenarioTest
  void deadLettersMalformedRows(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1));
    s.env().deadLetters().expect(RejectReason.UNREADABLE);
    s.stream(60, 1, 0.5, () -> s.between(30, 60));
    for (int i = 0; i < 3; i++) {
      RowPartitionKey key = new RowPartitionKey(EventScheduler.START.getEpochSecond() + 50 + i, 0);
      String sortKey = "delay-0-0 #" + i;
      s.at(10, () -> s.env().table().editor().putRow(key, sortKey, "x".getBytes(UTF_8)));
    }
    List<String> violations = s.run().violations();
    run.assertNoViolations(
        expect(violations, "dead letters", s.env().ledger().unknownDeadLetters(), 3));
  }

  /**
   * A row with a newer bundle version is promoted unchanged and stays in SQS for a newer replica.
   * All other records are on time.
   */
  @ScenarioTest
  void keepsARowOfANewerVersion(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1));
    s.stream(60, 1, 0.5, () -> s.between(30, 60));
    Instant due = EventScheduler.START.plusSeconds(50);
    Bundle newer = new Bundle(new byte[] {Bundle.VERSION + 1, 1, 2, 3});
    ParkedRow row =
        new ParkedRow(
            new RowPartitionKey(due.getEpochSecond(), 0),
            "newer",
            due,
            1,
            newer,
            due.plusSeconds(9_999),
            1);
    s.at(10, () -> s.env().table().rows().put(List.of(row)));
    List<String> violations =
        s.run().violations().stream().filter(v -> !v.startsWith("left in the queue: 1 ")).toList();
    List<String> all = expect(violations, "left", s.env().queue().size(), 1);
    run.assertNoViolations(expect(all, "dead letters", s.env().ledger().unknownDeadLetters(), 0));
  }

  /**
   * SQS permanently rejects two parked records, whatever their size. Their rows are dead-lettered,
   * and the shard's other rows are on time.
   */
  @ScenarioTest
  void deadLettersRowsThatSqsPermanentlyRejects(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.shards(1).with("BUNDLE_BYTES", "1024"));
    s.stream(40, 1, 1.5, () -> s.between(30, 80));
    s.env().rejectPermanently(List.of(10, 25));
    List<String> violations = s.run().violations();
    long rejected =
        s.env().ledger().entries().stream().filter(e -> !e.rejectedBy.isEmpty()).count();
    run.assertNoViolations(expect(violations, "rejected", (double) rejected, 2));
  }

  /** Five replicas post each tick. One of them schedules it, and each shard is assigned once. */
  @ScenarioTest
  public void schedulesEachTickOnce(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(5));
    s.stream(40, 1, 1.5, () -> s.between(30, 40));
    List<String> violations = s.run(202).violations();
    double ticks = 1 + 200 / 5;
    List<String> all =
        expect(violations, "schedulers", s.counterSum(MeterNames.TICKS_RECEIVED), ticks);
    run.assertNoViolations(
        expect(all, "promoters", s.counterSum(MeterNames.ASSIGNMENTS_RECEIVED), 4 * ticks));
  }

  /**
   * A scheduler is killed while assigning shards, and a promoter while reading. Other replicas take
   * over without unexplained duplicates.
   */
  @ScenarioTest
  void recoversFromASchedulerCrash(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(5));
    s.stream(200, 1, 0.3, () -> s.between(22, 40));
    s.on(
        9,
        RemoteOperation.RAISE_FRONTIER,
        CallPhase.AFTER_EFFECT,
        2,
        process -> s.env().fleet().kill(process, 20));
    s.killOn(30, RemoteOperation.READ_ROWS, CallPhase.ON_RESPONSE, 2, 0.3);
    List<String> violations = s.run().violationsOfTheManual();
    double late = Scenario.maxLateness(s.env().ledger().entries());
    if (late > Guarantees.FAILOVER) {
      violations.add("late: by %.1f s".formatted(late));
    }
    run.assertNoViolations(violations);
  }
}
