package io.delayline.sim.harness.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.SlowCallChains;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a fault excuses only the records that it can delay. */
class DeliveryDeadlinesTest {
  private final SimEnvironment env = new Scenario(0, ScenarioConfig.SCALED).env();

  @ParameterizedTest
  @CsvSource({"TABLE_OUTAGE, 33", "SLOW_CALLS, 5"})
  void troubleWithTheTableExcusesOnlyTheRecordsThatNeedIt(Cause cause, double allowed) {
    env.catalog().useLargeRecords(2, env.table());
    TrackedRecord large = env.produce(5, 5, "t0");
    TrackedRecord small = env.produce(5, 5, "t0");
    List<Disruption> trouble = List.of(new Disruption(cause, 9, 13));

    assertThat(allowedLateness(large, trouble)).isEqualTo(allowed);
    assertThat(allowedLateness(small, trouble)).isEqualTo(Guarantees.ON_TIME);
  }

  @ParameterizedTest
  @CsvSource({"true, 1300, 730", "true, 1500, 2", "false, 1300, 2"})
  void anS3OutageExcusesOnlyTheRecordsThatAreStillInS3(boolean inS3, double from, double allowed) {
    TrackedRecord record = env.produce(5, 1_995, "t0");
    record.wasInTheBucket = inS3;
    var deadlines =
        new DeliveryDeadlines(
            env,
            ScenarioConfig.DEFAULT.with("S3_BUCKET", "bucket"),
            List.of(new Disruption(Cause.BUCKET_OUTAGE, from, 2_700)),
            _ -> 0);

    assertThat(deadlines.allowedLateness(record, false)).isEqualTo(allowed);
  }

  /** The record becomes due just before the last crash. */
  @ParameterizedTest
  @CsvSource({"4, 10, true, 17", "7, 10, true, 35", "7, 10, false, 17", "7, 16, true, 17"})
  void onlyALongChainOfCrashesMakesARecordWaitForCancels(
      int crashes, double gap, boolean cancellable, double afterTheLastCrash) {
    List<Disruption> chain =
        IntStream.range(0, crashes)
            .mapToObj(i -> new Disruption(Cause.CRASH, i * gap, i * gap))
            .toList();
    double last = chain.getLast().to();

    assertThat(new FailureTable(chain).deadline(last - 1, 0, _ -> true, false, cancellable))
        .isEqualTo(last + afterTheLastCrash);
  }

  @Test
  void aFailingTargetExcusesOnlyItsOwnRecords() {
    env.targetFaults().add(9, 13, "t1", TargetFault.RETRIABLE, 1);
    List<Disruption> outages = env.targetFaults().outages().toList();

    assertThat(allowedLateness(env.produce(5, 5, "t1"), outages)).isEqualTo(33);
    assertThat(allowedLateness(env.produce(5, 5, "t0"), outages)).isEqualTo(Guarantees.ON_TIME);
  }

  @Test
  void aSlowSendDoesNotExcuseOtherRecordsWithTheSameDueTime() {
    TrackedRecord sent = env.produce(5, 5, "t0");
    TrackedRecord other = env.produce(5, 5, "t0");
    var source =
        new SourceRecord(new RecordOrigin("delay", 0, 0), sent.created, null, null, List.of());
    var message =
        new DelayedMessage(
            source, new DeliveryTarget("t0", null), new MessageId(sent.id, sent.due));
    env.ledger().noteSlowSend(message, 0.5);

    assertThat(allowedLateness(sent, List.of())).isEqualTo(Guarantees.ON_TIME + 0.5);
    assertThat(allowedLateness(other, List.of())).isEqualTo(Guarantees.ON_TIME);
  }

  @ParameterizedTest
  @CsvSource({"READ_CHUNK, 1.2, 1", "READ_CHUNK, 1.3, 0", "SEND, 1.3, 1", "SEND, 1.4, 0"})
  void onlyACallThatWaitedForAnotherContinuesItsChain(
      RemoteOperation second, double start, int chains) {
    List<Disruption> noted = new ArrayList<>();
    var calls = new SlowCallChains(noted::add);

    calls.onCall(RemoteOperation.PUT_CHUNK, 0, 1.2);
    calls.onCall(second, start, start + 1.2);

    assertThat(noted).hasSize(chains);
  }

  @ParameterizedTest
  @CsvSource({"0.4, 0", "0.6, 1"})
  void aChainNeedsTwoSlowCallsButNoMinimumLength(double second, int chains) {
    List<Disruption> noted = new ArrayList<>();
    var calls = new SlowCallChains(noted::add);

    calls.onCall(RemoteOperation.READ_MARKERS, 0, 1.3);
    calls.onCall(RemoteOperation.READ_MARKERS, 1.3, 1.3 + second);

    assertThat(noted).hasSize(chains);
  }

  @ParameterizedTest
  @CsvSource({"0.1, 1", "0.4, 0", "0.6, 2"})
  void aCallThatIsAlmostSlowEndsAChain(double second, int chains) {
    List<Disruption> noted = new ArrayList<>();
    var calls = new SlowCallChains(noted::add);

    calls.onCall(RemoteOperation.READ_MARKERS, 0, 0.6);
    calls.onCall(RemoteOperation.READ_MARKERS, 0.6, 0.6 + second);
    calls.onCall(RemoteOperation.READ_MARKERS, 0.6 + second, 1.5 + second);

    assertThat(noted).hasSize(chains);
  }

  @ParameterizedTest
  @CsvSource({"1.15, 1", "1.5, 0"})
  void aChainFollowsARecordThatAnotherReplicaReceivesAtOnce(double receivedAt, int chains) {
    List<Disruption> noted = new ArrayList<>();
    var sender = new SlowCallChains(noted::add);
    var receiver = new SlowCallChains(noted::add);

    sender.onCall(RemoteOperation.PUT_INDEX_ENTRY, 0, 1);
    receiver.resume(sender.leadingTo(RemoteOperation.SEND, 1.1).orElseThrow(), receivedAt);
    receiver.onCall(RemoteOperation.RAISE_WATERMARK, receivedAt, receivedAt + 1.3);

    assertThat(noted).hasSize(chains);
  }

  @ParameterizedTest
  @CsvSource({"true, 80", "false, 32"})
  void anSqsOutageDelaysACancelOnlyIfNoReplicaHasStarted(boolean allRestart, double appliedBy) {
    var s = new Scenario(0, ScenarioConfig.SCALED.replicas(2));
    HangingService.QUEUE.hang(s, 20, 50, "t0");
    s.at(21, () -> s.env().fleet().kill("a", 1));
    if (allRestart) {
      s.at(25, () -> s.env().fleet().kill("b", 1));
    }
    TrackedRecord request = s.env().produce(30, 60, "t0");
    s.run(40);
    var outage = new Disruption(Cause.QUEUE_OUTAGE, 20, 50);

    assertThat(
            new DeliveryDeadlines(s.env(), ScenarioConfig.SCALED, List.of(outage), _ -> 0)
                .appliedBy(request, false))
        .isEqualTo(appliedBy);
  }

  @Test
  void theDuplicateOfAPurgedRecordIsNotLateAfterAnUndo() {
    var s = new Scenario(0, ScenarioConfig.SCALED.replicas(1));
    TrackedRecord record = s.env().produce(5, 25, "t0");
    s.env().purges().undo(32, s.env().purges().add(6, "t0", 4, 6));
    s.failCalls(29, 60, RemoteOperation.DELETE, CallFaultSchedule.CallFault.THROTTLE, 1);
    s.at(33, () -> s.env().fleet().kill("a", 1));
    s.run(90);
    var deadlines = new DeliveryDeadlines(s.env(), ScenarioConfig.SCALED, List.of(), _ -> 0);

    assertThat(deadlines.late()).isEmpty();
    record.allowedDuplicates = 0;
    assertThat(deadlines.late()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"5, 10, 65", "5, 60, 30", "50, 10, 2"})
  void aScriptAllowsCatchingUpOnlyForRecordsFromBeforeTheRecovery(
      double created, double delay, double allowed) {
    TrackedRecord record = env.produce(created, delay, "t0");

    assertThat(new ScriptedBounds(50, 30, 2).allowedLateness(record)).isEqualTo(allowed);
  }

  @Test
  void aScriptCanBeStricterThanTheManual() {
    var s = new Scenario(0, ScenarioConfig.SCALED.replicas(1));
    s.produce(0, 5, 0);

    assertThat(s.run(20).violations()).isEmpty();
    assertThat(s.allowedLateness(0).violations()).singleElement().asString().startsWith("late");
  }

  private double allowedLateness(TrackedRecord record, List<Disruption> disruptions) {
    return new DeliveryDeadlines(env, ScenarioConfig.SCALED, disruptions, _ -> 0)
        .allowedLateness(record, false);
  }
}
