package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetLoadsTest {
  private final TargetLoads loads = new TargetLoads();

  /** A slow table leaves four concurrent calls, for which even this rest takes many seconds. */
  @Test
  void aBystanderOvertakesTheLastOperationsOfABulk() {
    IntStream.range(0, 30).forEach(_ -> loads.add("invoices", Duration.ZERO));
    loads.add("orders", Duration.ZERO);

    assertThat(loads.shiftOf("orders")).isNegative();
    assertThat(loads.shiftOf("invoices")).isZero();
  }

  /** After an outage, a busy target has a backlog too. */
  @Test
  void aBusyTargetOvertakesABulkAndYieldsToQuietTargets() {
    Map.of("invoices", 1_400, "orders", 450, "refunds", 90, "returns", 90)
        .forEach((target, count) ->
            IntStream.range(0, count).forEach(_ -> loads.add(target, Duration.ZERO)));

    assertThat(loads.shiftOf("invoices")).isZero();
    assertThat(loads.shiftOf("orders")).isNegative().isGreaterThan(loads.shiftOf("refunds"));
  }

  @Test
  void theAgeOfABacklogPostponesOnlyItsOwnTarget() {
    Duration age = Duration.ofMinutes(1);
    loads.add("invoices", age);
    loads.add("invoices", Duration.ZERO);
    assertThat(loads.shiftOf("invoices")).isEqualTo(age);
    assertThat(loads.shiftOf("orders")).isZero();

    loads.remove("invoices", age);
    assertThat(loads.shiftOf("invoices")).isZero();
  }

  @Test
  void reportsOnceThatABulkHasOutgrownATarget() {
    var growing = new TargetLoads();
    for (int i = 0; i < 20; i++) {
      growing.add("shop", Duration.ZERO);
      growing.add("billing", Duration.ZERO);
    }
    assertThat(growing.takeNewBystanders()).isEmpty();

    for (int i = 0; i < 60; i++) {
      growing.add("billing", Duration.ZERO);
    }

    assertThat(growing.takeNewBystanders()).containsExactly("shop");
    assertThat(growing.takeNewBystanders()).isEmpty();
  }
}
