package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.workload.CancelGenerator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that records stay on time while AWS calls keep failing. In the other simulation tests the
 * faults end before lateness is checked; here they never end.
 */
class LivenessSimulationTest {
  private static final double FOREVER = 1e6;
  private static final double RATE = 0.2;

  enum LivenessTiming {
    SCALED,
    DEFAULT;

    ScenarioConfig setup() {
      return this == SCALED ? ScenarioConfig.SCALED : ScenarioConfig.DEFAULT;
    }
  }

  static Set<RemoteOperation> awsOperations() {
    Set<RemoteOperation> operations = EnumSet.allOf(RemoteOperation.class);
    operations.removeAll(RemoteService.KAFKA.operations());
    operations.removeAll(RemoteService.BUCKET.operations()); // see TierSimulationTest

    return operations;
  }

  static Stream<RemoteOperation> awsOperationsAtScaledTimes() {
    return Seeds.isExploring() ? chosenBySeed(awsOperations()) : awsOperations().stream();
  }

  /**
   * A run at default times is slow, so a build has only one. CHANGE_TICK_VISIBILITY is left out: at
   * default times a replica finishes a tick before it would extend it.
   */
  static Stream<RemoteOperation> awsOperationsAtDefaultTimes() {
    Set<RemoteOperation> operations = awsOperations();
    operations.remove(RemoteOperation.CHANGE_TICK_VISIBILITY);
    return Seeds.isExploring() ? chosenBySeed(operations) : Stream.of(RemoteOperation.READ_ROWS);
  }

  private static Stream<RemoteOperation> chosenBySeed(Set<RemoteOperation> operations) {
    int index = new SplittableRandom(Seeds.exploredOr(0)).nextInt(operations.size());
    return operations.stream().skip(index).limit(1);
  }

  @ParameterizedTest
  @MethodSource("awsOperationsAtScaledTimes")
  void staysOnTimeWithOneOperationThrottledAtScaledTimes(RemoteOperation operation) {
    check(seed -> throttleOne(seed, LivenessTiming.SCALED, operation));
  }

  @ParameterizedTest
  @MethodSource("awsOperationsAtDefaultTimes")
  void staysOnTimeWithOneOperationThrottledAtDefaultTimes(RemoteOperation operation) {
    check(seed -> throttleOne(seed, LivenessTiming.DEFAULT, operation));
  }

  private static List<String> throttleOne(
      long seed, LivenessTiming times, RemoteOperation operation) {
    Scenario s = mixedLoad(seed, times);
    s.env().faults().throttleNext(operation);
    s.failCalls(0, FOREVER, operation, CallFault.THROTTLE, RATE);
    if (operation
        == RemoteOperation.ROLL_BACK_ROW) { // only writes with an unknown outcome are rolled back
      s.failCalls(10, 40, RemoteOperation.PUT_ROWS, CallFault.CONNECTION_RESET, 1);
    }
    if (operation == RemoteOperation.PUT_TOPIC_LOG) {
      s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", false));
    }
    if (operation == RemoteOperation.CHANGE_VISIBILITY) { // only undeliverable bundles are released
      s.stream("missing", 10, 5, 3, () -> 5);
    }
    if (operation == RemoteOperation.DELETE_ROWS) { // a second load meets the first one's deletes
      SimTimeScale scale = times.setup().scale();
      s.stream(100, scale.rowRetention() + 10, 0.6, () -> scale.shortDelayMax() + s.between(0, 80));
    }
    List<String> violations = onTimeWithoutDuplicates(s);
    if (s.env().faults().isThrottlePending()) {
      violations.add("the load never called " + operation);
    }
    return violations;
  }

  @ParameterizedTest
  @EnumSource
  void staysOnTimeWithAllOperationsThrottled(LivenessTiming times) {
    check(
        seed -> onTimeWithoutDuplicates(failing(mixedLoad(seed, times), CallFault.THROTTLE, RATE)));
  }

  @ParameterizedTest
  @EnumSource
  void staysOnTimeWithServerErrors(LivenessTiming times) {
    check(seed ->
        onTimeWithoutDuplicates(failing(mixedLoad(seed, times), CallFault.SERVER_ERROR, RATE)));
  }

  @ParameterizedTest
  @EnumSource
  void staysOnTimeWithPartialBatchFailures(LivenessTiming times) {
    check(seed -> {
      Scenario s = mixedLoad(seed, times);
      s.env().faults().addPartial(0, FOREVER, awsOperations(), RATE);
      return onTimeWithoutDuplicates(s);
    });
  }

  /** Receives are excluded: SQS hides the messages of a lost response until their timeout. */
  @ParameterizedTest
  @EnumSource
  void staysOnTimeWithConnectionResets(LivenessTiming times) {
    Set<RemoteOperation> operations = awsOperations();
    operations.removeAll(Set.of(RemoteOperation.RECEIVE, RemoteOperation.RECEIVE_TICK));
    check(seed -> {
      Scenario s = mixedLoad(seed, times);
      s.env().faults().add(0, FOREVER, operations, CallFault.CONNECTION_RESET, RATE);
      return onTime(s);
    });
  }

  /** A hidden tick or assignment blocks its whole FIFO message group. */
  @Test
  void staysOnTimeWhenTickReceivesLoseTheirResponses() {
    check(seed -> {
      Scenario s = new Scenario(seed, ScenarioConfig.DEFAULT);
      s.stream(300, 5, 10, () -> 1_000);
      s.failCalls(0, FOREVER, RemoteOperation.RECEIVE_TICK, CallFault.CONNECTION_RESET, 2 * RATE);
      return onTimeWithoutDuplicates(s);
    });
  }

  @Test
  void staysOnTimeWhenRowQueriesTimeOut() {
    check(seed -> {
      Scenario s = mixedLoad(seed, LivenessTiming.DEFAULT);
      s.failCalls(0, FOREVER, RemoteOperation.READ_ROWS, CallFault.LOST_REQUEST, RATE);
      return onTimeWithoutDuplicates(s);
    });
  }

  /** A bundle that SQS delivers before it is due must not back off past its due time. */
  @Test
  void staysOnTimeWhenRequeueingAnOverflowedBundleFails() {
    check(seed -> {
      Scenario s = new Scenario(seed, ScenarioConfig.DEFAULT);
      s.stream(100, 5, 1, () -> 1_000);
      s.failCalls(0, FOREVER, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
      s.failCalls(0, FOREVER, RemoteOperation.SEND, CallFault.SERVER_ERROR, RATE);
      return onTime(s);
    });
  }

  @ParameterizedTest
  @EnumSource
  void keepsUpWhenMostCallsAreThrottled(LivenessTiming times) {
    check(seed -> runWithin(failing(mixedLoad(seed, times), CallFault.THROTTLE, 0.7), 30));
  }

  @Test
  void catchesUpOnAnHourOfArrearsWhileThrottled() {
    check(seed -> {
      Scenario s = new Scenario(seed, ScenarioConfig.DEFAULT);
      s.stream(400, 5, 0.1, () -> s.between(1_000, 4_000));
      s.failCalls(0, 3_600, RemoteOperation.READ_ROWS, CallFault.THROTTLE, 1);
      return failing(s, CallFault.THROTTLE, RATE)
          .outageEndsAt(3_600 * (1 + Guarantees.PROMOTION_PER_SECOND))
          .run(4_100)
          .violations();
    });
  }

  /** On a new table, every cursor starts 15 minutes behind the first tick's frontier. */
  @Test
  void cursorsOfANewTableReachTheFrontierWhileThrottled() {
    long goal = SimEnvironment.instant(14 * 60).getEpochSecond();
    check(seed -> {
      Scenario s = new Scenario(seed, ScenarioConfig.DEFAULT.shards(0));
      failing(s, CallFault.THROTTLE, RATE).run(90);
      assertThat(s.env().table().checkpoints().cursors().values())
          .isNotEmpty()
          .allMatch(cursor -> cursor.second() >= goal);
      return s.violations();
    });
  }

  /** Neither the write rate limiter nor a circuit breaker may divert the load to SQS. */
  @ParameterizedTest
  @EnumSource(names = {"THROTTLE", "SERVER_ERROR"})
  void keepsParkingAtFullRate(CallFault mode) {
    int records = 6_000;
    check(seed -> {
      Scenario s = failing(new Scenario(seed, ScenarioConfig.DEFAULT), mode, RATE);
      s.stream(records, 5, 0.01, () -> s.between(3_600, 86_400));
      double parked = s.run(70).counterSum(MeterNames.PARKED);
      return parked >= 0.95 * records ? List.of() : List.of("only " + parked + " were parked");
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"THROTTLE", "SERVER_ERROR"})
  void enqueuesABurstWithoutBuildingConsumerLag(CallFault mode) {
    check(seed -> {
      Scenario s = failing(new Scenario(seed, ScenarioConfig.DEFAULT), mode, RATE);
      s.stream(5_000, 5, 0.001, () -> s.between(100, 890));
      long lag = lag(s.run(30));
      return lag == 0 ? List.of() : List.of("the consumer lag is " + lag);
    });
  }

  private static long lag(Scenario s) {
    var topics = s.env().topics();
    return topics.partitions().stream()
        .mapToLong(each -> topics.end(each) - topics.committed(each))
        .sum();
  }

  /** Short, parked, large, cancelled and replaced records, starting from an empty table. */
  private static Scenario mixedLoad(long seed, LivenessTiming times) {
    Scenario s =
        new Scenario(seed, times.setup().shards(0).with("CANCEL", "on").with("ID_INDEX", "t1"));
    double shortDelayMax = times.setup().scale().shortDelayMax();
    s.env().catalog().useLargeRecords(4, s.env().table());
    s.stream("t1", 20, 10, 3, () -> s.between(5, 40));
    s.stream(40, 10, 1.5, () -> s.between(0, 20));
    s.stream(100, 10, 0.6, () -> shortDelayMax + s.between(0, 80));
    new CancelGenerator(s.env(), s.random(), s.lastDue()).generate(true);
    return s;
  }

  private static Scenario failing(Scenario s, CallFault mode, double rate) {
    s.env().faults().add(0, FOREVER, awsOperations(), mode, rate);
    return s;
  }

  private static List<String> onTimeWithoutDuplicates(Scenario s) {
    List<String> violations = onTime(s);
    if (s.duplicateCount() > 0) {
      violations.add(s.duplicateCount() + " duplicates");
    }
    return violations;
  }

  private static List<String> onTime(Scenario s) {
    return runWithin(s, Guarantees.ON_TIME);
  }

  /** The oracles also require that no row, SQS message or uncommitted offset remains. */
  private static List<String> runWithin(Scenario s, double maxLatenessSeconds) {
    return s.allowedLateness(maxLatenessSeconds)
        .run(s.lastDue() + 15 + 2 * maxLatenessSeconds)
        .violations();
  }

  private static void check(LongFunction<List<String>> scenario) {
    Seeds.exploredOrFirst(1)
        .forEach(seed ->
            assertThat(SimulationRunner.withoutLogs(() -> scenario.apply(seed)).stream().limit(3))
                .as("violations with seed %d", seed)
                .isEmpty());
  }
}
