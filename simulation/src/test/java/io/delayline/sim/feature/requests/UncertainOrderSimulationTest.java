package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.ShopLoad;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records without a key reach any partition, and the relay must never guess their order. */
@ExtendWith(MutedLogs.class)
class UncertainOrderSimulationTest {
  enum Request {
    CANCEL,
    REPLACEMENT,
    CANCEL_BY_DUE_TIME
  }

  private final Scenario s =
      new Scenario(Seeds.exploredOr(0), ShopLoad.CONFIG).withSteadyServices();
  private final IdIndexWorkload ids = new ShopLoad(s).ids;

  UncertainOrderSimulationTest() {
    s.env()
        .topics()
        .reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", s.random().nextBoolean()));
  }

  /** Either of two records can be read first. */
  private Placement anyLag(int partition, double created) {
    return new Placement(partition % 4, created, s.random().nextInt(2));
  }

  @ParameterizedTest
  @EnumSource
  void aMessageWithin2SecondsOfARequestInAnotherPartitionIsADeadLetter(Request request) {
    List<TrackedRecord> close = new ArrayList<>();
    List<TrackedRecord> cancelled = new ArrayList<>();
    List<TrackedRecord> arriving = new ArrayList<>();
    List<Integer> distances = List.of(-2_001, -2_000, -776, 0, 101, 2_000, 2_001);
    for (int i = 0; i < 140; i++) {
      String id = "order-" + i;
      int millis = distances.get(i % distances.size());
      double start = 12 + i % 5;
      for (int earlier = i % 9 == 0 ? 25 : 0; earlier > 0; earlier--) {
        ids.cancel(id, on(0, 6));
      }
      TrackedRecord message = ids.messageUntil(id, anyLag(i, start), 50 + 200 * (i % 2));
      (Math.abs(millis) <= 2_000 ? close : millis > 0 ? cancelled : arriving).add(message);
      Placement other = anyLag(i + 1 + i % 3, start + millis / 1000.0);
      switch (request) {
        case CANCEL -> ids.cancel(id, other);
        case REPLACEMENT -> arriving.add(ids.replace(id, other, 30));
        case CANCEL_BY_DUE_TIME -> ids.cancelByDueTime(id, other, 50 + 200 * (i % 2));
      }
    }

    s.run(260);

    assertThat(close).hasSize(100).allMatch(each -> each.hasUnknownOrder && !each.delivered());
    assertThat(cancelled).allMatch(each -> each.rejectedBy.isEmpty() && !each.delivered());
    assertThat(arriving).allMatch(each -> each.rejectedBy.isEmpty() && each.delivered());
    assertThat(s.violations()).isEmpty();
  }

  /** A replacement can reach its partition long before the message that it was sent after. */
  @Test
  void noReplacedMessageOfABurstWithoutKeysArrives() {
    List<TrackedRecord> replaced = new ArrayList<>();
    List<TrackedRecord> replacements = new ArrayList<>();
    List<Double> batchTimes = List.of(10.0, 10.8, 10.3, 10.55);
    for (int i = 0; i < 100; i++) {
      int first = i % 4;
      int second = (first + 1 + i % 3) % 4;
      replaced.add(ids.message("id" + i, on(first, batchTimes.get(first)), 45));
      replacements.add(ids.replace("id" + i, on(second, batchTimes.get(second)), 50));
    }

    s.run(70);

    assertThat(replaced).allMatch(each -> each.hasUnknownOrder && !each.delivered());
    assertThat(replacements).allMatch(TrackedRecord::delivered);
    assertThat(s.violations()).isEmpty();
  }

  /** Each replacement is close to several others, but only the last ones have no later proof. */
  @Test
  void aChainOfReplacementsWithoutKeysLeavesDeadLettersOnlyAtItsEnd() {
    List<TrackedRecord> chain = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      chain.add(ids.replace("session", on(s.random().nextInt(4), 10 + i * 0.45), 60));
    }

    s.run(100);

    assertThat(chain).filteredOn(TrackedRecord::delivered).containsExactly(chain.getLast());
    assertThat(chain.subList(0, 35)).allMatch(each -> each.rejectedBy.isEmpty());
  }

  @Test
  void ofCloseReplacementsOneArrives() {
    List<List<TrackedRecord>> groups = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      List<TrackedRecord> group = new ArrayList<>();
      for (int instance = 0; instance < 2 + i % 2; instance++) {
        double created = 10 + s.random().nextInt(3) * 0.02;
        group.add(ids.replace("id" + i, anyLag(i + instance, created), 50 - created));
      }
      groups.add(group);
    }

    s.run(60);

    for (List<TrackedRecord> group : groups) {
      assertThat(group).filteredOn(TrackedRecord::delivered).hasSize(1);
      assertThat(group).filteredOn(each -> each.hasUnknownOrder).hasSize(group.size() - 1);
    }
  }

  @Test
  void aClearlyLaterCancelLeavesNoDeadLetter() {
    for (double distance : List.of(-0.05, 0.05)) {
      String id = "id" + distance;
      ids.message(id, on(0, 10), 40);
      ids.cancel(id, on(1, 10 + distance));
      ids.cancel(id, on(2, 15));
    }

    s.run(60);

    assertThat(s.env().ledger().entries())
        .allMatch(each -> each.rejectedBy.isEmpty() && !each.delivered());
  }

  @Test
  void aDefinitionCloseToAStopOrAnotherScheduleIsADeadLetter() {
    var series = s.env().series();
    Timetable times = Timetable.every(20, 45).until(80);
    var beforeStop = series.define("a", "t0", anyLag(0, 10), times);
    series.stop("a", "t0", anyLag(1, 10.05));
    series.stop("b", "t0", anyLag(1, 10));
    var afterStop = series.define("b", "t0", anyLag(0, 10.05), times);
    var replaced = series.define("c", "t0", anyLag(0, 10), Timetable.every(30, 45));
    var replacing = series.define("c", "t0", anyLag(1, 10.05), times);
    var equal = series.define("d", "t0", anyLag(0, 10), times);
    var again = series.define("d", "t0", anyLag(1, 10.05), times);

    s.run(90);

    assertThat(List.of(beforeStop, afterStop, replaced))
        .allMatch(each -> each.tracked.hasUnknownOrder && each.outputs.isEmpty());
    assertThat(List.of(replacing, equal, again)).noneMatch(each -> each.tracked.hasUnknownOrder);
    assertThat(replacing.delivered()).containsExactly(45.0, 65.0);
    assertThat(equal.outputs.size() + again.outputs.size()).isEqualTo(2);
    assertThat(new SeriesOracle(s.env()).violations()).isEmpty();
    assertThat(new SeriesOracle(s.env()).wrongCopyCounts()).isEmpty();
  }
}
