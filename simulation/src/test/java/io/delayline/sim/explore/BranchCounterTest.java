package io.delayline.sim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.engine.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BranchCounterTest {
  static class Sample {
    @Test
    void branches() {
      long seed = Seeds.exploredOr(0);
      if (seed < 0) {
        return;
      }
      try {
        if (seed == 3) {
          throw new IllegalStateException("rare");
        }
      } catch (IllegalStateException e) {
        System.out.println("fallback");
      }
    }
  }

  @Test
  void countsTheRunsOfEachBranch() throws Exception {
    var counter = new BranchCounter();
    TestMethod method = TestMethod.of(Sample.class).getFirst();
    List<String> flags = BranchCounter.jvmFlags(List.of(Sample.class.getPackageName()));
    try (var worker =
        new WorkerProcess(new WorkerProcess.Settings(flags, Duration.ofMinutes(5), _ -> {}))) {
      for (long seed = 0; seed < 5; seed++) {
        counter.add(worker.execute(new SeededRun(method, seed)));
      }
    }

    assertThat(counter.lines(Sample.class))
        .map(line -> line.runs().toString())
        .as("the lines from the first condition to the fallback")
        .containsSequence("[5, 0]", "[0]", "[4, 1]", "[1]", "[1]", "[1]");
  }
}
