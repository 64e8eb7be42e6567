package io.delayline.feature.burst;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCounts;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BurstRouterTest {
  private static final DelayedMessage BULK = message("bulk", 0);
  private static final int DRAIN_BYTES = 16_000;
  private static final DelayedMessage OTHER = message("other", 0);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeDelayQueue delayQueue = new FakeDelayQueue(() -> SampleMessages.NOON);
  private final FakeDelayQueue burstQueue = new FakeDelayQueue(clock);
  private final Queue<Runnable> hangingCalls = new ArrayDeque<>();
  private boolean hangs;
  private final QueueWriter router =
      new QueueWriter(
          delayQueue,
          Optional.of(
              new BurstRouter(
                  delayQueue,
                  burstQueue,
                  BurstDetector.RECORDS_PER_SECOND,
                  DRAIN_BYTES,
                  new FakeHost(clock) {
                    @Override
                    public Executor threads() {
                      return hangs ? hangingCalls::add : Runnable::run;
                    }
                  })),
          clock,
          new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2)),
          new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)),
          new Random(1));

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
  void avoidsAHangingBurstQueueEvenAfterItsLateResponse() {
    router.sendAll(List.of(bundle(BULK)));
    hangs = true;
    assertThat(router.send(List.of(bundle(BULK))))
        .containsExactly(SendOutcome.unknownOutcome("the burst queue does not respond"));
    hangs = false;
    hangingCalls.remove().run();

    assertThat(router.send(List.of(bundle(BULK)))).containsExactly(SendOutcome.ACKNOWLEDGED);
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
  void doesNotPrefetchWhatTheDrainHadNoRoomFor() {
    router.send(List.of(later(BurstDetector.RECORDS_PER_SECOND, 19).asRequeue(0)));
    router.send(Collections.nCopies(2, later(1, 19).asRequeue(0)));

    assertThat(visibleAfter(15)).isEmpty();
    assertThat(visibleAfter(16)).containsExactly(1, 1);
  }

  @Test
  void prefetchesOverflowThatTheDrainRequeues() {
    router.send(List.of(later(BurstDetector.RECORDS_PER_SECOND, 20).asRequeue(0)));
    router.send(Collections.nCopies(2, later(1, 20).asRequeue(0)));

    assertThat(visibleAfter(16)).containsExactly(2);
  }

  @Test
  void thePurposeOfAWriterDoesNotAffectPrefetching() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    sendLater(router.withPurpose(CallPurpose.DRAIN), 1, 2);

    assertThat(visibleAfter(58)).containsExactly(2);
  }

  @Test
  void requeuedBundlesLeaveTheRoomForPrefetchingToOthers() {
    router.send(List.of(later(BurstDetector.RECORDS_PER_SECOND, 12)));
    router.sendAll(Collections.nCopies(20, later(1_000, 12).asRequeue(0)));
    router.send(Collections.nCopies(2, later(1, 12)));

    assertThat(visibleAfter(7)).isEmpty();
    assertThat(visibleAfter(8)).containsExactly(2);
  }

  @Test
  void neitherJoinsOverdueBundlesNorDelaysThem() {
    router.send(List.of(bundle(BULK), bundle(BULK)));

    assertThat(visibleAfter(0)).containsExactly(1, 1);
  }

  @Test
  void doesNotJoinOverflowAndDoesNotCountItWhenItIsPromoted() {
    router.send(List.of(later(BurstDetector.RECORDS_PER_SECOND, 1_000)));
    router.sendAll(Collections.nCopies(20, later(1, 1_000)));
    assertThat(visibleAfter(900)).hasSize(20).containsOnly(1);

    router.send(List.of(later(BurstDetector.RECORDS_PER_SECOND, 1_000)));
    router.send(Collections.nCopies(2, later(1, 1_000)));
    assertThat(visibleAfter(995)).isEmpty();
    assertThat(visibleAfter(996)).containsExactly(2);
  }

  @Test
  void doesNotCountWhatTheDelayQueueRefused() {
    delayQueue.fail(QueueCall.SEND, CallFault.THROTTLED);
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);

    assertThat(sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(burstQueue.size()).isZero();
  }

  @Test
  void bundlesThatFellBackLeaveTheRoomForPrefetchingToOthers() {
    sendLater(router, BurstDetector.RECORDS_PER_SECOND, 1);
    burstQueue.fail(QueueCall.SEND, CallFault.THROTTLED);
    sendLater(router, 1, 10);
    sendLater(router, 1, 5);

    assertThat(visibleAfter(58)).containsExactly(5);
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
  private static List<SendOutcome> sendLater(QueueWriter queue, int records, int bundles) {
    return queue.send(Collections.nCopies(bundles, later(records, 62)));
  }

  private static QueueEntry later(int records, int dueSecond) {
    return bundle(
        Collections.nCopies(records, message("bulk", dueSecond)).toArray(DelayedMessage[]::new));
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

  /** All bundles have the same bytes, so the size of a message shows how many it joins. */
  private static QueueEntry bundle(DelayedMessage... messages) {
    return new QueueEntry(
        SampleMessages.bundle(BULK),
        messages.length == 0 ? BULK.due() : messages[0].due(),
        BundleCounts.of(List.of(messages)));
  }

  private static DelayedMessage message(String target, int second) {
    DelayedMessage sample = SampleMessages.message(1, SampleMessages.NOON.plusSeconds(second), 10);
    return new DelayedMessage(sample.source(), new DeliveryTarget(target, null), sample.id());
  }
}
