package io.delayline.feature.requests.watermark;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeldPartitionsTest {
  private static final RecordOrigin MESSAGE = new RecordOrigin("delay", 0, 7);

  private final HeldPartitions partitions =
      new HeldPartitions(() -> Watermarks.NONE.skipUpTo(1_000));

  private void read(Map<String, Long> lagging) {
    partitions.update(
        Map.of(SourcePartition.of(MESSAGE), new HeldPartitions.Progress(900, lagging)));
  }

  @Test
  void aPrefixHoldsItsTargetsUnlessTheyAreNamed() {
    read(Map.of("billing.*", 100L, "billing.eu", 800L));

    assertThat(partitions.holds(MESSAGE, "billing.us", 100)).isTrue();
    assertThat(partitions.holds(MESSAGE, "billing.eu", 799)).isFalse();
    assertThat(partitions.holds(MESSAGE, "orders", 899)).isFalse();
  }

  @Test
  void aLongerPrefixDoesNotEscapeAShorterOne() {
    read(Map.of("b*", 100L, "billing.*", 800L));
    read(Map.of("billing.us", 200L));

    assertThat(partitions.holds(MESSAGE, "billing.us", 199)).isFalse();
    assertThat(partitions.holds(MESSAGE, "billing.us", 200)).isTrue();
  }
}
