package io.delayline.loadtest.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.result.RunResult;
import io.delayline.ops.base.terminal.CommandRunner;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThresholdOptionsTest {
  private static final RunResult.DeliveryTotals ALL_DELIVERED =
      new RunResult.DeliveryTotals(100, 100, 0, 3, 0, 0, 0, 0, 0);

  @Test
  void checksOnlyDeliveryGuaranteesByDefault() {
    assertThat(violations(ALL_DELIVERED)).isEmpty();
    assertThat(violations(new RunResult.DeliveryTotals(100, 98, 2, 0, 1, 3, 0, 0, 0)))
        .containsExactly("2 lost", "1 early", "3 altered");
  }

  @Test
  void reportsEachExceededLimit() {
    assertThat(violations(ALL_DELIVERED, "--max-p99", "40ms", "--max-lateness", "1s")).isEmpty();
    assertThat(
            violations(
                ALL_DELIVERED,
                "--max-p99",
                "39ms",
                "--max-p999",
                "40ms",
                "--max-lateness",
                "100ms",
                "--max-duplicates",
                "2"))
        .containsExactly(
            "3 duplicates, above the limit of 2",
            "p99 lateness is 40 ms, above the limit of 39 ms",
            "p99.9 lateness is 900 ms, above the limit of 40 ms",
            "maximum lateness is 1,000 ms, above the limit of 100 ms");
  }

  private static List<String> violations(RunResult.DeliveryTotals outcome, String... options) {
    ThresholdOptions limits = new ThresholdOptions();
    CommandRunner.create(limits).parseArgs(options);
    return limits.violations(
        outcome, new RunResult.TierLateness("all", 100, 10, 20, 40, 900, 1_000, 0, 0, List.of()));
  }
}
