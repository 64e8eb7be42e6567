package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.PreparedDelivery;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.HeapSize;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bundles whose records are far larger than their SQS messages. */
@Timeout(120)
class DecodedMemoryTest {
  private static final int LIMIT = 4 << 20;
  private static final int LARGE = BundlePacker.MAX_RAW_BYTES + 1;
  private static final int ORDINARY = 850_000;

  private final DrainFixture fixture = new DrainFixture(LIMIT, false);

  private void put(long offset, long dueMillis, int bytes) {
    fixture.put(
        SampleMessages.message(offset, SampleMessages.NOON.plusMillis(dueMillis), new byte[bytes]));
  }

  /** Released replicas fill a bundle by the bytes that it declares, whatever its headers. */
  private void putAsReleased(List<DelayedMessage> messages) {
    var codec = new BundleCodec();
    BatchSplitter.split(
            messages, each -> codec.write(each).length, 1_000, BundlePacker.MAX_RAW_BYTES)
        .stream()
        .map(group -> BundleBase64.of(Bundle.of(List.of(codec.encode(group).bytes()))))
        .forEach(body -> fixture.queue.put(body, Duration.ZERO));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void theBudgetCoversTheMeasuredHeapOfRecordsOfAnyShape(int seed) throws Exception {
    var random = new Random(seed);
    List<DelayedMessage> messages =
        IntStream.range(0, 40).mapToObj(i -> SampleMessages.anyShape(random, i)).toList();
    long[] heap = new long[messages.size()];
    for (int i = 0; i < heap.length; i++) {
      SourceRecord record = messages.get(i).source();
      heap[i] = HeapSize.whileSending(record);
      assertThat(record.footprint() + PreparedDelivery.OVERHEAD_BYTES)
          .as("record %d", i)
          .isBetween(heap[i], 3 * heap[i] + 1_000);
    }
    if (seed % 2 == 0) {
      putAsReleased(messages);
    } else {
      fixture.put(messages.toArray(DelayedMessage[]::new));
    }

    fixture.duringSleeps(() -> {
      long reserved = fixture.budget.bytes();
      int before = fixture.delivered().size();
      fixture.runTimer();
      long held =
          fixture.delivered().stream().skip(before).mapToLong(i -> heap[i.intValue()]).sum();
      assertThat(held).isLessThanOrEqualTo(reserved);
    });
    while (fixture.queue.size() > 0) {
      fixture.drainer.runOnce();
      fixture.batches.runAll();
      fixture.advance(Duration.ofSeconds(1));
    }

    assertThat(fixture.delivered()).hasSameSizeAs(messages).doesNotHaveDuplicates();
    fixture.assertNothingInFlight();
  }

  @ParameterizedTest
  @CsvSource({"1, 300000", "20, 3000", "1, 10000"})
  void bundlesWithVeryManyHeadersTakeTurnsAndDelayNoOthers(int records, int headers)
      throws Exception {
    for (int i = 0; i < 3; i++) {
      putAsReleased(
          Collections.nCopies(
              records,
              SampleMessages.withHeaders(1, SampleMessages.NOON, headers, new Header("", null))));
    }
    put(2, 0, ORDINARY);

    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isEqualTo(records + 1);
    fixture.runTimer();
    assertThat(fixture.delivered()).contains(2L);
    fixture.finishBatches();
    assertThat(fixture.delivered()).hasSize(3 * records + 1);
    fixture.assertNothingInFlight();
  }

  @Test
  void aBundleWaitsIfOnlyItsHeadersDoNotFit() throws Exception {
    for (int i = 0; i < 10; i++) {
      fixture.put(SampleMessages.withHeaders(i, SampleMessages.NOON, 6_000, Header.of("h", "v")));
    }

    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isEqualTo(4);
    fixture.finishBatches();
    assertThat(fixture.delivered()).hasSize(10);
    fixture.assertNothingInFlight();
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
  void opensAWaitingBundleWhenAnotherQueueHasReleasedTheMemory() {
    fixture.budget.acquire(1, LIMIT);
    put(1, 2_500, ORDINARY);
    put(2, 0, ORDINARY);
    fixture.drainer.runOnce();
    assertThat(fixture.timer.size()).isOne();

    fixture.budget.release(1, LIMIT);
    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isEqualTo(2);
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
