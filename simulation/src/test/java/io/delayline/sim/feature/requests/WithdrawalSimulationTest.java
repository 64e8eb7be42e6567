package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static io.delayline.sim.harness.workload.SeriesWorkload.Timetable.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Withdraws messages in every way, while a failure or an undo brings them back. All times are in
 * seconds. Every message is written at 5, and is due at 100.
 */
@ExtendWith(MutedLogs.class)
class WithdrawalSimulationTest {
  enum Comeback {
    READ_AGAIN,
    PROMOTED_AGAIN,
    RECEIVED_AGAIN,
    PURGE_UNDONE
  }

  private static final ScenarioConfig CONFIG =
      ScenarioConfig.SCALED.with("CANCEL", "on").with("ID_INDEX", "on").with("RETRY_SLOW", "95s");

  private final Scenario s = new Scenario(Seeds.exploredOr(0), CONFIG);
  private final IdIndexWorkload load = new IdIndexWorkload(s.env());
  private final SeriesWorkload series = s.env().series();
  private final List<TrackedRecord> withdrawn = new ArrayList<>();
  private final List<TrackedRecord> replacements = new ArrayList<>();
  private final List<Request> ended = new ArrayList<>();
  private final List<Request> continuing = new ArrayList<>();

  @ParameterizedTest
  @EnumSource
  void noWithdrawnMessageComesBack(Comeback comeback) {
    TrackedRecord kept = load.messageUntil("kept", on(0, 5), 100);
    withdrawAt(10); // before intake reads the messages again
    withdrawAt(60);
    purge();
    inject(comeback);

    s.run(260);

    assertThat(withdrawn).noneMatch(TrackedRecord::delivered);
    assertThat(ended).flatMap(Request::delivered).isEmpty();
    assertThat(continuing).allSatisfy(each -> assertThat(each.delivered()).containsOnly(200.0));
    assertThat(replacements).allMatch(TrackedRecord::delivered);
    assertThat(kept.appends).hasSizeGreaterThan(comeback == Comeback.PURGE_UNDONE ? 0 : 1);
    assertThat(s.safetyViolations()).isEmpty();
  }

  /** The replicas crash before they commit, and their successors compute another due time. */
  @ParameterizedTest
  @ValueSource(strings = {"80s", "110s"})
  void aRequestByIdFindsBothCopiesOfARecordWhoseDelayHasChanged(String newDelay) {
    withdrawn.add(load.retry("cancelled", on(0, 5), "slow", 95));
    withdrawn.add(load.retry("replaced", on(0, 5), "slow", 95));
    withdrawn.add(load.replaceWithRetry("replacement", on(0, 5), "slow", 95));
    TrackedRecord kept = load.retry("kept", on(0, 5), "slow", 95);
    load.cancel("cancelled", on(0, 40));
    load.cancel("replacement", on(1, 40));
    replacements.add(load.replace("replaced", on(0, 40), 100));
    ScenarioConfig changed = CONFIG.with("RETRY_SLOW", newDelay);
    s.at(
        14,
        () ->
            List.of("a", "b")
                .forEach(name ->
                    s.env().fleet().configure(name, changed.scale().config(changed.variables()))));
    inject(Comeback.READ_AGAIN);

    s.run(170);

    assertThat(kept.appends).hasSizeGreaterThan(1);
    assertThat(withdrawn).noneMatch(TrackedRecord::delivered);
    assertThat(replacements).allMatch(TrackedRecord::delivered);
  }

  private void inject(Comeback comeback) {
    switch (comeback) {
      case READ_AGAIN -> failUntilACrash(RemoteOperation.COMMIT, 4, 15);
      case PROMOTED_AGAIN -> s.failCalls(70, 90, RemoteOperation.SEND, CallFault.LOST_RESPONSE, 1);
      case RECEIVED_AGAIN -> failUntilACrash(RemoteOperation.DELETE, 90, 110);
      case PURGE_UNDONE -> s.env().purges().undo(80, s.env().purges().add(6, "t0", 0, 70));
    }
  }

  private void failUntilACrash(RemoteOperation call, double from, double to) {
    s.failCalls(from, to, call, CallFault.THROTTLE, 1);
    s.at(to, () -> List.of("a", "b").forEach(name -> s.env().fleet().kill(name, 1)));
  }

  private void withdrawAt(int time) {
    var request = on(0, time);
    load.cancel(message("cancel" + time), request);
    load.cancel(retry("cancelRetry" + time), request);
    load.cancelByDueTime(message("cancelDue" + time), request, 100);
    replacements.add(load.replace(message("replace" + time), request, 150));
    replacements.add(load.replace(retry("replaceRetry" + time), request, 150));
    replacements.add(load.move(message("move" + time), request, 100, 210));
    replacements.add(
        load.moveRetry(
            retry("moveRetry" + time), request, "slow", SimEnvironment.instant(100), 210));

    series.stop(define("stop" + time, ended).id, "t0", request);
    String redefined = define("redefine" + time, ended).id;
    continuing.add(series.define(redefined, "t0", request, every(90, 200).until(250)));
    series.cancel(define("skip" + time, continuing), request, 100);
    replacements.add(load.move(define("moveOne" + time, continuing).id, request, 100, 210));
  }

  private void purge() {
    var purged = new IdIndexWorkload(s.env(), SimEnvironment.DELAY_TOPIC, "t1");
    withdrawn.add(purged.messageWithoutId(on(0, 5), 95));
    withdrawn.add(purged.retry("retry", on(0, 5), "slow", 95));
    ended.add(series.define("series", "t1", on(0, 5), every(100, 100)));
    s.env().purges().add(10, "t1", 5, 5);
  }

  private String message(String id) {
    withdrawn.add(load.messageUntil(id, on(0, 5), 100));
    return id;
  }

  private String retry(String id) {
    withdrawn.add(load.retry(id, on(0, 5), "slow", 95));
    return id;
  }

  private Request define(String id, List<Request> group) {
    Request definition = series.define(id, "t0", on(0, 5), every(100, 100).until(250));
    group.add(definition);
    return definition;
  }
}
