package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.compat.FixtureMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SliceWriterTest {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final FakeObjectStore bucket = new FakeObjectStore();
  private final ManualClock clock = new ManualClock(FixtureMessages.DUE.minus(Duration.ofDays(1)));
  private final SliceWriter writer =
      new SliceWriter(
          bucket,
          "bucket",
          new BundleCodec(),
          Duration.ofDays(7),
          new FakeHost(clock),
          new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2)));

  @Test
  void onlyOneCallerProbesS3AfterAFailure() {
    bucket.deny(_ -> true);
    assertThat(write()).isEmpty();
    clock.advance(PAUSE);
    bucket.deny(_ -> {
      bucket.deny(_ -> false);
      assertThat(write()).as("a write during the probe").isEmpty();
      return false;
    });

    assertThat(write()).as("the probe").hasSize(1);
    assertThat(write()).as("a write after the probe").hasSize(1);
    assertThat(bucket.puts()).isEqualTo(3);
  }

  /** The slices of stripes overlap, so the last slice need not have the last due time. */
  @Test
  void anObjectIsKeptForTheLatestRecordOfAnySlice() {
    DelayedMessage early = SampleMessages.message(1, FixtureMessages.DUE, 10);
    DelayedMessage late =
        SampleMessages.message(2, FixtureMessages.DUE.plus(Duration.ofDays(100)), 10);

    String key =
        writer
            .write(List.of(List.of(late), List.of(early)), CallPurpose.PARKING)
            .getFirst()
            .range()
            .key();

    assertThat(Integer.parseInt(key.substring(0, key.indexOf('d')))).isGreaterThan(100 + 7);
  }

  private List<SliceReference> write() {
    return writer.write(List.of(List.of(FixtureMessages.incompressible(64))), CallPurpose.DRAIN);
  }
}
