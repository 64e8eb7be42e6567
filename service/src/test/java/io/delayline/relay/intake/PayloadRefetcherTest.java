package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.ChunkReference;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large records that exceed intake's memory while the table rejects writes. */
@Timeout(120)
class PayloadRefetcherTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;
  private static final SourcePartition ONE = IntakeLoopFixture.ONE;
  private static final long HOUR = 3_600_000;
  private static final int LARGE = 40;

  /** Twenty large records. */
  private static final int MEMORY = 40 * IntakeLoopFixture.CHUNK_BYTES;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture(MEMORY);
  private final Random random = new Random(6);
  private final List<byte[]> written = new ArrayList<>();

  private void throttleChunkWrites(int calls) {
    fixture.table.fail(
        TableCall.PUT_CHUNK,
        Collections.nCopies(calls, CallFault.THROTTLED).toArray(CallFault[]::new));
  }

  private void writeLarge(int count, long dueAfterMillis) {
    for (int i = 0; i < count; i++) {
      byte[] value = new byte[2 * IntakeLoopFixture.CHUNK_BYTES];
      random.nextBytes(value);
      written.add(value);
      fixture.write(ZERO, "orders", dueAfterMillis, value);
    }
  }

  private double gauge(String name) {
    return fixture.registry.get(name).gauge().value();
  }

  /** Each iteration advances the clock by one second, or to the next due time. */
  private void runIterations(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      fixture.runIteration();
      fixture.timer.runOnce();
      fixture.calls.runAll();
    }
  }

  private List<byte[]> delivered() {
    return fixture.emitter.delivered().stream()
        .map(sent -> sent.message().source().value())
        .toList();
  }

  private void assertAllCommittedAndReleased() {
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(fixture.delayTopics.end(ZERO));
    assertThat(fixture.budget.bytes()).isZero();
    assertThat(fixture.budget.records()).isZero();
    assertThat(gauge(MeterNames.UNLOADED)).isZero();
  }

  @Test
  void largeRecordsDoNotBlockSmallOnes() {
    throttleChunkWrites(10_000);
    writeLarge(LARGE, HOUR);
    fixture.start();
    for (int i = 0; i < 10; i++) {
      fixture.write(i % 2 == 0 ? ZERO : ONE, "orders", 5_000);
    }
    fixture.runIteration();
    assertThat(fixture.queue.size()).as("the small ones").isPositive();
    assertThat(gauge(MeterNames.PAUSED)).isZero();
    assertThat(fixture.budget.bytes()).isLessThan(MEMORY / 2);
  }

  @Test
  void storesEvictedPayloadsWhenTableRecovers() throws Exception {
    throttleChunkWrites(30);
    writeLarge(LARGE, HOUR);
    fixture.start();
    assertThat(gauge(MeterNames.UNLOADED)).isGreaterThan(LARGE / 2);
    runIterations(100);
    assertThat(fixture.table.contents().chunks()).hasSize(3 * LARGE);
    assertThat(fixture.reader.reads()).as("each once").hasSizeLessThan(LARGE);
    assertAllCommittedAndReleased();
  }

  @Test
  void deliversOnTimeWhileTableIsUnavailable() throws Exception {
    throttleChunkWrites(10_000);
    for (int i = 0; i < LARGE; i++) {
      writeLarge(1, 30_000 + i * 1_000L);
    }
    fixture.start();
    runIterations(25);
    assertThat(fixture.reader.reads()).as("before they are due").isEmpty();
    runIterations(2 * LARGE);
    assertThat(delivered()).containsExactlyElementsOf(written);
    assertThat(fixture.emitter.delivered())
        .extracting(sent -> Duration.between(sent.message().due(), sent.at()))
        .allMatch(late -> late.compareTo(Duration.ofSeconds(1)) <= 0);
    assertAllCommittedAndReleased();
  }

  /** Records whose delivery failed must wait for the table while the others become due. */
  @Test
  void failingTargetDoesNotBlockOtherRecords() throws Exception {
    throttleChunkWrites(10_000);
    fixture.topics.create("failing", 1);
    fixture.emitter.respondWith("failing", SendOutcome.notApplied("no leader"));
    for (int i = 0; i < LARGE; i++) {
      fixture.write(ONE, "failing", 0, new byte[2 * IntakeLoopFixture.CHUNK_BYTES]);
    }
    writeLarge(LARGE, 30_000);
    fixture.start();
    runIterations(100);
    assertThat(delivered()).containsExactlyInAnyOrderElementsOf(written);
  }

  @Test
  void retriesFailedRefetch() throws Exception {
    throttleChunkWrites(30);
    writeLarge(LARGE, HOUR);
    fixture.reader.fail(3);
    fixture.start();
    runIterations(100);
    assertThat(fixture.table.contents().chunks()).hasSize(3 * LARGE);
    assertAllCommittedAndReleased();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEvictedRecordKeepsItsRejectionWhileTheDeadLetterTopicFails(boolean isDeleted)
      throws Exception {
    throttleChunkWrites(30);
    fixture.deadLetters.respondWith(SendOutcome.notApplied("missing"));
    byte[] value = SampleMessages.random(random, 2 * IntakeLoopFixture.CHUNK_BYTES);
    for (int i = 0; i < LARGE; i++) {
      fixture.write(ZERO, "__invalid", 1_000, value);
    }
    fixture.start();
    runIterations(1);
    assertThat(gauge(MeterNames.UNLOADED)).isPositive();
    if (isDeleted) {
      fixture.delayTopics.expire(ZERO, LARGE);
    }
    runIterations(100);

    assertAllCommittedAndReleased();
    var codec = new BundleCodec();
    var chunker = new PayloadChunker(codec, ChunkStore.MAX_CHUNK_BYTES, PayloadOffloader.NONE);
    List<RejectReason> reasons = new ArrayList<>();
    for (String body : fixture.queue.bodies()) {
      for (DelayedMessage queued : codec.decode(BundleBase64.parse(body))) {
        DelayedMessage whole =
            queued.chunks().isEmpty() ? queued : chunker.join(queued, chunksOf(queued));
        reasons.add(WaitingDeadLetter.rejectionOf(whole).reason());
      }
    }
    assertThat(reasons).hasSize(LARGE).contains(RejectReason.BAD_TARGET);
    assertThat(reasons.contains(RejectReason.UNREADABLE)).isEqualTo(isDeleted);
  }

  private List<byte[]> chunksOf(DelayedMessage message) {
    ChunkReference stored = message.chunks().orElseThrow();
    return IntStream.range(0, stored.count())
        .mapToObj(number -> new ChunkStore.ChunkKey(stored.id(), number))
        .map(key -> fixture.table.chunks().read(key).orElseThrow())
        .toList();
  }

  @Test
  void deadLettersRecordsDeletedByRetention() throws Exception {
    throttleChunkWrites(30);
    writeLarge(LARGE, HOUR);
    fixture.start();
    int gone = (int) gauge(MeterNames.UNLOADED);
    fixture.delayTopics.expire(ZERO, LARGE);
    runIterations(100);
    assertThat(fixture.table.contents().chunks()).hasSize(3 * (LARGE - gone));
    assertThat(fixture.deadLetters.letters())
        .hasSize(gone)
        .extracting(DeadLetter::rejection)
        .allSatisfy(rejection ->
            assertThat(rejection.detail()).contains("Kafka deleted the record", "orders"));
    assertAllCommittedAndReleased();
  }

  @Test
  void dropsEvictedRecordsOfRevokedPartition() {
    throttleChunkWrites(10_000);
    writeLarge(LARGE, HOUR);
    fixture.start();
    fixture.delayTopics.withhold(ZERO);
    fixture.calls.runImmediately();
    fixture.runIteration();
    assertThat(gauge(MeterNames.UNLOADED)).isZero();
    assertThat(fixture.reader.reads()).isEmpty();
  }
}
