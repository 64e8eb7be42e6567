package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Draining large records and their duplicates. */
@Timeout(120)
class LargeRecordDrainTest {
  private static final int SIZE = 2_500;
  private static final SendOutcome REFUSED =
      new SendOutcome.PermanentFailure(
          new Rejection(RejectReason.TARGET_REFUSED, "too large for the target"));

  private final DrainFixture fixture = new DrainFixture();
  private final DelayedMessage large = message(1_500);

  private static DelayedMessage message(long millis) {
    return SampleMessages.message(1, SampleMessages.NOON.plusMillis(millis), SIZE);
  }

  /** Stores the payload and then enqueues the reference, as intake does. */
  private void send(DelayedMessage message) {
    PayloadWriter.PayloadWriteResult stored = fixture.payloads.writer().store(message);
    assertThat(stored.outcome()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    fixture.put(stored.message());
  }

  private void drain() throws InterruptedException {
    fixture.drainer.runOnce();
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
      fixture.loads.runAll();
    }
    fixture.batches.runAll();
  }

  private double alreadySettled() {
    return fixture.registry.counter(MeterNames.LARGE, "kind", "gone").count();
  }

  private void assertSettled() {
    assertThat(fixture.queue.size()).isZero();
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks()).as("chunks").isEmpty();
    fixture.assertNothingInFlight();
  }

  @Test
  void deliversThePayloadOnTimeAndThenDeletesItsChunks() throws Exception {
    send(large);
    drain();
    assertThat(fixture.emitter.delivered())
        .singleElement()
        .satisfies(sent -> {
          assertThat(sent.at()).isEqualTo(large.due());
          assertThat(sent.message().source().key()).isEqualTo(large.source().key());
          assertThat(sent.message().source().value()).isEqualTo(large.source().value());
        });
    assertThat(fixture.table.contents().chunks()).as("removed in the background only").hasSize(3);
    assertSettled();
  }

  /** A crash between Kafka's acknowledgement and the SQS delete leaves the same state. */
  @Test
  void settlesADuplicateWhoseChunksWereDeleted() throws Exception {
    send(large);
    drain();
    fixture.deletions.runAll();
    fixture.put(fixture.payloads.writer().store(large).message());
    fixture.table.contents().chunks().forEach(chunk -> fixture.table.chunks().delete(chunk.key()));
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(1);
    assertThat(alreadySettled()).isEqualTo(1);
    assertSettled();
  }

  @Test
  void deliversADuplicateStoredAfterTheDeletion() throws Exception {
    send(large);
    drain();
    fixture.deletions.runAll();
    send(large);
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(2);
    assertSettled();
  }

  @Test
  void deliversADuplicateLoadedBeforeTheDeletion() throws Exception {
    send(large);
    send(large);
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(2);
    assertSettled();
  }

  @Test
  void settlesADuplicateAndLeavesItsRemainingChunksToTtl() throws Exception {
    send(large);
    drain();
    fixture.table.fail(TableCall.DELETE_CHUNK, CallFault.THROTTLED);
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks()).as("left").hasSize(1);
    assertThat(fixture.registry.counter(MeterNames.CHUNKS, "kind", "left").count()).isEqualTo(1);

    DelayedMessage reference =
        new PayloadChunker(new BundleCodec(), DrainFixture.CHUNK_BYTES, PayloadOffloader.NONE)
            .split(
                large, SampleMessages.bundle(large), SampleMessages.NOON.plus(Duration.ofDays(1)))
            .reference();
    fixture.put(reference);
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(1);
    assertThat(alreadySettled()).isEqualTo(1);
    assertThat(fixture.queue.size()).isZero();
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks())
        .as("chunks that a recovery may be restoring")
        .hasSize(1);
    fixture.assertNothingInFlight();
  }

  @Test
  void keepsChunksAfterASendWithAnUnknownOutcome() throws Exception {
    fixture.emitter.respondOnceWith("orders", SendOutcome.unknownOutcome("timed out"));
    send(large);
    drain();
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks()).hasSize(3);
    fixture.advance(Duration.ofSeconds(30));
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(1);
    assertSettled();
  }

  @Test
  void releasesTheBundleWhenAChunkReadFails() throws Exception {
    fixture.table.fail(TableCall.READ_CHUNK, CallFault.LOST_REQUEST);
    send(large);
    drain();
    assertThat(fixture.emitter.attempts()).isEmpty();
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.redelivered()).as("nothing was sent").isZero();
    fixture.advance(Duration.ofSeconds(30));
    drain();
    assertThat(fixture.emitter.delivered()).hasSize(1);
    assertSettled();
  }

  @Test
  void sendsNothingWhenTheLoadUsesUpTheLease() throws Exception {
    fixture.table.during(TableCall.READ_CHUNK, () -> fixture.clock.advance(Duration.ofSeconds(5)));
    send(large);
    drain();
    assertThat(fixture.emitter.attempts()).isEmpty();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.assertNothingInFlight();
  }

  @Test
  void deadLettersThePayloadWhenTheTargetRejectsIt() throws Exception {
    fixture.emitter.respondWith("orders", REFUSED);
    send(large);
    drain();
    assertDeadLetterHasPayload();
    assertSettled();
  }

  private void assertDeadLetterHasPayload() {
    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .returns(large.source().key(), DeadLetter::key)
        .returns(large.source().value(), DeadLetter::value);
  }

  /** The bundle is received a day early. */
  @Test
  void deadLettersThePayloadWhenParkingIsRejected() throws Exception {
    fixture.parking.respondPerMessage(any -> REFUSED);
    send(message(Duration.ofDays(1).toMillis()));
    fixture.drainer.runOnce();
    fixture.loads.runImmediately();
    fixture.batches.runAll();
    assertDeadLetterHasPayload();
    assertSettled();
  }

  @Test
  void skipsTheLoadWhileTheTargetIsUnavailable() throws Exception {
    fixture.topics.create("elsewhere", 1);
    send(new DelayedMessage(large.source(), new DeliveryTarget("missing", null), large.id()));
    drain();
    int loads = fixture.table.calls(TableCall.READ_CHUNK);
    assertThat(loads).as("loaded while the topic status is unknown").isPositive();
    fixture.advance(Duration.ofSeconds(1));
    drain();
    assertThat(fixture.table.calls(TableCall.READ_CHUNK)).isEqualTo(loads);
    assertThat(fixture.queue.size()).isEqualTo(1);
  }

  @Test
  void deadLettersARecordWhosePayloadExpired() throws Exception {
    send(large);
    fixture.table.contents().chunks().forEach(chunk -> fixture.table.chunks().delete(chunk.key()));
    fixture.advance(Duration.ofDays(30));
    drain();
    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> assertThat(letter.rejection().detail()).contains("expired"));
    assertSettled();
  }

  @Test
  void deadLettersACorruptPayloadAndLeavesItsChunksToTtl() throws Exception {
    send(large);
    Chunk last = fixture.table.contents().chunks().getLast();
    fixture.table.chunks().put(new Chunk(last.key(), new byte[] {1}, last.expiresAt()));
    drain();
    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> assertThat(letter.rejection().detail()).contains("checksum"));
    assertThat(fixture.queue.size()).isZero();
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks())
        .as("chunks that a recovery may be restoring")
        .hasSize(3);
    fixture.assertNothingInFlight();
  }
}
