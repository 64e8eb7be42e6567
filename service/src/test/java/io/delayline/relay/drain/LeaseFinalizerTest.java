package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.requests.check.RepeatWait;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.progress.TransactionWaits;
import io.delayline.feature.requests.progress.UnreadRequestHold;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.RelayListener;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failed bundles beyond this replica's share of the SQS in-flight quota. */
@Timeout(120)
class LeaseFinalizerTest {
  private static final int MAX_INVISIBLE = 10_000;
  private static final Route.Limits LIMITS =
      new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final FakeDelayQueue queue = new FakeDelayQueue(clock);
  private final QueueWriter writer =
      new QueueWriter(queue, Optional.empty(), clock, skewMonitor, LIMITS, new Random(1));
  private final WatermarkLimit limit = new WatermarkLimit(clock, Duration.ofSeconds(10));
  private final InFlightShare share = DrainFixture.share(queue, clock, () -> 1);
  private final PostponedBundles postponed =
      new PostponedBundles(
          queue,
          new UnreadRequestHold(
              limit,
              new TransactionWaits(),
              new RepeatWait(
                  new InMemoryMarkerStore(), limit, clock, Duration.ofSeconds(30), Duration.ZERO)),
          new BundlePacker(new BundleCodec(), 61_440),
          DrainFixture.LEASE_TIMES,
          share,
          skewMonitor,
          new FakeHost(clock),
          new FakeSleeper(clock));
  private final LeaseFinalizer finalizer =
      new LeaseFinalizer(
          queue,
          DrainFixture.deleter(queue),
          writer,
          DrainFixture.copier(queue),
          postponed,
          share,
          clock::nanos,
          new DrainMetrics(
              new SimpleMeterRegistry(),
              RelayListener.NONE,
              new RateLimitedLogger(clock::nanos, line -> {}),
              clock::nanos));

  private void put(int bundles, long dueAfterMillis) {
    DelayedMessage message = DrainFixture.dueAfter(1, dueAfterMillis);
    String body = BundleBase64.of(SampleMessages.bundle(message));
    for (int i = 0; i < bundles; i++) {
      queue.put(body, Duration.ZERO);
    }
  }

  /** Receives and fails every visible bundle, and returns their number. */
  private int receiveAndFail() throws Exception {
    int received = 0;
    List<ReceivedMessage> some = queue.receive(10, Duration.ZERO, DrainFixture.LEASE);
    while (!some.isEmpty()) {
      received += some.size();
      List<BundleLease> leases = new ArrayList<>();
      for (ReceivedMessage incoming : some) {
        leases.add(failed(incoming));
      }
      finalizer.finish(leases, SampleMessages.NOON, false);
      some = queue.receive(10, Duration.ZERO, DrainFixture.LEASE);
    }
    return received;
  }

  private BundleLease failed(ReceivedMessage incoming) throws Exception {
    List<DelayedMessage> messages = new BundleCodec().decode(BundleBase64.parse(incoming.body()));
    long deadline = clock.nanos() + DrainFixture.LEASE.toNanos();
    var previous = finalizer.progress(incoming.messageId());
    var lease =
        new BundleLease(
            incoming, DrainFixture.records(messages), previous, deadline, clock::nanos, any -> {});
    lease.completeAll(SendOutcome.notApplied("no leader"));
    return lease;
  }

  /** Frequent retries would delay healthy bundles, and every call is billed. */
  @Test
  void boundsTheReceiveRateDuringALongOutage() throws Exception {
    int bundles = 2 * MAX_INVISIBLE;
    put(bundles, 0);
    List<Integer> eachSecond = new ArrayList<>();
    for (int second = 0; second < 180; second++) {
      eachSecond.add(receiveAndFail());
      clock.advance(Duration.ofSeconds(1));
    }
    double mean = eachSecond.stream().skip(60).mapToInt(Integer::intValue).average().orElseThrow();
    assertThat(mean).as("each about every 30 s, not every second").isLessThan(bundles / 10.0);
    assertThat(queue.size()).as("none lost, none twice").isEqualTo(bundles);
  }

  @Test
  void requeuesWithTheMaximumDelayBeyondTheQuotaShare() throws Exception {
    put(MAX_INVISIBLE, 0);
    receiveAndFail();
    assertThat(queue.calls(QueueCall.SEND)).isZero();
    put(1, 0);
    receiveAndFail();
    assertThat(queue.calls(QueueCall.SEND)).isEqualTo(1);
    clock.advance(Duration.ofSeconds(29));
    assertThat(queue.visible()).as("the released bundles").isEqualTo(MAX_INVISIBLE);
    clock.advance(Duration.ofSeconds(1));
    assertThat(queue.visible()).isEqualTo(MAX_INVISIBLE + 1);
  }

  @Test
  void doesNotDelayARequeuedBundlePastItsLeadTime() throws Exception {
    put(MAX_INVISIBLE, 0);
    receiveAndFail();
    put(1, 10_000);
    receiveAndFail();
    assertThat(queue.calls(QueueCall.SEND)).isEqualTo(1);
    clock.advance(Duration.ofSeconds(8));
    assertThat(queue.visible())
        .as("visible at the start of the lead time")
        .isEqualTo(MAX_INVISIBLE + 1);
  }

  @Test
  void requeuesABundleThatWaitsForIntakeBeyondTheQuotaShareForAsLongAsTheWaitHasLasted()
      throws Exception {
    DelayedMessage plain = DrainFixture.dueAfter(1, 60_000);
    var withId =
        new DelayedMessage(plain.source(), plain.target(), new MessageId("a", plain.due()));
    String body = BundleBase64.of(SampleMessages.bundle(withId));
    IntStream.rangeClosed(0, MAX_INVISIBLE).forEach(_ -> queue.put(body, Duration.ZERO));
    clock.advance(Duration.ofSeconds(600));

    receiveAndFail();

    assertThat(postponed.size()).isEqualTo(MAX_INVISIBLE);
    clock.advance(Duration.ofSeconds(599));
    assertThat(queue.visible()).as("the bundles that nothing has renewed").isEqualTo(MAX_INVISIBLE);
    clock.advance(Duration.ofSeconds(1));
    assertThat(queue.visible()).isEqualTo(MAX_INVISIBLE + 1);
  }
}
