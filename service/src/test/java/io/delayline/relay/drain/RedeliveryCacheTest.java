package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.drain.RedeliveryCache.BundleProgress;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class RedeliveryCacheTest {
  private final RedeliveryCache cache = new RedeliveryCache();

  private static BundleProgress settled(int... positions) {
    BitSet bits = new BitSet();
    for (int position : positions) {
      bits.set(position);
    }
    return new BundleProgress(bits, DuplicateRisk.NONE, 1);
  }

  @Test
  void returnsNoProgressForUnknownOrRemovedBundles() {
    assertThat(cache.get("a")).isEqualTo(BundleProgress.NONE);
    cache.merge("a", settled(1));
    cache.remove("a");
    assertThat(cache.get("a")).isEqualTo(BundleProgress.NONE);
  }

  @Test
  void mergesTheProgressOfOverlappingLeases() {
    cache.merge("a", new BundleProgress(settled(0, 1).settled(), DuplicateRisk.NONE, 3));
    cache.merge("a", new BundleProgress(settled(2).settled(), DuplicateRisk.MAYBE_REQUEUED, 2));

    assertThat(cache.get("a"))
        .isEqualTo(new BundleProgress(settled(0, 1, 2).settled(), DuplicateRisk.MAYBE_REQUEUED, 3));
  }

  @Test
  void evictsTheOldestEntry() {
    for (int i = 0; i < 50_001; i++) {
      cache.merge("m" + i, settled(0));
    }
    assertThat(cache.get("m0")).isEqualTo(BundleProgress.NONE);
    assertThat(cache.get("m1")).isEqualTo(settled(0));
    assertThat(cache.get("m50000")).isEqualTo(settled(0));
  }
}
