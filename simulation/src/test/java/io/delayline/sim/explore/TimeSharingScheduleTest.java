package io.delayline.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeSharingScheduleTest {
  private static final TestMethod GENERATOR =
      new TestMethod(TimeSharingSchedule.GENERATOR, "random", "");
  private static final TestMethod FAST = new TestMethod("A", "fast", "");
  private static final TestMethod UNSEEDED = new TestMethod("A", "unseeded", "");
  private static final TestMethod SLOW = new TestMethod("B", "slow", "");

  private long now;

  @Test
  void givesHalfOfTheTimeToTheGeneratorAndSharesTheRest() {
    List<TestMethod> runs = runFor1000Seconds(GENERATOR, FAST, SLOW, UNSEEDED);

    assertThat(Collections.frequency(runs, GENERATOR)).isBetween(490, 510);
    assertThat(Collections.frequency(runs, FAST)).isBetween(240, 260);
    assertThat(Collections.frequency(runs, SLOW)).isBetween(24, 26);
    assertThat(runs).containsOnlyOnce(UNSEEDED);
  }

  @Test
  void startsWithEachFamilyAndThenEachMethod() {
    List<TestMethod> runs = runFor1000Seconds(FAST, UNSEEDED, SLOW);

    assertThat(runs.subList(0, 2)).contains(SLOW);
    assertThat(runs.subList(0, 3)).doesNotHaveDuplicates();
  }

  private List<TestMethod> runFor1000Seconds(TestMethod... methods) {
    var schedule = new TimeSharingSchedule(List.of(methods), Duration.ofSeconds(1_000), () -> now);
    List<TestMethod> runs = new ArrayList<>();
    for (var next = schedule.next(); next.isPresent(); next = schedule.next()) {
      TestMethod method = next.get().method();
      runs.add(method);
      now += Duration.ofSeconds(method.equals(SLOW) ? 10 : 1).toNanos();
      schedule.finished(
          next.get(),
          new WorkerResult(WorkerResult.Status.PASSED, !method.equals(UNSEEDED), "", Map.of(), ""));
    }
    return runs;
  }
}
