package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Delivery counters and their bounded cardinality. */
class DeliveryMetricsTest {
  private final MessageDelivererFixture fixture = new MessageDelivererFixture();

  DeliveryMetricsTest() throws InterruptedException {}

  private double count(String meter, String... tags) {
    return fixture.registry.get(meter).tags(tags).counter().count();
  }

  @Test
  void countsDeliveriesAfterTwoSecondsAsLate() {
    fixture.clock.advance(Duration.ofSeconds(2));
    fixture.deliver("orders");
    assertThat(count(MeterNames.LATE)).isZero();
    fixture.clock.advance(Duration.ofMillis(1));
    fixture.deliver("orders");
    fixture.deliver("audit");
    assertThat(count(MeterNames.LATE)).isEqualTo(2);
    assertThat(count(MeterNames.TARGET_LATE, "target", "orders")).isEqualTo(1);
    assertThat(count(MeterNames.TARGET_DELIVERED, "target", "orders")).isEqualTo(2);
    assertThat(count(MeterNames.TARGET_DELIVERED, "target", "other")).isEqualTo(1);
  }

  @Test
  void countsSendsBeforeTheDueTimeAsEarly() {
    fixture.clock.step(Duration.ofMillis(-1));
    fixture.deliver("orders");
    assertThat(count(MeterNames.EARLY)).isEqualTo(1);
    fixture.clock.advance(Duration.ofMillis(1));
    fixture.deliver("orders");
    assertThat(count(MeterNames.EARLY)).isEqualTo(1);
  }

  @Test
  void createsNoMetersForArbitraryTopicsOrErrors() {
    int before = fixture.registry.getMeters().size();
    for (int i = 0; i < 5_000; i++) {
      String topic = "orders" + i;
      fixture.topics.create(topic, 1);
      if (i < 1_000) {
        var refused = new Rejection(RejectReason.TARGET_REFUSED, "error " + i + " of the broker");
        fixture.emitter.respondWith(topic, new SendOutcome.PermanentFailure(refused));
      }
      fixture.deliver(topic);
    }
    assertThat(count(MeterNames.TARGET_DELIVERED, "target", "other")).isEqualTo(4_000);
    assertThat(count(MeterNames.REJECTED, "reason", "TARGET_REFUSED")).isEqualTo(1_000);
    assertThat(fixture.registry.getMeters()).hasSize(before);
  }
}
