package io.delayline.feature.burst;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCounts;
import io.delayline.codec.BundlePacker;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.ScheduledBundle;
import io.delayline.relay.queue.ScheduledBundle.Intent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BurstBatchTest {
  private static final int PART_BYTES = 99;

  private BurstBatch batch = new BurstBatch(1_000_000);
  private int added;

  @Test
  void joinsAtMostFiveBundles() {
    for (int i = 0; i < 10; i++) {
      add(bundle(0, 60, 1, 1), 1);
    }

    assertThat(bundlesPerMessage()).containsExactly(5, 5);
  }

  @Test
  void doesNotJoinBundlesThatAreNotPrefetched() {
    add(bundle(0, 60, 1, 1), 0);
    add(bundle(0, 60, 1, 1), 0);

    assertThat(bundlesPerMessage()).containsExactly(1, 1);
  }

  /** The decoder would reject the message. */
  @Test
  void doesNotJoinDueSecondsThatBecomeVisibleTogether() {
    add(bundle(0, 60, 1, 1), 1);
    add(bundle(1, 61, 1, 1), 2);

    assertThat(batch.messages()).map(OutgoingBundle::delaySeconds).containsExactly(58, 58);
  }

  @Test
  void doesNotJoinBundlesWithDifferentDelays() {
    add(bundle(0, 60, 1, 1), 1);
    add(bundle(0, 60, 1, 1), 2);

    assertThat(batch.messages()).map(OutgoingBundle::delaySeconds).containsExactly(58, 57);
  }

  @Test
  void keepsTheRecordLimitOfABundle() {
    add(bundle(0, 60, BundlePacker.MAX_MESSAGES - 1, 1), 1);
    add(bundle(0, 60, 1, 1), 1);
    add(bundle(0, 60, 1, 1), 1);

    assertThat(bundlesPerMessage()).containsExactly(2, 1);
  }

  @Test
  void keepsTheLimitOnTheUncompressedSize() {
    add(bundle(0, 60, 1, BundlePacker.MAX_RAW_BYTES - 1), 1);
    add(bundle(0, 60, 1, 1), 1);
    add(bundle(0, 60, 1, 1), 1);

    assertThat(bundlesPerMessage()).containsExactly(2, 1);
  }

  /** Three bundles have 300 bytes, which are 400 in Base64. */
  @Test
  void keepsTheMessageSizeLimitOfTheQueue() {
    batch = new BurstBatch(390);
    for (int i = 0; i < 3; i++) {
      add(bundle(0, 60, 1, 1), 1);
    }

    assertThat(bundlesPerMessage()).containsExactly(2, 1);
  }

  @ParameterizedTest
  @CsvSource({"60, 0, 59", "60, 15, 44", "5, 15, 1", "1, 0, 1", "0, 0, 0", "0, 15, 0"})
  void makesBundlesVisibleEarlierButNeverLater(int delay, int prefetchSeconds, int expected) {
    add(bundle(0, delay, 1, 1), prefetchSeconds);

    assertThat(batch.messages()).map(OutgoingBundle::delaySeconds).containsExactly(expected);
  }

  @Test
  void givesEachEntryTheOutcomeOfItsMessage() {
    batch.add(0, bundle(0, 60, 1, 1), 1);
    batch.add(2, bundle(0, 60, 1, 1), 1);
    batch.add(3, bundle(1, 60, 1, 1), 1);
    SendOutcome refused = SendOutcome.notApplied("refused");
    var outcomes = new SendOutcome[4];

    batch.assign(List.of(refused, SendOutcome.ACKNOWLEDGED), outcomes);

    assertThat(outcomes).containsExactly(refused, null, refused, SendOutcome.ACKNOWLEDGED);
  }

  private void add(ScheduledBundle bundle, int prefetchSeconds) {
    batch.add(added++, bundle, prefetchSeconds);
  }

  private List<Integer> bundlesPerMessage() {
    return batch.messages().stream().map(each -> each.bundle().size() / PART_BYTES).toList();
  }

  private static ScheduledBundle bundle(long dueSecond, int delay, int records, long rawBytes) {
    return new ScheduledBundle(
        Bundle.of(List.of(new byte[PART_BYTES])),
        dueSecond,
        new BundleCounts(Map.of("bulk", records), rawBytes, 0),
        Intent.WAIT,
        delay);
  }
}
