package io.delayline.relay.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.QueuedExecutor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PayloadLoaderTest {
  private static final int SIZE = 2_500;

  /** Fits three messages, including their overhead. */
  private static final int MAX_BYTES = 3 * (SIZE + 500);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final TestTable table = new TestTable();
  private final QueuedExecutor threads = new QueuedExecutor();
  private final InFlightBudget drain = new InFlightBudget(1_000, 100_000_000);
  private final List<PayloadLoadResult> loaded = new ArrayList<>();
  private final PayloadStorage payloads;

  PayloadLoaderTest() {
    table.chunkBytes(1_000);
    var memory = new PayloadLoader.PayloadMemoryLimit(drain, MAX_BYTES);
    payloads =
        PayloadStorageFixture.create(
            table, memory, threads, threads, clock, new SimpleMeterRegistry());
  }

  private DelayedMessage stored(int offset, int size) {
    return payloads
        .writer()
        .store(SampleMessages.message(offset, SampleMessages.NOON, size))
        .message();
  }

  private PayloadLoadResult load(DelayedMessage reference) {
    payloads.loader().load(reference, () -> true, loaded::add);
    threads.runAll();
    return loaded.getLast();
  }

  @Test
  void boundsMemoryAcrossHundredsOfLoads() {
    List<DelayedMessage> references =
        IntStream.range(0, 300).mapToObj(offset -> stored(offset, SIZE)).toList();
    references.forEach(each -> payloads.loader().load(each, () -> true, loaded::add));
    for (int done = 0; done < references.size(); done++) {
      threads.runAll();
      assertThat(loaded).hasSize(Math.min(references.size(), done + 3));
      assertThat(drain.bytes()).isPositive().isLessThanOrEqualTo(MAX_BYTES);
      payloads.loader().release(message(done));
    }
    assertThat(loaded).hasOnlyElementsOfType(PayloadLoadResult.Loaded.class);
    assertThat(drain.bytes()).isZero();
  }

  private DelayedMessage message(int result) {
    return ((PayloadLoadResult.Loaded) loaded.get(result)).message();
  }

  @Test
  void chargesTheRealFootprintIfTheStoredOneIsTooSmall() {
    DelayedMessage stored = stored(1, 2 * MAX_BYTES);
    ChunkReference chunks = stored.chunks().orElseThrow();
    load(stored.storedIn(new ChunkReference(chunks.id(), chunks.count(), 1, chunks.expiresAt())));
    load(stored(2, SIZE));

    assertThat(loaded).hasSize(1);
    assertThat(drain.bytes()).isGreaterThan(2 * MAX_BYTES);
    payloads.loader().release(message(0));
    threads.runAll();
    payloads.loader().release(message(1));
    assertThat(drain.bytes()).isZero();
  }

  @Test
  void boundsConcurrentLoads() {
    IntStream.range(0, 20)
        .mapToObj(offset -> stored(offset, 1_100))
        .forEach(each -> payloads.loader().load(each, () -> true, loaded::add));
    assertThat(threads.waiting()).isLessThanOrEqualTo(4);
  }

  @Test
  void loadsAnOversizedPayloadAlone() {
    DelayedMessage huge = stored(1, 2 * MAX_BYTES);
    DelayedMessage next = stored(2, SIZE);
    assertThat(load(huge)).isInstanceOf(PayloadLoadResult.Loaded.class);
    payloads.loader().load(next, () -> true, loaded::add);
    threads.runAll();
    assertThat(loaded).hasSize(1);
    payloads.loader().release(message(0));
    threads.runAll();
    assertThat(loaded).hasSize(2);
  }

  @Test
  void treatsMissingChunksAsSettledUntilTheirTtl() {
    DelayedMessage reference = stored(1, SIZE);
    table.chunks().delete(table.contents().chunks().getLast().key());
    assertThat(load(reference)).isInstanceOf(PayloadLoadResult.AlreadySettled.class);
    clock.advance(PayloadStorageFixture.TTL_GRACE.plus(Duration.ofDays(15)));
    assertThat(load(reference))
        .isInstanceOfSatisfying(
            PayloadLoadResult.Unrecoverable.class,
            never -> assertThat(never.rejection().detail()).contains("expired"));
    assertThat(drain.bytes()).isZero();
  }

  @Test
  void countsTheTtlOfAnOverdueRecordFromNow() {
    var old = SampleMessages.message(1, SampleMessages.NOON.minus(Duration.ofDays(3_000)), SIZE);
    payloads.writer().store(old);
    clock.advance(PayloadStorageFixture.TTL_GRACE.plus(Duration.ofDays(14)));
    table.editor().expire(ItemKind.CHUNKS, clock.instant());
    assertThat(table.contents().chunks()).hasSize(3);
  }

  @Test
  void reportsFailedAndUnneededLoadsAsRetriable() {
    DelayedMessage reference = stored(1, SIZE);
    table.fail(TableCall.READ_CHUNK, CallFault.THROTTLED);
    assertThat(load(reference)).isInstanceOf(PayloadLoadResult.RetryLoad.class);
    assertThat(load(reference)).isInstanceOf(PayloadLoadResult.Loaded.class);
    payloads.loader().release(message(loaded.size() - 1));
    int calls = table.calls(TableCall.READ_CHUNK);
    payloads.loader().load(reference, () -> false, loaded::add);
    threads.runAll();
    assertThat(loaded.getLast()).isInstanceOf(PayloadLoadResult.RetryLoad.class);
    assertThat(table.calls(TableCall.READ_CHUNK)).isEqualTo(calls);
    assertThat(drain.bytes()).isZero();
  }

  @Test
  void failsAllLoadsDuringShutdown() {
    DelayedMessage reference = stored(1, SIZE);
    threads.shutdown();
    for (int i = 0; i < 10; i++) {
      payloads.loader().load(reference, () -> true, loaded::add);
    }
    assertThat(loaded).hasSize(10).hasOnlyElementsOfType(PayloadLoadResult.RetryLoad.class);
    assertThat(drain.bytes()).isZero();
  }
}
