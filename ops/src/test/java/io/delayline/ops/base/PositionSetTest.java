package io.delayline.ops.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PositionSetTest {

  private static RecordPosition position(int partition, long offset, long second) {
    return new RecordPosition(
        Instant.ofEpochSecond(second), new RecordOrigin("delay", partition, offset));
  }

  @Test
  void tellsRecordsApartThatReuseAnOffset() {
    var set = new PositionSet();

    assertThat(set.add(position(0, 7, 1_000))).isTrue();
    assertThat(set.add(position(0, 7, 1_000))).isFalse();

    assertThat(set.contains(position(0, 7, 1_000))).isTrue();
    assertThat(
            List.of(
                position(0, 7, 1_010),
                position(1, 7, 1_000),
                position(0, 8, 1_000),
                position(0, 7 + 4_096, 1_000)))
        .noneMatch(set::contains);
  }
}
