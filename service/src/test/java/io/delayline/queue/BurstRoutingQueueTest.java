package io.delayline.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.SendOutcome;
import io.delayline.queue.DelayQueue.OutgoingBundle;
import io.delayline.queue.FakeDelayQueue.CallFault;
import io.delayline.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BurstRoutingQueueTest {
  private static final DelayedMessage BULK = message("bulk", 0);
  private static final int DRAIN_BYTES = 16_000;
  private static final DelayedMessage OTHER = message("other", 0);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeDelayQueue delayQueue = new FakeDelayQueue(() -> SampleMessages.NOON);
  private final FakeDelayQueue burstQueue = new FakeDelayQueue(clock);
  private final IdentityHashMap<Bundle, List<DelayedMessage>> contents = new IdentityHashMap<>();
  private final DelayQueue router =
      new BurstRoutingQueue(
          delayQueue,
          burstQueue,
          bundle -> contents.getOrDefault(bundle, List.of()),
          BurstDetector.RECORDS_PER_SECOND,
          DRAIN_BYTES,
          new FakeHost(clock));

  @BeforeEach
  void fillTheSecond() {
    var records =
        Collections.nCopies(BurstDetector.RECORDS_PER_SECOND, BULK).toArray(DelayedMessage[]::new);
    router.withPurpose(CallPurpose.PROMOTION).send(List.of(bundle(records)));
  }

  @Test
  void keepsOtherTargetsOtherSecondsAndUnreadableBundlesInTheDelayQueue() {
    router.send(List.of(bundle(OTHER), bundle(BULK, OTHER), bundle(message("bulk", 1)), bundle()));

    assertThat(delayQueue.size()).isEqualTo(5);
    assertThat(burstQueue.calls(QueueCall.SEND)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"THROTTLED, 3, 0", "PARTLY_REFUSED, 2, 1", "PARTLY_REJECTED, 2, 1"})
  void fallsBackToTheDelayQueue(CallFault fault, int inDelayQueue, int inBurstQueue) {
    burstQueue.fail(QueueCall.SEND, fault);

    assertThat(router.send(List.of(bundle(BULK), bundle(BULK))))
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(delayQueue.size()).isEqualTo(inDelayQueue);
    assertThat(burstQueue.size()).isEqualTo(inBurstQueue);
  }

  @Test
  void reportsAnUnknownOutcomeForItsOwnEntryWithoutResending() {
    burstQueue.fail(QueueCall.SEND, CallFault.LOST_RESPONSE);

    assertThat(router.send(List.of(bundle(BULK), bundle(OTHER))))
        .hasExactlyElementsOfTypes(SendOutcome.Retriable.class, SendOutcome.Acknowledged.class);
    assertThat(delayQueue.size()).isEqualTo(2);
  }

  @Test
  void avoidsAFailingBurstQueueForAWhile() {
    burstQueue.fail(QueueCall.SEND, CallFault.LOST_RESPONSE);
    router.send(List.of(bundle(BULK)));

    assertThat(router.send(List.of(bundle(BULK)))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(burstQueue.calls(QueueCall.SEND)).isEqualTo(1);

    clock.advance(Duration.ofSeconds(30));
    router.send(List.of(bundle(BULK)));
    assertThat(burstQueue.calls(QueueCall.SEND)).isEqualTo(2);
  }

  @Test
  void joinsPrefetchedBundlesAndMakesThemVisibleEarlier() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);

    assertThat(sendLater(router, 1, 7)).hasSize(7).containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(visibleAfter(57)).isEmpty();
    assertThat(visibleAfter(58)).containsExactlyInAnyOrder(5, 2);
  }

  @Test
  void prefetchesOnlyWhatFitsAReplica() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    sendLater(router, 1, 10);
    sendLater(router, 1, 10);

    long fit = DRAIN_BYTES * 3 / 4 / Tuning.prefetchFootprint(SampleMessages.bundle(BULK).size());
    assertThat(visibleAfter(58).stream().mapToLong(count -> count).sum()).isEqualTo(fit);
    assertThat(visibleAfter(59)).hasSize((int) (20 - fit)).containsOnly(1);
  }

  @Test
  void doesNotPrefetchWhatTheDrainRequeues() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    sendLater(router.withPurpose(CallPurpose.DRAIN), 1, 2);

    assertThat(visibleAfter(58)).isEmpty();
    assertThat(visibleAfter(59)).containsExactly(1, 1);
  }

  @Test
  void requeuedBundlesLeaveTheRoomForPrefetchingToOthers() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    sendLater(router.withPurpose(CallPurpose.DRAIN), 1, 10);
    sendLater(router.withPurpose(CallPurpose.DRAIN), 1, 10);
    sendLater(router, 1, 2);

    assertThat(visibleAfter(58)).containsExactly(2);
  }

  @Test
  void sendsTheBundlesOfARefusedMessageToTheDelayQueueOneByOne() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    int before = delayQueue.size();
    burstQueue.fail(QueueCall.SEND, CallFault.THROTTLED);

    assertThat(sendLater(router, 1, 3)).hasSize(3).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(delayQueue.size()).isEqualTo(before + 3);
  }

  /** Sends bundles with a delay of a minute. */
  private List<SendOutcome> sendLater(DelayQueue queue, int records, int bundles) {
    var messages = Collections.nCopies(records, message("bulk", 62)).toArray(DelayedMessage[]::new);
    return queue.send(
        Stream.generate(() -> new OutgoingBundle(bundle(messages).bundle(), 60))
            .limit(bundles)
            .toList());
  }

  /** Receives from the burst queue, and returns the number of joined bundles in each message. */
  private List<Integer> visibleAfter(int seconds) {
    clock.advance(Duration.between(clock.instant(), SampleMessages.NOON.plusSeconds(seconds)));
    return Stream.generate(() -> burstQueue.receive(10, Duration.ZERO, Duration.ofHours(1)))
        .takeWhile(received -> !received.isEmpty())
        .flatMap(List::stream)
        .map(received -> Base64.getDecoder().decode(received.body()).length - 1)
        .map(bytes -> bytes / (SampleMessages.bundle(BULK).size() - 1))
        .toList();
  }

  private OutgoingBundle bundle(DelayedMessage... messages) {
    Bundle bundle = SampleMessages.bundle(BULK);
    contents.put(bundle, List.of(messages));
    return new OutgoingBundle(bundle, 0);
  }

  private static DelayedMessage message(String target, int second) {
    DelayedMessage sample = SampleMessages.message(1, SampleMessages.NOON.plusSeconds(second), 10);
    return new DelayedMessage(sample.source(), new DeliveryTarget(target, null), sample.id());
  }
}
