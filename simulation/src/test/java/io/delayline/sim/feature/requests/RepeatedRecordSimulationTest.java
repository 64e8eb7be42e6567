package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.SourceLog;
import io.delayline.relay.intake.FakeDelayTopics;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.DeliveryDeadlines;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.ShopLoad;
import io.delayline.sim.harness.workload.TeamLoad;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An outbox writes its records again after a crash, in order and with new timestamps. The relay
 * cannot tell such a repeat from an undo until it has read the next record.
 */
@ExtendWith(MutedLogs.class)
class RepeatedRecordSimulationTest {
  private static final double DUE = 100;
  private static final double MOVED_TO = 240;
  private static final double END = 300;

  /** When the records are written, relative to the due time. The last 5 s before it are a limit. */
  private static final List<Double> LATE_BY = List.of(-60.0, -36.0, -20.0, -8.0, 2.0, 90.0);

  /** How far apart the repeated records are. Those of one batch have the same timestamp. */
  private static final List<Double> GAPS = List.of(0.0, 0.02, 9.0);

  enum Relay {
    RUNNING,
    DOWN_AFTER_THE_ORIGINALS,
    DOWN_THROUGHOUT,
    CRASHING,
    THROTTLED
  }

  private final Scenario s = new Scenario(Seeds.exploredOr(0), ShopLoad.CONFIG);
  private final ShopLoad shop = new ShopLoad(s);
  private final IdIndexWorkload ids = shop.ids;
  private final List<TrackedRecord> dropped = new ArrayList<>();
  private final List<TrackedRecord> arriving = new ArrayList<>();

  RepeatedRecordSimulationTest() {
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", false));
  }

  @ParameterizedTest
  @EnumSource
  void aRepeatedMessageStaysCancelledOrMoved(Relay relay) {
    for (double late : LATE_BY) {
      for (double gap : GAPS) {
        repeatCancel(DUE + late, gap);
        repeatMoves(DUE + late, gap, 1);
        repeatMoves(DUE + late, gap, 2);
      }
    }

    run(relay);

    assertThat(dropped).filteredOn(TrackedRecord::delivered).isEmpty();
    assertThat(arriving).allMatch(TrackedRecord::delivered);
    assertThat(violations()).isEmpty();
  }

  private void repeatCancel(double at, double gap) {
    String id = shop.newId();
    int partition = s.random().nextInt(4);
    dropped.add(ids.messageUntil(id, on(partition, 5), DUE));
    ids.cancel(id, on(partition, 6));
    dropped.add(ids.messageUntil(id, inOrder(partition, at), DUE));
    ids.cancel(id, inOrder(partition, at + gap));
  }

  /** The first move goes to a time that is as close as the original's. */
  private void repeatMoves(double repeatAt, double gap, int moves) {
    String id = shop.newId();
    int partition = s.random().nextInt(4);
    List<Double> dueTimes = moves == 1 ? List.of(DUE, MOVED_TO) : List.of(DUE, DUE + 0.5, MOVED_TO);
    for (double at : List.of(5.0, repeatAt)) {
      for (int i = 0; i < dueTimes.size(); i++) {
        TrackedRecord record =
            ids.replaceUntil(id, inOrder(partition, at + i * gap), dueTimes.get(i));
        (at == repeatAt && i == moves ? arriving : dropped).add(record);
      }
    }
  }

  /** A marker that covered later records would lose each of these. */
  @ParameterizedTest
  @EnumSource
  void aMessageThatOnlyLooksLikeARepeatArrives(Relay relay) {
    for (double late : List.of(-60.0, -20.0, -11.0, -8.0, -3.0, 2.0, 90.0)) {
      String undone = shop.newId();
      dropped.add(ids.messageUntil(undone, on(0, 5), DUE));
      ids.cancel(undone, on(0, 6));
      arriving.add(ids.messageUntil(undone, on(0, DUE + late), DUE));

      String movedBack = shop.newId();
      dropped.add(ids.replaceUntil(movedBack, on(1, 5), DUE));
      dropped.add(ids.replaceUntil(movedBack, on(1, 6), MOVED_TO));
      arriving.add(ids.replaceUntil(movedBack, on(1, DUE + late), DUE));

      String sameTime = shop.newId();
      ids.replaceUntil(sameTime, on(2, 5), DUE);
      arriving.add(ids.replaceUntil(sameTime, on(2, DUE + late), DUE));

      String repeatedUndo = shop.newId();
      for (double at : List.of(5.0, DUE + late)) {
        ids.messageUntil(repeatedUndo, inOrder(3, at), DUE);
        ids.cancel(repeatedUndo, inOrder(3, at));
        TrackedRecord undo = ids.messageUntil(repeatedUndo, inOrder(3, at), DUE);
        if (at > 5) {
          arriving.add(undo);
        }
      }
    }

    run(relay);

    assertThat(arriving).filteredOn(each -> !each.delivered()).isEmpty();
    assertThat(dropped).filteredOn(TrackedRecord::delivered).isEmpty();
    assertThat(violations()).isEmpty();
  }

  @Test
  void anUndoWaitsAtMost18SecondsAndRaisesNoAlarm() {
    s.withSteadyServices();
    for (double at = DUE - 39; at < DUE + 30; at += 0.7) {
      String id = shop.newId();
      ids.messageUntil(id, on(0, 5), DUE);
      ids.cancel(id, on(0, 6));
      arriving.add(ids.messageUntil(id, on(0, at), DUE));
    }
    List<TrackedRecord> others = new ArrayList<>(shop.probes(0, DUE - 40, DUE + 20));

    s.run(DUE + 60);

    Instant early = SimEnvironment.instant(DUE - Guarantees.PUNCTUAL_REPEAT);
    assertThat(Scenario.maxLateness(arriving)).isLessThan(Guarantees.REPEAT_WAIT);
    others.addAll(arriving.stream().filter(undo -> undo.created.isBefore(early)).toList());
    assertThat(Scenario.maxLateness(others)).isLessThan(Guarantees.ON_TIME);
    assertThat(s.counterSum(MeterNames.LATE)).isZero();
  }

  /** With steady traffic, a reading of the end offsets is proved only by a later one. */
  @Test
  void anUndoInABusyTopicLeavesTheUsualTimeForItsDelivery() {
    s.withSteadyServices();
    shop.orders(DUE, DUE + 50, 20, 60, 1);
    for (double at = DUE + 1; at < DUE + 30; at += 0.3) {
      String id = shop.newId();
      ids.messageUntil(id, on(0, 5), DUE);
      ids.cancel(id, on(0, 6));
      arriving.add(ids.messageUntil(id, on(0, at), DUE));
    }

    s.run(DUE + 55);

    assertThat(Scenario.maxLateness(arriving))
        .isLessThan(Guarantees.REPEAT_WAIT - Guarantees.ON_TIME);
  }

  /** The other target lags too little to delay its own messages. */
  @Test
  void anUndoDoesNotWaitForAnotherTarget() {
    var teams =
        new Scenario(
            Seeds.exploredOr(0),
            ShopLoad.CONFIG
                .with("TOPIC", "delay,billing")
                .with("TOPIC_TARGETS", "delay=t0; billing=invoices"));
    teams.withSteadyServices();
    IdIndexWorkload own = new ShopLoad(teams).ids;
    var billing = new TeamLoad(teams, "billing", "invoices");
    billing.timeouts(DUE, DUE + 40, 1, 60, 20);
    teams.env().stalls().transaction(billing.allPartitions(), DUE + 8, DUE + 40);
    for (double at = DUE - 5; at < DUE + 20; at += 0.7) {
      String id = "undone-" + arriving.size();
      own.messageUntil(id, on(0, 5), DUE - 10);
      own.cancel(id, on(0, 6));
      arriving.add(own.messageUntil(id, on(0, at), DUE - 10));
    }

    teams.run(DUE + 60);

    assertThat(arriving).allMatch(TrackedRecord::delivered);
    assertThat(Scenario.maxLateness(arriving)).isLessThan(Guarantees.REPEAT_WAIT);
  }

  /** Its second is closed, but intake must not report the cancel as applied without its marker. */
  @Test
  void aRepeatWaitsWhileTheMarkerOfItsCancelCannotBeWritten() {
    TrackedRecord repeat = repeatOneCancel(ids);
    s.failCalls(DUE, DUE + 150, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);

    s.run(END);

    assertThat(repeat.delivered()).isFalse();
    assertThat(violations()).isEmpty();
  }

  /** The repeated cancel is still unread when a request in another partition finds the message. */
  @ParameterizedTest
  @CsvSource({"6, true", "9, false", "16, false"})
  void allRequestsForARepeatReportWhatHappensToIt(double secondsLate, boolean arrives) {
    TrackedRecord repeat = repeatOneCancel(ids);
    ids.cancel("order", on(1, DUE + secondsLate));
    FakeDelayTopics topics = s.env().topics();
    s.at(DUE + 9, () -> topics.withhold(ShopLoad.partition(0)));
    s.at(DUE + 25, () -> topics.offer(ShopLoad.partition(0)));

    s.run(END);

    assertThat(repeat.delivered()).isEqualTo(arrives);
    assertThat(resultsFor(repeat, s))
        .containsOnly(arrives ? EventType.TOO_LATE : EventType.CANCELLED);
  }

  /** The next replica does not know that the wait has ended. */
  @Test
  void aRepeatThatTheMaxWaitReleasesIsReportedAsTooLate() {
    var impatient = new Scenario(0, ShopLoad.CONFIG.with("CANCEL_MAX_WAIT", "20s"));
    TrackedRecord repeat = repeatOneCancel(new ShopLoad(impatient).ids);
    FakeDelayTopics topics = impatient.env().topics();
    impatient.at(DUE + 9, () -> topics.withhold(ShopLoad.partition(0)));
    impatient.at(DUE + 150, () -> topics.offer(ShopLoad.partition(0)));
    impatient.at(DUE + 145, () -> impatient.env().fleet().outage(10));

    impatient.run(END);

    assertThat(repeat.delivered()).isTrue();
    assertThat(resultsFor(repeat, impatient)).containsOnly(EventType.TOO_LATE);
  }

  private static List<EventType> resultsFor(TrackedRecord message, Scenario scenario) {
    String origin = message.origin().toString();
    return scenario.env().cancelResults().resultsById().stream()
        .filter(each -> origin.equals(each.properties().get(LifecycleEvent.ORIGIN)))
        .map(LifecycleEvent::kind)
        .toList();
  }

  private static TrackedRecord repeatOneCancel(IdIndexWorkload ids) {
    ids.messageUntil("order", on(0, 5), DUE);
    ids.cancel("order", on(0, 6));
    TrackedRecord repeat = ids.messageUntil("order", on(0, DUE + 5), DUE);
    ids.cancel("order", on(0, DUE + 10));
    return repeat;
  }

  @Test
  void aBulkOfRepeatsRevivesNoMessageAndDelaysNoOtherTarget() {
    s.withSteadyServices();
    int timeouts = 2_000;
    for (double from : List.of(5.0, DUE + 5)) {
      for (int i = 0; i < timeouts; i++) {
        double at = from + 4.0 * i / timeouts;
        TrackedRecord timeout = ids.messageUntil("timeout-" + i, on(i % 4, at), DUE - i % 20);
        s.env().catalog().keepSmall(timeout.number);
        if (i % 5 == 0) {
          arriving.add(timeout);
        } else {
          dropped.add(timeout);
          ids.cancel("timeout-" + i, on(i % 4, at + 1));
        }
      }
    }
    var other = new TeamLoad(s, SimEnvironment.DELAY_TOPIC, "invoices");
    other.timeouts(DUE - 40, DUE + 10, 1, 40, 5);

    s.run(DUE + 70);

    assertThat(dropped).filteredOn(TrackedRecord::delivered).isEmpty();
    assertThat(arriving).allMatch(TrackedRecord::delivered);
    assertThat(Scenario.maxLateness(other.kept())).isLessThan(Guarantees.ON_TIME);
    assertThat(other.violationsOfResults()).isEmpty();
    assertThat(violations()).isEmpty();
  }

  @Test
  void theUndoOfACancelByDueTimeDoesNotWait() {
    s.withSteadyServices();
    ids.messageUntil("order", on(0, 5), DUE);
    ids.cancelByDueTime("order", on(0, 6), DUE);
    TrackedRecord undo = ids.messageUntil("order", on(0, DUE - 6), DUE);

    s.run(DUE + Guarantees.ON_TIME);

    assertThat(undo.delivered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true, 2, 18", "true, -6, 16", "true, -3, 2", "true, -41, 2", "false, 2, 2"})
  void theOracleExcusesOnlyTheUndoThatWaits(boolean byId, double late, double allowed) {
    s.withSteadyServices();
    ids.messageUntil("order", on(0, 5), DUE);
    if (byId) {
      ids.cancel("order", on(0, 6));
    } else {
      ids.cancelByDueTime("order", on(0, 6), DUE);
    }
    TrackedRecord undo = ids.messageUntil("order", on(0, DUE + late), DUE);
    s.run(DUE + 30);

    var deadlines = new DeliveryDeadlines(s.env(), ShopLoad.CONFIG, List.of(), _ -> 0);
    assertThat(deadlines.allowedLateness(undo, false)).isCloseTo(allowed, within(0.01));
    assertThat(Scenario.maxLateness(List.of(undo))).isLessThan(allowed);
  }

  /** The other partitions go on, and must not release the repeats of this one. */
  @Test
  void aRepeatWaitsForItsCancelInAStuckPartition() {
    for (int i = 0; i < 10; i++) {
      String id = shop.newId();
      dropped.add(ids.messageUntil(id, on(0, 5), DUE));
      ids.cancel(id, on(0, 6));
      dropped.add(ids.messageUntil(id, on(0, DUE + 5), DUE));
      ids.cancel(id, on(0, DUE + 10));
    }
    List<TrackedRecord> others = shop.probes(1, 10, END - 40);
    FakeDelayTopics topics = s.env().topics();
    s.at(DUE + 9, () -> topics.withhold(ShopLoad.partition(0)));
    s.at(DUE + 150, () -> topics.offer(ShopLoad.partition(0)));

    s.run(END);

    assertThat(others)
        .anyMatch(each ->
            each.due.isAfter(SimEnvironment.instant(DUE + 70))
                && each.firstDeliveredAt().isBefore(SimEnvironment.instant(DUE + 150)));
    assertThat(dropped).filteredOn(TrackedRecord::delivered).isEmpty();
    assertThat(violations()).isEmpty();
  }

  /** Its timestamp is close to the message's, but the message has arrived by then. */
  @Test
  void aCancelFromASlowClockIsNotReportedAsInTime() {
    ids.messageUntil("order", on(0, 5), DUE);
    ids.cancel("order", on(0, 6));
    TrackedRecord undo = ids.messageUntil("order", on(0, DUE + 2), DUE);
    ids.cancel("order", new Placement(0, DUE + 4, 40));

    s.run(DUE + 60);

    assertThat(undo.delivered()).isTrue();
    assertThat(violations()).isEmpty();
  }

  @Test
  void aMessageFromAFastClockDoesNotWaitForItsTimestamp() {
    ids.messageUntil("order", on(0, 5), DUE);
    ids.cancel("order", on(0, 6));
    TrackedRecord undo = ids.messageUntil("order", new Placement(0, DUE + 3_600, -3_620), DUE);

    s.run(DUE + 10);

    assertThat(undo.delivered()).isTrue();
  }

  /** Records with one timestamp reach their partition in the order of these calls. */
  private Placement inOrder(int partition, double at) {
    return new Placement(partition, at, ids.records().size() * 1e-6);
  }

  private void run(Relay relay) {
    switch (relay) {
      case RUNNING -> {}
      case DOWN_AFTER_THE_ORIGINALS -> s.at(30, () -> s.env().fleet().outage(DUE + 100));
      case DOWN_THROUGHOUT -> s.at(2, () -> s.env().fleet().outage(DUE + 128));
      case CRASHING -> {
        s.killOn(DUE - 10, RemoteOperation.PUT_MARKER, CallPhase.BEFORE_REQUEST, 2, 0.2);
        s.killOn(DUE, RemoteOperation.PUT_MARKER, CallPhase.AFTER_EFFECT, 2, 0.2);
      }
      case THROTTLED ->
          s.failCalls(DUE - 30, DUE + 110, RemoteOperation.PUT_MARKER, CallFault.THROTTLE, 1);
    }
    s.run(END + 60);
  }

  private List<String> violations() {
    List<String> violations = s.violationsExceptLateness();
    violations.addAll(
        new IdIndexOracle(
                ids.records(),
                s.env().cancelResults().resultsById(),
                Instant.MIN,
                Comparator.comparingLong(record -> record.offset))
            .violations());
    return violations;
  }
}
