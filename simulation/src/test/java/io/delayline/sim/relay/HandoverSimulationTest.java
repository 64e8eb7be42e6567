package io.delayline.sim.relay;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.FakeMessageSource;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops, joins and leaves repeat no record, however much work is in flight. */
class HandoverSimulationTest {
  private static final ScenarioConfig INDEXED =
      ScenarioConfig.SCALED.replicas(1).partitions(2).with("CANCEL", "on").with("ID_INDEX", "on");

  @Test
  void aStopDuringABulkCancelRepeatsNoRecord() {
    Scenario s = new Scenario(Seeds.exploredOr(0), INDEXED);
    s.env().faults().awsLatency(20);
    var load = new IdIndexWorkload(s.env());
    for (int i = 0; i < 6_000; i++) {
      int partition = s.random().nextInt(2);
      if (i % 6 == 5) {
        load.messageWithoutId(on(partition, 5), 18);
      } else {
        load.message("id" + i, on(partition, 1), 34);
        load.cancel("id" + i, on(partition, 5));
      }
    }
    s.at(7.5, () -> s.env().fleet().stop("a", 1));

    assertNoDuplicates(s, 40);
  }

  /** Each owner has to pass on what the earlier ones settled behind the waiting cancels. */
  @Test
  void restartsAndJoinsRepeatNoRecordWhileCancelsWaitForTheTable() {
    Scenario s = scenario(INDEXED.replicas(2).partitions(4));
    var load = new IdIndexWorkload(s.env());
    for (int i = 0; i < 600; i++) {
      var at = on(s.random().nextInt(4), 3 + i * 0.04);
      var _ = i % 3 == 0 ? load.cancel("id" + i, at) : load.messageWithoutId(at, i % 5);
    }
    s.failCalls(0, 30, RemoteOperation.PUT_INDEX_ENTRY, CallFault.LOST_REQUEST, 1);
    restartInTurn(s, 6, 12, 18, 24);

    assertNoDuplicates(s, 50);
  }

  /** The second owner commits regularly, but cannot pass the first message either. */
  @Test
  void aCrashRepeatsNoRecordThatThePreviousOwnerSettled() {
    Scenario s = scenario(INDEXED.partitions(1));
    var load = new IdIndexWorkload(s.env());
    load.message("a", on(0, 3), 15);
    for (int i = 0; i < 20; i++) {
      load.messageWithoutId(on(0, 4), 1);
    }
    s.failCalls(0, 40, RemoteOperation.PUT_INDEX_ENTRY, CallFault.THROTTLE, 1);
    restartInTurn(s, 8);
    s.at(30, () -> s.env().fleet().kill("a", 1));

    assertNoDuplicates(s, 70);
  }

  @Test
  void restartsRepeatNoRecordWhileLargePayloadsWaitForTheTable() {
    Scenario s = scenario(INDEXED.replicas(2).partitions(4));
    s.env().catalog().useLargeRecords(4, s.env().table());
    s.stream(300, 3, 0.04, () -> s.between(0, 30));
    s.failCalls(0, 20, RemoteOperation.PUT_CHUNK, CallFault.THROTTLE, 1);
    restartInTurn(s, 6, 12);

    assertNoDuplicates(s, 70);
  }

  /** The batches would take half a minute, and are sent in the order of their due times. */
  @Test
  void aJoinAndAStopRepeatNoRecordOfABacklogForASlowQueue() {
    Scenario s =
        scenario(ScenarioConfig.DEFAULT.replicas(2).partitions(2).with("BUNDLE_BYTES", "1024"));
    s.env().catalog().useRandomValues(600);
    s.stream(1_000, 3, 0, () -> s.between(40, 50));
    s.failCalls(0, 20, RemoteOperation.SEND, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    restartInTurn(s, 5);

    assertNoDuplicates(s, 60);
  }

  /** A batch of rows takes three sends to overflow, which together outlast the handover. */
  @ScenarioTest
  void aJoinStartsNoFurtherSendOfOverflowingRows(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(200, 3, 0, () -> s.between(60, 80));
    s.failCalls(3, 10, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    s.failCalls(3, 20, RemoteOperation.SEND, CallFault.SLOW, 1);
    s.at(
        4.5,
        () -> {
          s.env().fleet().add("b", SimTimeScale.SCALED.config(Map.of()), 0);
          s.env().fleet().start("b");
        });

    run.assertNoViolations(s.allowedLateness(Guarantees.SLOW_HANDOVER).run(100).violations());
  }

  /**
   * The one exception: a write that times out and the send after it can together outlast the
   * handover. The next owner then repeats the records of that send, which a promoter may also read.
   */
  @ScenarioTest
  void aJoinRepeatsOnlyTheSendsThatFollowAFailedWrite(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(200, 3, 0, () -> s.between(25, 30));
    s.failCalls(3, 10, RemoteOperation.PUT_ROWS, CallFault.LOST_RESPONSE, 1);
    s.failCalls(3, 20, RemoteOperation.SEND, CallFault.SLOW, 1);
    s.at(
        4.5,
        () -> {
          s.env().fleet().add("b", SimTimeScale.SCALED.config(Map.of()), 0);
          s.env().fleet().start("b");
        });

    run.assertNoViolations(s.outageEndsAt(30).run(100).violations());
  }

  /** The writes take effect but time out, so the rows are also sent to the queue. */
  @Test
  void aStopDeletesTheRowsThatWentToTheQueueInstead() {
    Scenario s = scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(100, 3, 0, () -> s.between(40, 60));
    s.failCalls(3, 8, RemoteOperation.PUT_ROWS, CallFault.LOST_RESPONSE, 1);
    s.failCalls(3, 15, RemoteOperation.ROLL_BACK_ROW, CallFault.THROTTLE, 1);
    restartInTurn(s, 8);

    assertNoDuplicates(s, 80);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"READ_ROWS", "MOVE_CURSOR", "READ_OBJECT", "READ_CHUNK", "RECEIVE", "DELETE"})
  void aStopDuringPromotionOrTheDrainRepeatsNoRecord(RemoteOperation call) {
    Scenario s =
        scenario(
            ScenarioConfig.SCALED
                .with("S3_BUCKET", call == RemoteOperation.READ_OBJECT ? "bucket" : "")
                .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0"));
    s.env().catalog().useLargeRecords(10, s.env().table());
    s.stream(100, 3, 0, () -> s.between(27, 37));
    s.failCalls(10, 40, RemoteOperation.SEND, CallFault.SLOW_WITHIN_TIMEOUT, 1);
    s.on(
        10,
        call,
        CallPhase.AFTER_EFFECT,
        1,
        process -> {
          s.env().fleet().stop(process.name(), 1);
          return true;
        });

    assertNoDuplicates(s, 60);
    assertThat(s.env().fleet().all()).hasSize(3);
  }

  /** The cancel is deferrable, so only the read-ahead finds it in time. */
  @Test
  void theNextOwnerFinishesACancelThatWasReadAhead() {
    Scenario s = scenario(INDEXED.partitions(1)).withSteadyServices();
    var load = new IdIndexWorkload(s.env());
    s.env().faults().awsLatency(400);
    TrackedRecord message = load.message("a", on(0, 3), 29);
    for (int i = 0; i < 4_000; i++) {
      load.message("bulk" + i, on(0, 6), 86_400);
    }
    load.cancel("a", on(0, 7));
    s.failCalls(7, 12, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
    s.at(9.5, () -> s.env().fleet().stop("a", 0.1));

    SimulationRunner.withoutLogs(() -> s.run(22));

    assertThat(s.env().cancelResults().isCancelled(message)).isTrue();
  }

  /**
   * The cancel lies below the committed read-ahead offset, so only polling finds it. Either replica
   * can own its partition, while the messages of one id keep the index of the other one full.
   */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aBusyReplicaFinishesACancelThatThePreviousOwnerHadPolled(String stopped) {
    Scenario s = scenario(INDEXED.replicas(2)).withSteadyServices();
    var load = new IdIndexWorkload(s.env());
    s.env().faults().awsLatency(600);
    TrackedRecord message = load.message("a", on(1, 3), 70);
    for (int i = 0; i < 4_000; i++) {
      load.message("bulk", on(0, 12 + i * 0.001), 200);
    }
    load.message("deferrable", on(0, 17), 86_400);
    // The poll that assigns the partition can return records, but it does not reach the last
    // cancel.
    load.message("first", on(1, 3), 70);
    load.cancel("first", on(1, 19));
    for (int i = 0; i < FakeMessageSource.MAX_POLL; i++) {
      load.messageWithoutId(on(1, 19.5), 0);
    }
    load.cancel("a", on(1, 20));
    load.messageWithoutId(on(1, 20.5), 0);
    s.failCalls(19, 28, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
    s.at(23, () -> s.env().fleet().stop(stopped, 1_000));

    SimulationRunner.withoutLogs(() -> s.run(63));

    assertThat(s.env().cancelResults().isCancelled(message)).isTrue();
  }

  private static Scenario scenario(ScenarioConfig config) {
    return new Scenario(Seeds.exploredOr(0), config);
  }

  private static void restartInTurn(Scenario s, double... times) {
    for (int i = 0; i < times.length; i++) {
      String name = i % 2 == 0 ? "a" : "b";
      s.at(times[i], () -> s.env().fleet().stop(name, 1));
    }
  }

  private static void assertNoDuplicates(Scenario s, double until) {
    SimulationRunner.withoutLogs(() -> s.run(until));
    assertThat(s.duplicateCount()).isZero();
    assertThat(s.violationsOfTheManual()).isEmpty();
  }
}
