package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RelayListener;
import io.delayline.relay.queue.DelayQueue.QueueLimits;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Targets that wait separately, in a queue with a hundredth of the real quota. */
class PostponedBundlesTest {
  private static final int SHARE = 100;
  private static final String BILLING = "billing";
  private static final String SHOP = "shop";

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final Map<String, Duration> waits =
      new HashMap<>(Map.of(BILLING, Duration.ofMinutes(10)));
  private final Set<String> failing = new HashSet<>();
  private final List<String> delivered = new ArrayList<>();
  private int replicas = 1;

  private final BundleCodec codec = new BundleCodec();
  private final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final FakeDelayQueue queue =
      new FakeDelayQueue(
          clock, new QueueLimits(1 << 20, 1 << 20, 12 * SHARE, QueueLimits.MAX_RETENTION));
  private final InFlightShare share = DrainFixture.share(queue, clock, () -> replicas);
  private final PostponedBundles postponed =
      new PostponedBundles(
          queue,
          new Hold(),
          new BundlePacker(codec, 61_440),
          DrainFixture.LEASE_TIMES,
          share,
          skewMonitor,
          new FakeHost(clock),
          new FakeSleeper(new ManualClock(SampleMessages.NOON)));
  private final LeaseFinalizer finalizer =
      new LeaseFinalizer(
          queue,
          DrainFixture.deleter(queue),
          new QueueWriter(
              queue,
              Optional.empty(),
              clock,
              skewMonitor,
              new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)),
              new Random(1)),
          DrainFixture.copier(queue),
          postponed,
          share,
          clock::nanos,
          new DrainMetrics(
              new SimpleMeterRegistry(),
              RelayListener.NONE,
              new RateLimitedLogger(clock::nanos, _ -> {}),
              clock::nanos));

  private final class Hold implements DeliveryHold {
    @Override
    public boolean holdsBack(String target, long dueSecond) {
      return waits.containsKey(target);
    }

    @Override
    public boolean appliesTo(DelayedMessage message) {
      return true;
    }

    @Override
    public Duration waited(String target) {
      return waits.getOrDefault(target, Duration.ZERO);
    }
  }

  /** Enqueues bundles that have one message for each of the targets. */
  private void put(int bundles, Instant due, String... targets) {
    List<DelayedMessage> messages = Stream.of(targets).map(each -> message(each, due)).toList();
    String body = BundleBase64.of(Bundle.of(List.of(codec.encode(messages).bytes())));
    for (int i = 0; i < bundles; i++) {
      queue.put(body, Duration.ZERO);
    }
  }

  private static DelayedMessage message(String target, Instant due) {
    var source =
        new SourceRecord(
            new RecordOrigin("delay", 0, target.length()),
            due.minusSeconds(60),
            null,
            null,
            List.of(Header.of(HeaderNames.TOPIC, target)));
    return new DelayedMessage(source, new DeliveryTarget(target, null), new MessageId("a", due));
  }

  /** Drains the queue and runs the loop, four times for each second. */
  private void run(double seconds) throws Exception {
    for (int i = 0; i < 4 * seconds; i++) {
      clock.advance(Duration.ofMillis(250));
      postponed.runOnce();
      for (int left = queue.visible(); left > 0; left--) {
        finish(queue.receive(1, Duration.ZERO, DrainFixture.LEASE).getFirst());
      }
    }
  }

  private void finish(ReceivedMessage incoming) throws Exception {
    List<DelayedMessage> messages = codec.decode(BundleBase64.parse(incoming.body()));
    var lease =
        new BundleLease(
            incoming,
            DrainFixture.records(messages),
            finalizer.progress(incoming.messageId()),
            clock.nanos() + DrainFixture.LEASE.toNanos(),
            clock::nanos,
            _ -> {});
    for (int index : lease.unsettled()) {
      String target = messages.get(index).target().topic();
      if (waits.containsKey(target) || failing.contains(target)) {
        lease.complete(index, SendOutcome.notApplied("not now"));
      } else {
        delivered.add(target);
        lease.complete(index, SendOutcome.ACKNOWLEDGED);
      }
    }
    finalizer.finish(List.of(lease), clock.instant(), false);
  }

  private void fillTheShareWithBilling() throws Exception {
    put(3 * SHARE, clock.instant(), BILLING);
    run(1);
    assertThat(postponed.size()).isEqualTo(SHARE);
  }

  @Test
  void deliversTheOtherMessagesOfAMixedBundleAndPostponesTheRest() throws Exception {
    put(1, clock.instant(), BILLING, SHOP);
    run(0.25);
    assertThat(delivered).containsExactly(SHOP);

    run(60);
    assertThat(postponed.size()).isOne();

    waits.clear();
    run(0.25);
    assertThat(delivered).containsExactly(SHOP, BILLING);
  }

  @Test
  void returnsABundleAsSoonAsOneOfItsTargetsResumes() throws Exception {
    waits.put(SHOP, Duration.ZERO);
    put(1, clock.instant(), BILLING, SHOP);
    put(1, clock.instant(), BILLING);
    run(60);
    assertThat(queue.calls(QueueCall.RECEIVE)).isEqualTo(2);

    waits.remove(SHOP);
    run(0.25);

    assertThat(delivered).containsExactly(SHOP);
    assertThat(queue.calls(QueueCall.RECEIVE)).as("billing's bundle stays").isEqualTo(3);
  }

  @Test
  void aBriefWaitStaysBriefWhileAnotherTargetHasUsedTheShareUp() throws Exception {
    fillTheShareWithBilling();
    waits.put(SHOP, Duration.ZERO);
    for (int i = 0; i < 8; i++) {
      put(5, clock.instant(), SHOP);
      run(0.25);
    }
    run(0.25);
    assertThat(queue.inFlight()).isEqualTo(SHARE);

    waits.remove(SHOP);
    run(0.25);

    assertThat(delivered).hasSize(40).containsOnly(SHOP);
  }

  @Test
  void aBriefFailureStaysBriefWhileAnotherTargetHasUsedTheShareUp() throws Exception {
    fillTheShareWithBilling();
    failing.add(SHOP);
    put(1, clock.instant(), SHOP);
    run(0.25);

    failing.clear();
    run(1);

    assertThat(delivered).containsExactly(SHOP);
  }

  @Test
  void requeuesABundleForAsLongAsItsOwnTargetHasWaited() throws Exception {
    waits.put(SHOP, Duration.ofSeconds(40));
    put(SHARE + 1, clock.instant(), SHOP);
    run(0.25);

    waits.remove(SHOP);
    run(40);

    assertThat(delivered).hasSize(SHARE + 1);
  }

  @Test
  void aRequeuedBundleDoesNotReturnAtOnceBeforeItsDueTime() throws Exception {
    fillTheShareWithBilling();
    int receives = queue.calls(QueueCall.RECEIVE);

    put(1, clock.instant().plusSeconds(2), BILLING);
    run(5);

    assertThat(queue.calls(QueueCall.RECEIVE)).isEqualTo(receives + 1);
  }

  @Test
  void requeuesTheExcessWhenTheGroupGrows() throws Exception {
    fillTheShareWithBilling();

    replicas = 20;
    run(6);

    assertThat(queue.inFlight()).isEqualTo(SHARE / 4);
    assertThat(queue.size()).as("none lost, none twice").isEqualTo(3 * SHARE);
  }
}
