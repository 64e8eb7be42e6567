package io.delayline.relay.queue;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.BundleShrinker;
import io.delayline.relay.payload.PayloadStorageFixture;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShrinkingDelayQueueTest {
  private final ManualClock clock = new ManualClock(NOON);
  private final BundleCodec codec = new BundleCodec();
  private final FakeDelayQueue sqs = new FakeDelayQueue(clock);
  private final TestTable table = new TestTable();
  private final InFlightBudget budget = new InFlightBudget(1, Long.MAX_VALUE);
  private final DelayQueue queue;
  private boolean mustStayInline;

  ShrinkingDelayQueueTest() {
    PayloadWriter payloads =
        PayloadStorageFixture.create(
                table,
                PayloadStorageFixture.ampleMemory(),
                Runnable::run,
                Runnable::run,
                clock,
                new SimpleMeterRegistry())
            .writer();
    queue =
        new ShrinkingDelayQueue(
            sqs, new BundleShrinker(codec, payloads, _ -> mustStayInline, budget), clock::nanos);
    sqs.refuseAbove(4_096);
  }

  private static Bundle bundle(int... sizes) {
    return Bundle.joined(
        IntStream.range(0, sizes.length)
            .mapToObj(i ->
                SampleMessages.message(i, NOON, SampleMessages.random(new Random(i), sizes[i])))
            .map(SampleMessages::bundle)
            .toList());
  }

  private List<SendOutcome> send(Bundle... bundles) {
    return queue.send(Stream.of(bundles).map(each -> new OutgoingBundle(each, 10)).toList());
  }

  private List<Bundle> receiveAfter(int seconds) throws Exception {
    clock.advance(Duration.ofSeconds(seconds));
    List<Bundle> bundles = new ArrayList<>();
    for (int i = 0; i < sqs.size(); i++) {
      for (var message : queue.receive(1, Duration.ZERO, Duration.ofMinutes(1))) {
        bundles.add(BundleBase64.parse(message.body()));
      }
    }
    return bundles;
  }

  @Test
  void sendsEachRecordOnceAndStoresOnlyTheLargeOnes() throws Exception {
    assertThat(send(bundle(900, 30_000, 900, 900, 5_000, 900, 900)))
        .containsExactly(SendOutcome.ACKNOWLEDGED);

    List<DelayedMessage> messages = codec.decode(Bundle.joined(receiveAfter(10)));
    assertThat(messages).map(DelayedMessage::id).hasSize(7).doesNotHaveDuplicates();
    assertThat(messages).filteredOn(each -> each.chunks().isPresent()).hasSize(2);
    assertThat(table.calls(TableCall.PUT_CHUNK)).isEqualTo(2);
  }

  @Test
  void splitsReferencesToS3() throws Exception {
    Bundle some =
        BundleBase64.parse(
            Files.readString(Path.of("src/test/resources/s3-tier/references.base64")).strip());
    Bundle many = Bundle.joined(Collections.nCopies(100, some));

    assertThat(send(many)).containsExactly(SendOutcome.ACKNOWLEDGED);

    assertThat(sqs.size()).isGreaterThan(1);
    assertThat(SliceReferenceCodec.decode(Bundle.joined(receiveAfter(10))))
        .hasSameSizeAs(SliceReferenceCodec.decode(many));
  }

  @Test
  void shortensTheDelayByTheTimeThatTheChunksTook() throws Exception {
    table.during(TableCall.PUT_CHUNK, () -> clock.advance(Duration.ofSeconds(3)));
    send(bundle(5_000));

    assertThat(receiveAfter(6)).isEmpty();
    assertThat(receiveAfter(1)).hasSize(1);
  }

  @Test
  void sendsNoPartAndTriesNoFurtherBundleIfAChunkFails() {
    table.fail(TableCall.PUT_CHUNK, CallFault.LOST_RESPONSE);

    List<SendOutcome> outcomes = send(bundle(100, 5_000), bundle(5_000), bundle(100));

    assertThat(outcomes.subList(0, 2))
        .allMatch(each -> each instanceof SendOutcome.Retriable later && !later.unknown());
    assertThat(outcomes).endsWith(SendOutcome.ACKNOWLEDGED);
    assertThat(sqs.size()).isOne();
    assertThat(budget.reservedRecords()).isZero();
  }

  @Test
  void sendsNoFurtherPartIfTheFirstFails() {
    table.during(TableCall.PUT_CHUNK, () -> sqs.fail(QueueCall.SEND, CallFault.THROTTLED));

    assertThat(send(bundle(9_000, 2_500, 2_500, 2_500)).getFirst())
        .isInstanceOf(SendOutcome.Retriable.class);
    assertThat(sqs.size()).isZero();
  }

  @Test
  void reportsAPartlySentBundleAsUnknown() {
    // The first two calls have one entry, which this fault spares.
    sqs.fail(
        QueueCall.SEND,
        CallFault.PARTLY_REFUSED,
        CallFault.PARTLY_REFUSED,
        CallFault.PARTLY_REFUSED);

    assertThat(send(bundle(1_500, 1_500, 1_500)))
        .singleElement()
        .matches(each -> each instanceof SendOutcome.Retriable later && later.unknown());
  }

  @Test
  void leavesTheBundleToItsSenderWhileTheBudgetIsInUse() {
    budget.acquire(1, 0);

    assertThat(send(bundle(5_000)).getFirst()).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(table.contents().chunks()).isEmpty();
  }

  @Test
  void keepsTheRefusalOfWhatCannotBeMadeSmaller() {
    mustStayInline = true;

    assertThat(send(bundle(100, 5_000), new Bundle(new byte[5_000])))
        .hasOnlyElementsOfType(SendOutcome.PermanentFailure.class);
    assertThat(sqs.size()).isZero();
    assertThat(table.contents().chunks()).isEmpty();
  }

  @Test
  void keepsTheRefusalOfABundleThatFitsEveryQueue() {
    sqs.refuseAbove(0);

    assertThat(send(bundle(500)).getFirst()).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(sqs.calls(QueueCall.SEND)).isOne();
  }
}
