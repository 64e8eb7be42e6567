package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bundles that fail for longer than SQS and DynamoDB keep them. */
class BundleCopierTest {
  private static final Duration STEP = Duration.ofHours(5);

  private final DrainFixture fixture = new DrainFixture();

  BundleCopierTest() {
    fixture.queue.retainFor(Duration.ofDays(14));
    fixture.duringSleeps(fixture.loads::runAll);
  }

  private void drain() throws InterruptedException {
    fixture.drainer.runOnce();
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
      fixture.loads.runAll();
    }
    fixture.batches.runAll();
  }

  private void drainFor(int days) throws InterruptedException {
    Instant end = fixture.clock.instant().plus(Duration.ofDays(days));
    while (fixture.clock.instant().isBefore(end)) {
      drain();
      fixture.advance(STEP);
      fixture.table.editor().expire(ItemKind.CHUNKS, fixture.clock.instant());
    }
  }

  @Test
  void aLargeRecordOutlivesItsFirstChunksWhileItsTargetFails() throws Exception {
    DelayedMessage large = SampleMessages.message(1, SampleMessages.NOON, 2_500);
    fixture.put(fixture.payloads.writer().store(large).message());
    fixture.emitter.respondWith("orders", SendOutcome.notApplied("no leader"));
    drainFor(60);

    fixture.emitter.respondWith("orders", SendOutcome.ACKNOWLEDGED);
    drainFor(1);

    assertThat(fixture.emitter.delivered())
        .singleElement()
        .satisfies(
            it -> assertThat(it.message().source().value()).isEqualTo(large.source().value()));
    assertThat(fixture.queue.size()).isZero();
    fixture.deletions.runAll();
    assertThat(fixture.table.contents().chunks()).isEmpty();
    fixture.assertNothingInFlight();
  }

  @Test
  void aLargeRecordOutlivesItsFirstChunksWhileItsDeadLetterFails() throws Exception {
    DelayedMessage large = SampleMessages.message(1, SampleMessages.NOON, 2_500);
    fixture.put(fixture.payloads.writer().store(large).message());
    fixture.emitter.respondWith(
        "orders",
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large")));
    fixture.deadLetters.respondWith(SendOutcome.notApplied("the topic does not exist"));
    drainFor(60);

    fixture.deadLetters.respondWith(SendOutcome.ACKNOWLEDGED);
    drainFor(1);

    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> assertThat(letter.value()).isEqualTo(large.source().value()));
  }

  /** Version 2 refers to S3, and this replica has no bucket. */
  @ParameterizedTest
  @ValueSource(bytes = {Bundle.REFERENCE_VERSION, Bundle.LAST_VERSION})
  void aBundleOfANewerVersionIsCopiedUnchanged(byte version) throws Exception {
    String body = BundleBase64.of(new Bundle(new byte[] {version, 1, 2, 3}));
    fixture.queue.put(body, Duration.ZERO);

    drainFor(30);

    assertThat(fixture.queue.bodies()).containsExactly(body);
  }

  @Test
  void aCopyWithAnUnknownOutcomeIsRepeated() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.emitter.respondWith("orders", SendOutcome.notApplied("no leader"));
    fixture.queue.fail(QueueCall.SEND, CallFault.LOST_REQUEST);

    drainFor(30);

    assertThat(fixture.queue.size()).isOne();
  }

  @Test
  void referencesThatTheHandlerCannotResolveAreCopiedUnchanged() throws Exception {
    var references = new Bundle(new byte[] {Bundle.REFERENCE_VERSION, 1, 2, 3});
    BundleLease lease = fixture.lease(new LeaseContents.References(references), _ -> {});
    lease.completeAll(SendOutcome.notApplied("no slice could be read"));
    fixture.advance(Duration.ofSeconds(1));

    fixture.finalizer.finish(
        List.of(lease), fixture.clock.instant().plus(Duration.ofDays(1)), false);

    assertThat(fixture.queue.bodies()).containsExactly(BundleBase64.of(references));
  }
}
