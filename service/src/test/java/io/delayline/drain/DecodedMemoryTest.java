package io.delayline.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bundles whose records are far larger than their SQS messages. */
@Timeout(20)
class DecodedMemoryTest {
  private static final int LIMIT = 4 << 20;
  private static final int LARGE = BundlePacker.MAX_RAW_BYTES + 1;
  private static final int ORDINARY = 850_000;

  private final DrainFixture fixture = new DrainFixture(LIMIT, false);

  private void put(long offset, long dueMillis, int bytes) {
    fixture.put(
        SampleMessages.message(offset, SampleMessages.NOON.plusMillis(dueMillis), new byte[bytes]));
  }

  @Test
  void decodesOnlyTheBundlesOfAReceiveThatFit() throws Exception {
    for (int i = 0; i < 10; i++) {
      put(i, 0, ORDINARY);
    }
    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isEqualTo(4);
    assertThat(fixture.budget.bytes()).isBetween(4L * ORDINARY, (long) LIMIT);
    assertThat(fixture.drainer.runOnce()).as("a further receive").isFalse();
    fixture.finishBatches();
    assertThat(fixture.delivered()).hasSize(10);
    assertThat(fixture.queue.calls(QueueCall.RECEIVE)).isOne();
    fixture.assertNothingInFlight();
  }

  @Test
  void largeBundlesTakeTurnsByDueTimeAndDelayNoOthers() throws Exception {
    put(1, -1_000, LARGE);
    put(2, -2_000, LARGE);
    put(3, -3_000, LARGE);
    put(4, 0, ORDINARY);
    fixture.drainer.runOnce();
    fixture.runTimerUntil(SampleMessages.NOON);
    fixture.timer.runOnce();
    assertThat(fixture.delivered()).containsExactlyInAnyOrder(1L, 4L);

    fixture.finishBatches();
    assertThat(fixture.delivered()).endsWith(3L, 2L);
    fixture.assertNothingInFlight();
  }

  @Test
  void reroutesLargeBundlesWithTheirPayloads() throws Exception {
    put(1, 7_200_000, LARGE);
    put(2, 7_200_000, LARGE);
    fixture.drain();

    assertThat(fixture.parking.parked())
        .hasSize(2)
        .allSatisfy(message -> assertThat(message.source().value()).hasSize(LARGE));
    fixture.assertNothingInFlight();
  }

  @Test
  void returnsTheLatestLargeBundlesToSqsWhenTooManyWait() throws Exception {
    put(0, 0, LARGE);
    for (int i = 1; i <= 4; i++) {
      byte[] value = new byte[LARGE];
      byte[] noise = SampleMessages.random(new Random(i), 300_000);
      System.arraycopy(noise, 0, value, 0, noise.length);
      fixture.put(SampleMessages.message(i, SampleMessages.NOON.minusSeconds(i), value));
    }
    fixture.drainer.runOnce();
    fixture.finishBatches();
    assertThat(fixture.delivered()).containsExactly(0L, 4L, 3L, 2L);

    fixture.advance(Duration.ofSeconds(1));
    fixture.drain();
    assertThat(fixture.delivered()).hasSize(5);
    fixture.assertNothingInFlight();
  }

  @Test
  void aWaitingBundleThatWasReleasedIsNotSent() throws Exception {
    put(1, 0, LARGE);
    put(2, 0, LARGE);
    fixture.drainer.runOnce();
    fixture.leases.releaseAll();
    fixture.finishBatches();

    assertThat(fixture.emitter.attempts()).isEmpty();
    assertThat(fixture.queue.visible()).isEqualTo(2);
    fixture.assertNothingInFlight();
  }
}
