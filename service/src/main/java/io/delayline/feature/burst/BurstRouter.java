package io.delayline.feature.burst;

import io.delayline.feature.burst.BurstDetector.Verdict;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.QueueRouter;
import io.delayline.relay.queue.ScheduledBundle;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the bundles of a burst to the burst queue, so that other records do not wait behind them. A
 * bundle that the burst queue certainly did not accept goes to the delay queue, so a send makes up
 * to three calls. Thread-safe.
 */
public final class BurstRouter implements QueueRouter {
  private final DelayQueue delayQueue;
  private final DelayQueue burstQueue;
  private final BurstDetector detector;
  private final BurstQueueGuard guard;

  /**
   * @param drainRecords the drain's limit, which with {@code drainBytes} decides what is prefetched
   */
  public BurstRouter(
      DelayQueue delayQueue, DelayQueue burstQueue, int drainRecords, long drainBytes, Host host) {
    this(
        delayQueue,
        burstQueue,
        new BurstDetector(drainRecords, drainBytes),
        new BurstQueueGuard(delayQueue, host));
  }

  private BurstRouter(
      DelayQueue delayQueue, DelayQueue burstQueue, BurstDetector detector, BurstQueueGuard guard) {
    this.delayQueue = delayQueue;
    this.burstQueue = burstQueue;
    this.detector = detector;
    this.guard = guard;
  }

  @Override
  public BurstRouter withPurpose(CallPurpose purpose) {
    return new BurstRouter(
        delayQueue.withPurpose(purpose), burstQueue.withPurpose(purpose), detector, guard);
  }

  @Override
  public List<SendOutcome> send(List<ScheduledBundle> bundles) {
    List<Verdict> verdicts = bundles.stream().map(detector::count).toList();
    List<Integer> ordinary = new ArrayList<>();
    var burst = new BurstBatch(burstQueue.limits().messageBytes());
    for (int i = 0; i < bundles.size(); i++) {
      if (verdicts.get(i).isBurst()) {
        burst.add(i, bundles.get(i), verdicts.get(i).prefetchSeconds());
      } else {
        ordinary.add(i);
      }
    }
    var outcomes = new SendOutcome[bundles.size()];
    sendToDelayQueue(bundles, ordinary, outcomes);
    List<OutgoingBundle> messages = burst.messages();
    if (!messages.isEmpty()) {
      burst.assign(guard.send(messages.size(), () -> burstQueue.send(messages)), outcomes);
    }
    for (int i = 0; i < bundles.size(); i++) {
      if (!(outcomes[i] instanceof SendOutcome.Acknowledged)) {
        detector.uncount(bundles.get(i), verdicts.get(i));
      }
    }
    sendToDelayQueue(
        bundles, burst.indexes().stream().filter(i -> hadNoEffect(outcomes[i])).toList(), outcomes);
    return List.of(outcomes);
  }

  private void sendToDelayQueue(
      List<ScheduledBundle> bundles, List<Integer> indexes, SendOutcome[] outcomes) {
    if (!indexes.isEmpty()) {
      List<SendOutcome> sent =
          delayQueue.send(indexes.stream().map(i -> bundles.get(i).outgoing()).toList());
      for (int i = 0; i < indexes.size(); i++) {
        outcomes[indexes.get(i)] = sent.get(i);
      }
    }
  }

  private static boolean hadNoEffect(SendOutcome outcome) {
    return outcome instanceof SendOutcome.PermanentFailure
        || (outcome instanceof SendOutcome.Retriable retriable && !retriable.unknown());
  }
}
