package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Intake of records that are too large for a bundle. */
@Timeout(120)
class LargeRecordIntakeTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;
  private static final long HOUR = 3_600_000;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();
  private final byte[] value = new byte[2 * IntakeLoopFixture.CHUNK_BYTES];

  LargeRecordIntakeTest() {
    new Random(5).nextBytes(value);
  }

  private void write(long dueAfterMillis) {
    fixture.write(ZERO, "orders", dueAfterMillis, value);
  }

  private long committed() {
    fixture.commit();
    return fixture.delayTopics.committed(ZERO);
  }

  private void advanceAndRun(Duration time) {
    fixture.clock.advance(time);
    fixture.runIteration();
  }

  private void deliverAllHeld() throws InterruptedException {
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
    fixture.calls.runAll();
  }

  private void assertDelivered() {
    assertThat(fixture.emitter.delivered())
        .singleElement()
        .satisfies(sent -> assertThat(sent.message().source().value()).isEqualTo(value));
    assertThat(committed()).isEqualTo(1);
    assertThat(fixture.budget.bytes()).isZero();
  }

  @Test
  void dispatchesReferencesAfterStoringPayloads() {
    write(60_000);
    write(HOUR);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    assertThat(fixture.table.contents().chunks()).hasSize(6);
    assertThat(fixture.queue.bodies()).allSatisfy(body -> assertThat(body).hasSizeLessThan(600));
    assertThat(fixture.table.contents().rowCount()).isEqualTo(1);
    assertThat(committed()).isEqualTo(3);
    assertThat(fixture.budget.records()).isZero();
    assertThat(fixture.slots.bytes()).isZero();
  }

  @Test
  void oneRecordBeyondTheBudgetPausesNoOthersButTwoDo() throws Exception {
    var small = new IntakeLoopFixture(1_000_000);
    for (int round = 1; round <= 2; round++) {
      int before = small.accepted.size();
      for (int bytes : new int[] {3_000_000, 10, 600_000, 10}) {
        small.write(ZERO, "orders", 1_500, new byte[bytes]);
        small.runIteration();
      }
      assertThat(small.accepted).hasSize(before + 3);
      small.clock.advance(Duration.ofMillis(1_500));
      for (int i = 0; i < 2; i++) {
        small.timer.runOnce();
        small.runIteration();
      }
    }
    assertThat(small.emitter.delivered()).hasSize(8);
  }

  @Test
  void deliversImminentRecordWithoutChunks() throws Exception {
    write(1_500);
    fixture.start();
    deliverAllHeld();
    assertThat(fixture.table.calls(TableCall.PUT_CHUNK)).isZero();
    assertDelivered();
  }

  @Test
  void storesAndEnqueuesAfterFailedDelivery() throws Exception {
    fixture.emitter.respondWith("orders", SendOutcome.unknownOutcome("timed out"));
    write(0);
    fixture.start();
    deliverAllHeld();
    fixture.runIteration();
    assertThat(fixture.table.contents().chunks()).hasSize(3);
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(committed()).isEqualTo(1);
  }

  @Test
  void storesAndEnqueuesOnRevocation() {
    write(1_500);
    fixture.start();
    fixture.calls.runImmediately();
    fixture.delayTopics.withhold(ZERO);
    fixture.runIteration();
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.table.contents().chunks()).hasSize(3);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
  }

  @Test
  void retriesPayloadWriteWithoutBlockingSmallRecords() {
    fixture.table.fail(TableCall.PUT_CHUNK, CallFault.THROTTLED, CallFault.LOST_RESPONSE);
    write(60_000);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    assertThat(fixture.queue.size()).as("the small one").isEqualTo(1);
    assertThat(committed()).isZero();
    advanceAndRun(Duration.ofSeconds(1));
    advanceAndRun(Duration.ofSeconds(1));
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(committed()).isEqualTo(2);
  }

  @Test
  void deliversFromMemoryIfDueBeforeStored() throws Exception {
    fixture.table.fail(TableCall.PUT_CHUNK, CallFault.THROTTLED, CallFault.THROTTLED);
    write(3_000);
    fixture.start();
    advanceAndRun(Duration.ofSeconds(2));
    deliverAllHeld();
    assertDelivered();
    assertThat(fixture.queue.size()).isZero();
  }

  /** The bundle never reached the queue, so nothing refers to the chunks. */
  @Test
  void deletesChunksAfterDeliveryFromMemory() throws Exception {
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);
    write(3_000);
    fixture.start();
    assertThat(fixture.table.contents().chunks()).hasSize(3);
    advanceAndRun(Duration.ofSeconds(2));
    deliverAllHeld();
    assertDelivered();
    assertThat(fixture.table.contents().chunks()).isEmpty();
  }

  /** The first owner loses the partition after storing the payload. */
  @Test
  void rereadRecordOverwritesItsOwnChunks() {
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);
    write(60_000);
    fixture.start();
    List<ChunkKey> before = fixture.table.contents().chunks().stream().map(Chunk::key).toList();
    fixture.delayTopics.expel(fixture.source);
    fixture.runIteration();
    fixture.runIteration();
    assertThat(fixture.table.calls(TableCall.PUT_CHUNK)).isEqualTo(2 * before.size());
    assertThat(fixture.table.contents().chunks().stream().map(Chunk::key)).isEqualTo(before);
    assertThat(fixture.queue.size()).isEqualTo(1);
  }
}
