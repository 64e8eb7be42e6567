package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeliveryPathMetricTest {
  private final DrainFixture fixture = new DrainFixture();

  /** The records were produced at noon. The short path covers 15 minutes plus a 2 s lead time. */
  @Test
  void attributesDelaysBeyondTheShortDelayLimitToTheTablePath() throws Exception {
    long quarter = Duration.ofMinutes(15).plusSeconds(2).toMillis();
    fixture.clock.advance(Duration.ofMinutes(16));
    fixture.put(DrainFixture.dueAfter(1, quarter), DrainFixture.dueAfter(2, quarter - 1));
    fixture.put(DrainFixture.dueAfter(3, quarter + 1));
    fixture.drain();
    assertThat(delivered("queue")).isEqualTo(2);
    assertThat(delivered("table")).isEqualTo(1);
  }

  private double delivered(String path) {
    return fixture.registry.counter(MeterNames.DELIVERED, "way", path).count();
  }
}
