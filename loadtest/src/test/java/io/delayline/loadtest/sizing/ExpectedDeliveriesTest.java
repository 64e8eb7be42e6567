package io.delayline.loadtest.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExpectedDeliveriesTest {
  @Test
  void tellsLateMissingEarlyAndCancelledMessagesApart() {
    var deliveries = new ExpectedDeliveries();
    List.of("late", "missing", "early", "cancelled").forEach(id -> deliveries.onSend(id, 1_000));
    deliveries.onSend("not due", 9_000);
    deliveries.onCancel("cancelled");
    deliveries.onDelivery("late", 1_300);
    deliveries.onDelivery("late", 5_000);
    deliveries.onDelivery("early", 999);
    deliveries.onDelivery("cancelled", 1_000);

    assertThat(deliveries.latestMillis()).isEqualTo(300);
    assertThat(deliveries.missingBefore(Instant.ofEpochMilli(6_000))).isOne();
    assertThat(deliveries.wrong()).isEqualTo(2);
    assertThat(deliveries.deliveredAmong(Set.of("cancelled", "early", "late"))).isOne();
  }
}
