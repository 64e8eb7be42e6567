package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.local.drill.Ledger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrillResultTest {
  private final DrillResult lost = result(List.of("lost: [a]"), List.of());
  private final DrillResult late = result(List.of(), List.of("3 s late"));

  @Test
  void aTimingProblemFailsTheDrillCommand() {
    assertThat(late.isPassed()).isFalse();
    assertThat(late.toString()).endsWith("FAILED: 3 s late");
  }

  @Test
  void aTimingProblemFailsATestOnlyIfTimingIsEnforced() {
    assertThatThrownBy(() -> DrillTestSupport.assertPassed(late, true))
        .hasMessageContaining("3 s late");
    assertThatCode(() -> DrillTestSupport.assertPassed(late, false)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anyOtherProblemAlwaysFailsATest(boolean isTimingEnforced) {
    assertThatThrownBy(() -> DrillTestSupport.assertPassed(lost, isTimingEnforced))
        .hasMessageContaining("lost: [a]");
  }

  private static DrillResult result(List<String> problems, List<String> timingProblems) {
    return new DrillResult("sample", new Ledger().verdict(), 0, problems, timingProblems);
  }
}
