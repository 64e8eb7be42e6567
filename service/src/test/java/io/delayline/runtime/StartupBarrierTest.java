package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartupBarrierTest {
  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final ShardCountCache shards = new ShardCountCache();
  private int iterations;
  private boolean hasRules = true;
  private final StartupBarrier step =
      new StartupBarrier(() -> ++iterations > 0, () -> hasRules, shards::isKnown, clock::nanos);

  @Test
  void startsOnceCheckpointIsRead() throws Exception {
    assertThat(step.runOnce()).as("idle before the first read").isFalse();
    shards.update(new Frontier(SampleMessages.NOON.getEpochSecond(), 4));
    assertThat(step.runOnce()).isTrue();
    assertThat(iterations).isEqualTo(1);
  }

  @Test
  void startsAfterTimeoutWithoutCheckpoint() throws Exception {
    assertThat(step.runOnce()).isFalse();
    clock.advance(StartupBarrier.TIMEOUT.minusMillis(1));
    assertThat(step.runOnce()).isFalse();
    clock.advance(Duration.ofMillis(1));
    assertThat(step.runOnce()).isTrue();
    assertThat(step.runOnce()).isTrue();
    assertThat(iterations).isEqualTo(2);
  }

  @Test
  void waitsForARequiredItemBeyondTheTimeoutButOnlyOnce() throws Exception {
    hasRules = false;
    assertThat(step.runOnce()).isFalse();
    clock.advance(Duration.ofHours(1));
    assertThat(step.runOnce()).isFalse();
    hasRules = true;
    assertThat(step.runOnce()).isTrue();
    hasRules = false;
    assertThat(step.runOnce()).isTrue();
  }

  /** The replica reads the table only once its loops run, and SQS can hold up their start. */
  @Test
  void waitsEvenAfterASlowStartOfTheReplica() throws Exception {
    clock.advance(Duration.ofMinutes(5));

    assertThat(step.runOnce()).isFalse();
  }
}
