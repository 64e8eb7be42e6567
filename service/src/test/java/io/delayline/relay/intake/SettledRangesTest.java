package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettledRangesTest {
  /** Stored format: later versions must read this, or ignore it. */
  private static final String STORED = "eJxjZF7JxMjQ-GT6BSEmBgAW6gOR";

  private static final SettledRanges STORED_RANGES =
      new SettledRanges(List.of(0L, 3L, 300L, 301L), List.of(5_000_000_000L, 5_000_000_002L));

  @Test
  void readsTheStoredFormat() {
    assertThat(SettledRanges.decode(STORED)).isEqualTo(STORED_RANGES);
  }

  @Test
  void damagedTextNamesNoOtherRecord() {
    for (int i = 0; i < STORED.length(); i++) {
      assertThat(SettledRanges.decode(STORED.substring(0, i))).isEqualTo(SettledRanges.NONE);
      for (char wrong : "A_7!".toCharArray()) {
        assertThat(SettledRanges.decode(STORED.substring(0, i) + wrong + STORED.substring(i + 1)))
            .isIn(SettledRanges.NONE, STORED_RANGES);
      }
    }
  }

  /** The default of MAX_UNCOMMITTED plus one poll, with transaction markers at random. */
  @ParameterizedTest
  @ValueSource(doubles = {0.02, 0.2, 0.5, 0.8})
  void anyOrderOfSettlingFitsTheMetadata(double settledShare) {
    SettledRanges ranges = random(10_500, settledShare);

    assertThat(ranges.fitted()).isEqualTo(ranges);
    assertThat(SettledRanges.decode(ranges.encode())).isEqualTo(ranges);
  }

  @Test
  void keepsTheFirstRangesOfTooMany() {
    SettledRanges ranges = random(100_000, 0.5);

    SettledRanges fitted = ranges.fitted();

    assertThat(fitted.encode()).hasSizeBetween(3_000, SettledRanges.MAX_ENCODED_CHARS);
    assertThat(fitted.polled().size()).isEven();
    assertThat(fitted.polled()).isEqualTo(ranges.polled().subList(0, fitted.polled().size()));
  }

  private static SettledRanges random(int records, double settledShare) {
    Random random = new Random(1);
    List<Long> bounds = new ArrayList<>();
    long offset = 9_000_000_000L;
    for (int i = 0; i < records; i++) {
      if ((random.nextDouble() < settledShare) == (bounds.size() % 2 == 0)) {
        bounds.add(offset);
      }
      offset += 1 + random.nextInt(2);
    }
    return new SettledRanges(bounds.subList(0, bounds.size() / 2 * 2), List.of());
  }
}
