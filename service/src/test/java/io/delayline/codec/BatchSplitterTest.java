package io.delayline.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Bundle;
import io.delayline.relay.queue.DelayQueue;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchSplitterTest {
  private static final int KIB = 1024;

  @Test
  void returnsNoBatchForEmptyInput() {
    assertThat(BatchSplitter.split(List.<Integer>of(), Integer::longValue, 10, 100)).isEmpty();
  }

  @Test
  void splitsByCount() {
    assertThat(sizes(Collections.nCopies(23, 1), 100)).containsExactly(10, 10, 3);
  }

  @Test
  void splitsBeforeExceedingTheByteLimit() {
    assertThat(sizes(List.of(50, 50, 1, 99, 1), 100)).containsExactly(2, 2, 1);
  }

  @Test
  void putsAnOversizedItemInItsOwnBatch() {
    assertThat(sizes(List.of(1, 101, 1), 100)).containsExactly(1, 1, 1);
    assertThat(sizes(List.of(101), 100)).containsExactly(1);
  }

  private static List<Integer> sizes(List<Integer> items, long maxBytes) {
    List<List<Integer>> batches = BatchSplitter.split(items, Integer::longValue, 10, maxBytes);
    assertThat(batches.stream().flatMap(List::stream).toList()).isEqualTo(items);
    return batches.stream().map(List::size).toList();
  }

  @Test
  void measuresBundlesAsBase64() {
    // 120 KiB of text each: eight make 960 KiB, nine would pass 1 MiB
    assertThat(bundles(10, 90 * KIB, 1024 * KIB)).containsExactly(8, 2);
    // a queue limited to 256 KiB accepts eight bodies of 30 KiB
    assertThat(bundles(10, 22 * KIB, 256 * KIB)).containsExactly(8, 2);
    // the SQS batch limit of 1 MiB overrides a larger queue limit
    assertThat(bundles(2, 700 * KIB, 4096 * KIB)).containsExactly(1, 1);
  }

  private static List<Integer> bundles(int count, int valueBytes, int queueBytes) {
    List<Bundle> bundles =
        IntStream.range(0, count)
            .mapToObj(i -> SampleMessages.message(i, SampleMessages.NOON, valueBytes))
            .map(SampleMessages::bundle)
            .toList();
    return new DelayQueue.QueueLimits(queueBytes, queueBytes)
        .split(bundles, bundle -> bundle).stream().map(List::size).toList();
  }
}
