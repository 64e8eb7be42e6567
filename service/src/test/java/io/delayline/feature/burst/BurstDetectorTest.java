package io.delayline.feature.burst;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCounts;
import io.delayline.feature.burst.BurstDetector.Verdict;
import io.delayline.model.Bundle;
import io.delayline.relay.queue.ScheduledBundle;
import io.delayline.relay.queue.ScheduledBundle.Intent;
import io.delayline.runtime.Tuning;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BurstDetectorTest {
  private static final int STEP = Tuning.PREFETCH_RECORDS_PER_SECOND;
  private static final int DRAIN_BYTES = 40_000;

  /** The encoded size of a bundle that takes all the room for prefetching. */
  private static final int ALL_ROOM =
      (int) (Tuning.prefetchBytes(DRAIN_BYTES) - Tuning.prefetchFootprint(0));

  private static final Verdict BURST = new Verdict(true, 0);
  private static final Verdict PREFETCHED = new Verdict(true, 1);

  private final BurstDetector detector = new BurstDetector(100_000, DRAIN_BYTES);

  @Test
  void aBurstStartsAfter2000RecordsOfOneSecond() {
    assertThat(count(0, Map.of("bulk", 2_000))).isEqualTo(Verdict.ORDINARY);
    assertThat(count(1, Map.of("bulk", 1))).isEqualTo(Verdict.ORDINARY);
    assertThat(count(0, Map.of("bulk", 1))).isEqualTo(BURST);
  }

  @Test
  void aBundleIsPartOfTheBurstOnlyIfAllItsTargetsAre() {
    count(0, Map.of("a", 2_000, "b", 2_000));

    assertThat(count(0, Map.of("a", 1, "b", 1, "other", 200))).isEqualTo(Verdict.ORDINARY);
    assertThat(count(0, Map.of("a", 1, "b", 1, "other", 1))).isEqualTo(BURST);
  }

  @Test
  void aBundleWithoutCountsIsNeverPartOfABurst() {
    count(0, Map.of("bulk", 3_000));

    assertThat(count(0, Map.of())).isEqualTo(Verdict.ORDINARY);
  }

  @ParameterizedTest
  @CsvSource({
    "100000, 20000, 0",
    "100000, 20001, 1",
    "100000, 320000, 15",
    "100000, 320001, 0",
    "1000, 3001, 3"
  })
  void prefetchesEachStepOneSecondEarlier(int drainRecords, int records, int seconds) {
    assertThat(new BurstDetector(drainRecords, DRAIN_BYTES).count(bundle(Intent.WAIT, records, 2)))
        .isEqualTo(new Verdict(true, seconds));
  }

  @Test
  void theFirstStepUsesNoRoom() {
    detector.count(bundle(Intent.WAIT, STEP, ALL_ROOM));

    assertThat(detector.count(bundle(Intent.WAIT, 1, ALL_ROOM))).isEqualTo(PREFETCHED);
  }

  @Test
  void prefetchesOnlyWhatFitsTheRoom() {
    assertThat(detector.count(bundle(Intent.WAIT, STEP + 1, ALL_ROOM + 1))).isEqualTo(BURST);
    assertThat(detector.count(bundle(Intent.WAIT, 1, ALL_ROOM))).isEqualTo(PREFETCHED);
    assertThat(detector.count(bundle(Intent.WAIT, 1, 2))).isEqualTo(BURST);
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERFLOW", "RETRY"})
  void otherIntentsAreNotPrefetchedAndAreCountedSeparately(Intent intent) {
    assertThat(detector.count(bundle(intent, STEP + 1, 2))).isEqualTo(BURST);

    assertThat(detector.count(bundle(Intent.WAIT, 2_000, 2))).isEqualTo(Verdict.ORDINARY);
  }

  @Test
  void aRetryGetsTheVerdictOfItsFailedAttempt() {
    count(0, Map.of("bulk", STEP));
    ScheduledBundle large = bundle(Intent.WAIT, STEP, ALL_ROOM);
    detector.uncount(large, detector.count(large));

    assertThat(detector.count(large)).isEqualTo(PREFETCHED);
  }

  @Test
  void failedAttemptsDoNotMakeASmallTargetPartOfABurst() {
    count(0, Map.of("other", 3_000));
    ScheduledBundle small = bundle(Intent.WAIT, 200, 2);
    detector.uncount(small, detector.count(small));

    assertThat(detector.count(small)).isEqualTo(Verdict.ORDINARY);
  }

  @Test
  void aFailedAttemptThatWasNotPrefetchedFreesNoRoom() {
    detector.count(bundle(Intent.WAIT, STEP + 1, ALL_ROOM));
    ScheduledBundle next = bundle(Intent.WAIT, 1, 2);
    detector.uncount(next, detector.count(next));

    assertThat(detector.count(next)).isEqualTo(BURST);
  }

  @Test
  void forgetsIdleSecondsButNotABurstThatContinues() {
    count(0, Map.of("bulk", 3_000));
    count(1, Map.of("bulk", 3_000));
    for (int second = 2; second < 6_000; second++) {
      count(second, Map.of("other", 1));
      assertThat(count(0, Map.of("bulk", 1))).isEqualTo(BURST);
    }

    assertThat(count(1, Map.of("bulk", 1))).isEqualTo(Verdict.ORDINARY);
  }

  private Verdict count(long second, Map<String, Integer> records) {
    return detector.count(
        new ScheduledBundle(
            new Bundle(new byte[2]), second, new BundleCounts(records, 0, 0), Intent.WAIT, 60));
  }

  private static ScheduledBundle bundle(Intent intent, int records, int encodedBytes) {
    var counts = new BundleCounts(Map.of("bulk", records), 0, 0);
    return new ScheduledBundle(new Bundle(new byte[encodedBytes]), 0, counts, intent, 60);
  }
}
