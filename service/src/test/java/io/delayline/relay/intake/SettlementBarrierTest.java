package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SettlementBarrierTest {
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void runsDeferredActionOnceWhenOpened() {
    SettlementBarrier barrier = new SettlementBarrier();
    barrier.whenOpen(runs::incrementAndGet);
    assertThat(runs).hasValue(0);
    barrier.open();
    assertThat(runs).hasValue(1);
    barrier.open();
    assertThat(runs).hasValue(1);
  }

  @Test
  void runsActionImmediatelyIfOpen() {
    SettlementBarrier barrier = new SettlementBarrier();
    barrier.open();
    barrier.whenOpen(runs::incrementAndGet);
    SettlementBarrier.alreadyOpen().whenOpen(runs::incrementAndGet);
    assertThat(runs).hasValue(2);
  }
}
