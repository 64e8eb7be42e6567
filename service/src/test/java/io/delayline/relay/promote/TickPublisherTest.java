package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.FakeTickQueue.TickQueueCall;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TickPublisherTest {
  private final PromoteFixture fixture = new PromoteFixture();
  private final FakeSleeper sleeper = new FakeSleeper(fixture.clock);
  private final TickPublisher publisher = newPublisher();

  private TickPublisher newPublisher() {
    var period = new TickPeriod(PromoteFixture.PERIOD);
    return new TickPublisher(
        fixture.ticks, period, fixture.clock, fixture.skewMonitor, sleeper, fixture.metrics);
  }

  private void runUntil(Instant time) throws InterruptedException {
    while (fixture.now().isBefore(time)) {
      publisher.runOnce();
    }
  }

  private int posts() {
    return fixture.ticks.calls(TickQueueCall.POST);
  }

  @Test
  void sendsTickAtStartupAndAtEachPeriodStart() throws Exception {
    fixture.advance(Duration.ofMillis(20_300));
    publisher.runOnce();
    assertThat(posts()).isEqualTo(1);
    runUntil(SampleMessages.NOON.plusSeconds(60));
    assertThat(fixture.now())
        .as("to the millisecond")
        .isEqualTo(SampleMessages.NOON.plusSeconds(60));
    assertThat(posts()).isEqualTo(1);
    publisher.runOnce();
    assertThat(posts()).isEqualTo(2);
    runUntil(SampleMessages.NOON.plusSeconds(600).plusMillis(1));
    assertThat(posts()).isEqualTo(11);
    assertThat(sleeper.sleeps()).allMatch(each -> each.compareTo(Duration.ofSeconds(1)) <= 0);
    assertThat(fixture.counter(MeterNames.TICKS_POSTED)).isEqualTo(11);
  }

  @Test
  void ticksOfAllReplicasAreDeduplicated() throws Exception {
    publisher.runOnce();
    newPublisher().runOnce();
    assertThat(posts()).isEqualTo(2);
    assertThat(fixture.ticks.size()).isEqualTo(1);
    var received = fixture.ticks.receive(Duration.ZERO, Duration.ofSeconds(1)).orElseThrow();
    assertThat(TickMessage.parse(received.body()))
        .contains(new TickMessage.Tick(SampleMessages.NOON));
  }

  @Test
  void retriesFailedSend() throws Exception {
    fixture.ticks.fail(TickQueueCall.POST, CallFault.THROTTLED, CallFault.LOST_REQUEST);
    assertThatThrownBy(publisher::runOnce).isInstanceOf(ServiceUnavailableException.class);
    assertThatThrownBy(publisher::runOnce).isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.counter(MeterNames.TICKS_POSTED)).isZero();
    publisher.runOnce();
    assertThat(fixture.ticks.size()).isEqualTo(1);
    publisher.runOnce();
    assertThat(posts()).isEqualTo(3);
  }

  @Test
  void pausesDuringClockSkewAndResumesWithCurrentPeriod() throws Exception {
    publisher.runOnce();
    fixture.clock.step(Duration.ofHours(-1));
    for (int i = 0; i < 100; i++) {
      publisher.runOnce();
    }
    assertThat(posts()).isEqualTo(1);
    fixture.confirmClock();
    publisher.runOnce();
    assertThat(posts()).isEqualTo(2);

    fixture.clock.step(Duration.ofHours(1));
    publisher.runOnce();
    assertThat(posts()).isEqualTo(2);
    fixture.confirmClock();
    publisher.runOnce();
    assertThat(posts()).isEqualTo(3);
    assertThat(sleeper.sleeps())
        .as("clock jumps do not lengthen sleeps")
        .allMatch(each -> each.compareTo(Duration.ofSeconds(1)) <= 0);
  }

  @Test
  void periodsCountFromTheEpoch() {
    TickPeriod period = new TickPeriod(Duration.ofSeconds(7));
    assertThat(period.startOf(Instant.ofEpochMilli(13_999))).isEqualTo(Instant.ofEpochSecond(7));
    assertThat(period.startOf(Instant.ofEpochSecond(14))).isEqualTo(Instant.ofEpochSecond(14));
    assertThat(period.nextStart(Instant.ofEpochSecond(14))).isEqualTo(Instant.ofEpochSecond(21));
    assertThat(period.startOf(Instant.ofEpochMilli(-1))).isEqualTo(Instant.ofEpochSecond(-7));
    assertThatThrownBy(() -> new TickPeriod(Duration.ZERO)).hasMessageContaining("PT0S");
  }
}
