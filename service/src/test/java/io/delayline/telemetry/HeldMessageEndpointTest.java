package io.delayline.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeldMessageEndpointTest {
  /** For orders, with the id delay-3-7. */
  private static final DelayedMessage MESSAGE =
      SampleMessages.message(7, SampleMessages.NOON.plusMillis(1_250), 10);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final ClockSkewMonitor watch =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final DeliveryTimer hold =
      new DeliveryTimer(clock, clock::nanos, watch, new FakeSleeper(clock));
  private final HeldMessageEndpoint report = new HeldMessageEndpoint();

  private record HeldStub(DelayedMessage message) implements DeliveryTimer.DueTask {
    @Override
    public Instant due() {
      return message.due();
    }

    @Override
    public void fire() {}
  }

  @BeforeEach
  void hold() {
    hold.schedule(new HeldStub(MESSAGE));
  }

  private boolean isHeld(String query) {
    return report.json(query).equals("{\"held\": true}\n");
  }

  @Test
  void matchesByTargetIdAndDueSecond() throws InterruptedException {
    String asked = "topic=orders&id=delay-3-7&due=2026-06-01T12:00:01Z";
    assertThat(report.json(asked)).as("before it runs").isEqualTo("{\"held\": false}\n");
    report.attach(hold);
    assertThat(isHeld(asked)).isTrue();
    assertThat(isHeld("due=1780315201999&id=delay%2D3-7&topic=orders")).isTrue();
    assertThat(isHeld("topic=orders&id=delay-3-7&due=2026-06-01T12:00:02Z")).isFalse();
    assertThat(isHeld("topic=orders&id=delay-3-8&due=2026-06-01T12:00:01Z")).isFalse();
    assertThat(isHeld("topic=audit&id=delay-3-7&due=2026-06-01T12:00:01Z")).isFalse();

    clock.advance(Duration.ofSeconds(2));
    hold.runOnce();
    assertThat(isHeld(asked)).as("after release").isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "&", "topic=orders&id=a", "topic=orders&due=1", "id=a&due=1", "topic&id&due"})
  void rejectsAnInvalidQueryWithUsage(String query) {
    assertThatThrownBy(() -> report.json(query + "&due=tomorrow"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("usage: /api/held?topic=");
  }
}
