package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.Scenario.maxLateness;
import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.ShopLoad.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.relay.intake.FakeDelayTopics;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.ShopLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long messages wait for partitions that are not read, and what that wait costs. */
@ExtendWith(MutedLogs.class)
class StuckPartitionSimulationTest {
  private static final double START = 20;

  enum Cause {
    OFFLINE,
    UNASSIGNED
  }

  @ParameterizedTest
  @EnumSource
  void theOtherPartitionsAreLateOnlyAtFirst(Cause cause) {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    shop.orders(5, 300, 1, 60, 20);
    List<TrackedRecord> first = shop.probes(1, 5, START + 40);
    List<TrackedRecord> later = shop.probes(1, START + 40, 350);
    List<TrackedRecord> withoutIds = shop.probesWithoutIds(1, 5, 350);
    FakeDelayTopics topics = s.env().topics();
    s.run(START);
    switch (cause) {
      case OFFLINE -> topics.takeOffline(partition(2));
      case UNASSIGNED -> topics.withhold(partition(2));
    }

    s.run(300);
    assertThat(shop.problems()).singleElement().asString().contains("stuck in delay-2");
    topics.unblock(partition(2));
    topics.offer(partition(2));
    s.run(400);

    System.out.printf(
        "Beside a partition that is stuck (%s), messages are %.1f s late.%n",
        cause, maxLateness(first));
    assertThat(maxLateness(first)).isLessThan(Guarantees.STUCK_PARTITION);
    assertThat(maxLateness(later)).isLessThan(Guarantees.ON_TIME);
    assertThat(maxLateness(withoutIds)).isLessThan(Guarantees.ON_TIME);
    assertThat(shop.problems()).isEmpty();
    assertThat(shop.violationsOfResults()).isEmpty();
  }

  /** Kafka aborts a transaction after 15 minutes, unless the brokers allow more. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartitionBehindATransactionIsStuckOnlyAfter16Minutes(boolean restarts) {
    Scenario s = scenario(ShopLoad.CONFIG.replicas(1));
    var shop = new ShopLoad(s);
    double countedFrom = restarts ? 200 : START;
    double stuckAt = countedFrom + Guarantees.STUCK_BEHIND_A_TRANSACTION;
    double end = stuckAt + 120;
    shop.orders(5, end, 0.2, 60, 20);
    List<TrackedRecord> waiting = shop.probes(1, START + 20, START + 50);
    List<TrackedRecord> later = shop.probes(1, stuckAt, end);
    List<TrackedRecord> withoutIds = shop.probesWithoutIds(1, 210, end);
    s.env().stalls().transaction(List.of(partition(2)), START, end);
    if (restarts) {
      s.at(countedFrom, () -> s.env().fleet().stop("a", 0.1));
    }

    s.run(stuckAt - 5);
    assertThat(waiting).noneMatch(TrackedRecord::delivered);
    s.run(stuckAt + Guarantees.AFTER_OUTAGE);
    assertThat(waiting).allMatch(TrackedRecord::delivered);
    assertThat(shop.problems()).singleElement().asString().contains("stuck in delay-2");
    s.run(end + 100);

    assertThat(maxLateness(later)).isLessThan(Guarantees.ON_TIME);
    assertThat(maxLateness(withoutIds)).isLessThan(Guarantees.ON_TIME);
    assertThat(shop.problems()).isEmpty();
    assertThat(shop.violationsOfResults()).isEmpty();
  }

  /** The new replicas learn from the table which seconds were closed without the partition. */
  @ParameterizedTest
  @ValueSource(doubles = {150, 199.5, 200.5, 1e6})
  void aStuckPartitionHoldsItsMessagesUntilItsRequestsAreRead(double restartAt) {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    List<TrackedRecord> kept = new ArrayList<>(shop.probes(2, 90, 170));
    for (int i = 0; i < 30; i++) {
      double delay = 80 + 4 * i;
      String id = shop.newId();
      TrackedRecord byId = shop.ids.message(id, on(2, 5), delay);
      shop.requests.put(
          byId, i % 2 == 0 ? shop.ids.cancel(id, on(2, 30)) : shop.ids.replace(id, on(2, 30), 9));
      TrackedRecord byDueTime = s.env().produce(partition(2), 5, delay, "t0");
      var intent = new CancelIntent(byDueTime, false);
      shop.requests.put(
          byDueTime, CancelGenerator.write(s.env(), partition(2), 30, byDueTime.due, intent));
      kept.add(shop.ids.message(shop.newId(), on(2, 5), delay));
      shop.ids.message(shop.newId(), on(1, 5), delay); // Replicas cache this second's markers.
    }
    s.env().series().define("stopped", "t0", on(2, 5), Timetable.every(20, 100));
    s.env().series().stop("stopped", "t0", on(2, 30));
    s.env().stalls().offline(List.of(partition(2)), START, 200);
    s.at(restartAt, () -> s.env().fleet().stop("a", 0.1));
    s.at(restartAt, () -> s.env().fleet().stop("b", 0.1));

    s.run(199);
    assertThat(kept).noneMatch(TrackedRecord::delivered);
    s.run(200 + Guarantees.AFTER_OUTAGE);

    assertThat(kept).allMatch(TrackedRecord::delivered);
    assertThat(shop.requests.keySet()).noneMatch(TrackedRecord::delivered);
    assertThat(shop.violationsOfResults()).isEmpty();
    assertThat(s.env().cancelResults().violations()).isEmpty();
  }

  @Test
  void aDefinitionInAStuckPartitionKeepsAnEarlierMove() {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    shop.probes(1, 5, 190); // These close the seconds without the partition.
    SeriesWorkload series = s.env().series();
    List<SeriesWorkload.Request> definitions = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      Timetable times = Timetable.every(60, 100 + i).until(150);
      series.define("s" + i, "t0", on(2, 25), times);
      shop.ids.move("s" + i, on(2, 30), 100 + i, 50);
      definitions.add(series.define("s" + i, "t0", on(2, 40), times));
    }
    s.env().stalls().offline(List.of(partition(2)), START, 200);

    s.run(200 + Guarantees.AFTER_OUTAGE);

    assertThat(definitions).allSatisfy(each -> assertThat(each.outputs).isEmpty());
  }

  @Test
  void aDefinitionInAStuckPartitionIgnoresAMoveThatIsTooLate() {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    shop.probes(1, 5, 190); // These close the seconds without the partition.
    SeriesWorkload series = s.env().series();
    Timetable times = Timetable.every(60, 100).until(150);
    series.define("s", "t0", on(1, 10), times);
    shop.ids.move("s", on(2, 30), 100, 50);
    series.stop("s", "t0", on(1, 25));
    SeriesWorkload.Request definition = series.define("s", "t0", on(2, 40), times);
    s.env().stalls().offline(List.of(partition(2)), START, 200);

    s.run(200 + Guarantees.AFTER_OUTAGE);

    assertThat(series.isCancelled("s", SimEnvironment.instant(100))).isFalse();
    assertThat(definition.outputs).hasSize(1);
  }

  @Test
  void aRequestInAStuckPartitionIsTooLateForTheMessageOfAnother() {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    TrackedRecord byId = shop.ids.message("a", on(1, 5), 115);
    shop.ids.cancel("a", on(2, 30));
    TrackedRecord byDueTime = s.env().produce(partition(1), 5, 115, "t0");
    var intent = new CancelIntent(byDueTime, false);
    CancelGenerator.write(s.env(), partition(2), 30, byDueTime.due, intent);
    s.env().stalls().offline(List.of(partition(2)), START, 150);

    s.run(160);

    assertThat(maxLateness(List.of(byId, byDueTime))).isLessThan(Guarantees.ON_TIME);
    assertThat(s.env().cancelResults().allResults())
        .map(LifecycleEvent::kind)
        .containsExactly(EventType.TOO_LATE, EventType.TOO_LATE);
  }

  /** Intake works on each message and on its request at the same time. */
  @Test
  void twoStuckPartitionsThatAreReadAtOnceGiveTrueResults() {
    Scenario s = scenario(ShopLoad.CONFIG.partitions(8));
    var shop = new ShopLoad(s);
    List<TrackedRecord> messages = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      String id = shop.newId();
      messages.add(shop.ids.message(id, on(1, 25), 95 + i));
      shop.ids.cancel(id, on(2, 30));
    }
    s.env().stalls().offline(List.of(partition(1), partition(2)), START, 200);

    s.run(200 + Guarantees.AFTER_OUTAGE);

    for (TrackedRecord message : messages) {
      assertThat(s.env().cancelResults().resultsById())
          .filteredOn(result -> result.delayId().equals(message.id))
          .map(LifecycleEvent::kind)
          .filteredOn(kind -> kind != EventType.NOT_FOUND)
          .as("results of %s", message)
          .containsOnly(message.delivered() ? EventType.TOO_LATE : EventType.CANCELLED);
    }
  }

  @Test
  void withoutTheIdIndexTheKeyDecidesWhetherARequestInAStuckPartitionIsInTime() {
    Scenario s = scenario(ShopLoad.CONFIG.with("ID_INDEX", "off"));
    for (int at = 1; at < 150; at++) {
      s.env().produce(partition(at % 2), at, 1, "t1");
    }
    TrackedRecord held = s.env().produce(partition(2), 5, 115, "t0");
    TrackedRecord elsewhere = s.env().produce(partition(1), 5, 115, "t0");
    for (TrackedRecord message : List.of(held, elsewhere)) {
      CancelGenerator.write(
          s.env(), partition(2), 30, message.due, new CancelIntent(message, false));
    }
    s.env().stalls().offline(List.of(partition(2)), START, 150);

    s.run(170);

    assertThat(List.of(held, elsewhere))
        .filteredOn(TrackedRecord::delivered)
        .containsExactly(elsewhere);
    assertThat(s.env().cancelResults().allResults())
        .map(LifecycleEvent::kind)
        .containsExactlyInAnyOrder(EventType.CANCELLED, EventType.TOO_LATE);
  }

  @Test
  void theLongestWaitAlsoEndsTheWaitForAStuckPartition() {
    Scenario s = scenario(ShopLoad.CONFIG.with("CANCEL_MAX_WAIT", "2m"));
    var shop = new ShopLoad(s);
    TrackedRecord message = shop.ids.message("a", on(2, 5), 95);
    shop.ids.cancel("a", on(2, 30));
    s.env().stalls().offline(List.of(partition(2)), START, 260);

    s.run(300);

    assertThat(maxLateness(List.of(message))).isBetween(120.0, 125.0);
    assertThat(shop.violationsOfResults()).isEmpty();
  }

  /** SQS hides a message for at most 12 hours, and this queue's retention is even shorter. */
  @Test
  void aWaitOutlastsTheLimitsOfSqs() {
    Scenario s =
        scenario(ShopLoad.CONFIG.replicas(1).partitions(1).shards(1).with("TTL_GRACE", "1d"));
    var shop = new ShopLoad(s);
    double end = 13 * 3_600;
    TrackedRecord kept = shop.ids.message("kept", on(0, 5), 1_000);
    shop.requests.put(shop.ids.message("a", on(0, 5), 1_000), shop.ids.cancel("a", on(0, 30)));
    blockAllPartitions(s, end);

    for (double at = 3_599; at < end; at += 3_600) {
      Instant now = s.run(at).env().scheduler().instant();
      Stream.of(ItemKind.values()).forEach(kind -> s.env().table().editor().expire(kind, now));
      s.env().queue().lose(message -> message.sent().isBefore(now.minus(Duration.ofHours(7))));
    }
    assertThat(kept.delivered()).isFalse();
    s.run(end + Guarantees.AFTER_OUTAGE);

    assertThat(kept.appends).hasSize(1);
    assertThat(shop.violationsOfResults()).isEmpty();
  }

  @Test
  void messagesArriveAfterTheLongestWait() {
    Scenario s = scenario(ShopLoad.CONFIG.with("CANCEL_MAX_WAIT", "2m"));
    var shop = new ShopLoad(s);
    TrackedRecord message = shop.ids.message("a", on(0, 5), 95);
    blockAllPartitions(s, 1e6);

    s.run(150);
    assertThat(shop.problems()).singleElement().asString().contains("have been waiting", "delay-0");
    assertThat(
            s.env().fleet().all().getLast().registry().get(MeterNames.CANCEL_WAIT).gauge().value())
        .isBetween(150 - START - Guarantees.TIMELY_REQUEST, 110.0);
    s.run(250);

    assertThat(maxLateness(List.of(message))).isBetween(120.0, 125.0);
    assertThat(shop.problems()).singleElement().asString().contains("cancels may fail");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherReplicaTakesOverTheWaitingMessages(boolean crashes) {
    Scenario s = scenario(ShopLoad.CONFIG.replicas(1));
    TrackedRecord message = new ShopLoad(s).ids.message("a", on(0, 5), 95);
    blockAllPartitions(s, 900);
    s.run(890);
    if (crashes) {
      s.env().fleet().kill("a", 1);
    } else {
      s.env().fleet().stop("a", 1);
    }

    s.run(crashes ? 890 + Guarantees.ABANDONED_WAIT + Guarantees.ON_TIME : 905);

    assertThat(message.appends).hasSize(1);
  }

  /** The failing index writes stand for a replica that is slow until its code is compiled. */
  @Test
  void aSlowNewReplicaDelaysNoMessageAfterADeployment() {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    shop.orders(58, 66, 50, 600, 1);
    List<TrackedRecord> probes =
        IntStream.range(30, 60)
            .mapToObj(at -> shop.ids.message(shop.newId(), on(1, at), ShopLoad.PROBE_DELAY))
            .toList();
    s.at(1, () -> s.env().fleet().kill("b", 59));
    s.run(60.01);
    while (!s.env().fleet().all().getLast().replica().isReady() && s.env().now() < 70) {
      s.run(s.env().now() + 0.01);
    }
    double readyAt = s.env().now();

    s.env().fleet().stop("a", 1e6);
    s.failCalls(readyAt, readyAt + 15, RemoteOperation.PUT_INDEX_ENTRY, CallFault.THROTTLE, 1);
    s.run(120);

    assertThat(readyAt).isLessThan(64);
    assertThat(maxLateness(probes)).isLessThan(Guarantees.ON_TIME);
  }

  @Test
  void aNewReplicaWaitsOnlyBrieflyForALaggingGroup() {
    Scenario s = scenario(ShopLoad.CONFIG);
    s.at(1, () -> s.env().fleet().kill("b", 59));
    blockAllPartitions(s, 1e6);

    s.run(66);

    assertThat(s.env().fleet().all().getLast().replica().isReady()).isTrue();
    assertThat(s.env().topics().memberCount()).isEqualTo(2);
  }

  @Test
  void theFirstReplicaAfterAnOutageJoinsAtOnce() {
    Scenario s = scenario(ShopLoad.CONFIG.replicas(1));
    s.at(1, () -> s.env().fleet().kill("a", 59));
    blockAllPartitions(s, 1e6);

    s.run(61);

    assertThat(s.env().topics().memberCount()).isOne();
  }

  @Test
  void messagesThatWaitFor40MinutesDoNotCircleThroughSqs() {
    int usual = sqsCalls(false);
    int waiting = sqsCalls(true);

    System.out.printf("A wait of 40 minutes takes %d SQS calls instead of %d.%n", waiting, usual);
    assertThat(waiting).isLessThan(3 * usual);
  }

  /** Leaves out the empty receives, which would hide the difference. */
  private static int sqsCalls(boolean waits) {
    Scenario s = scenario(ShopLoad.CONFIG);
    var shop = new ShopLoad(s);
    double end = START + 2_400;
    List<TrackedRecord> messages =
        IntStream.range(60, (int) end)
            .mapToObj(due -> shop.ids.message(shop.newId(), on(due % 4, 5), due - 5))
            .toList();
    var calls = new AtomicInteger();
    for (RemoteOperation operation : RemoteOperation.RemoteService.QUEUE.operations()) {
      s.on(
          0,
          operation,
          CallPhase.AFTER_EFFECT,
          Integer.MAX_VALUE,
          _ -> calls.incrementAndGet() > 0);
    }
    if (waits) {
      blockAllPartitions(s, end);
      s.run(end);
      assertThat(messages).noneMatch(TrackedRecord::delivered);
    }
    s.run(end + Guarantees.AFTER_OUTAGE);
    assertThat(messages).allMatch(message -> message.appends.size() == 1);
    return calls.get();
  }

  private static void blockAllPartitions(Scenario s, double end) {
    FakeDelayTopics topics = s.env().topics();
    s.at(START, () -> topics.partitions().forEach(topics::openTransaction));
    s.at(end, () -> topics.partitions().forEach(topics::unblock));
  }

  private static Scenario scenario(ScenarioConfig config) {
    return new Scenario(Seeds.exploredOr(0), config).withSteadyServices();
  }
}
