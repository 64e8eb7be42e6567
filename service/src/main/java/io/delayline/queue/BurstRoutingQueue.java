package io.delayline.queue;

import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A view of the delay queue that sends the bundles of a burst to the burst queue, so that other
 * records do not wait behind them. A bundle that the burst queue certainly did not accept goes to
 * the delay queue, so a send makes up to three calls. Thread-safe.
 */
public final class BurstRoutingQueue implements DelayQueue {
  private final DelayQueue delayQueue;
  private final DelayQueue burstQueue;
  private final Function<Bundle, List<DelayedMessage>> decoder;
  private final BurstDetector detector;
  private final BurstQueueGuard guard;
  private final InstantSource wall;
  private final boolean mayPrefetch;

  /**
   * @param decoder returns no records for a bundle that it cannot read
   * @param drainRecords the drain's limit, which with {@code drainBytes} decides what is prefetched
   */
  public BurstRoutingQueue(
      DelayQueue delayQueue,
      DelayQueue burstQueue,
      Function<Bundle, List<DelayedMessage>> decoder,
      int drainRecords,
      long drainBytes,
      Host host) {
    this(
        delayQueue,
        burstQueue,
        decoder,
        new BurstDetector(drainRecords, drainBytes),
        new BurstQueueGuard(delayQueue, host),
        host.wall(),
        true);
  }

  private BurstRoutingQueue(
      DelayQueue delayQueue,
      DelayQueue burstQueue,
      Function<Bundle, List<DelayedMessage>> decoder,
      BurstDetector detector,
      BurstQueueGuard guard,
      InstantSource wall,
      boolean mayPrefetch) {
    this.delayQueue = delayQueue;
    this.burstQueue = burstQueue;
    this.decoder = decoder;
    this.detector = detector;
    this.guard = guard;
    this.wall = wall;
    this.mayPrefetch = mayPrefetch;
  }

  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    List<Integer> ordinary = new ArrayList<>();
    var burst = new BurstBatch(burstQueue.limits().messageBytes());
    for (int i = 0; i < entries.size(); i++) {
      Bundle bundle = entries.get(i).bundle();
      List<DelayedMessage> records = decoder.apply(bundle);
      boolean prefetch =
          mayPrefetch && !records.isEmpty() && records.getFirst().due().isAfter(wall.instant());
      BurstDetector.Verdict verdict = detector.countAndCheck(records, bundle.size(), prefetch);
      if (verdict.isBurst()) {
        burst.add(i, entries.get(i), records, verdict.prefetchSeconds());
      } else {
        ordinary.add(i);
      }
    }
    var outcomes = new SendOutcome[entries.size()];
    sendToDelayQueue(entries, ordinary, outcomes);
    List<OutgoingBundle> messages = burst.messages();
    if (!messages.isEmpty()) {
      burst.assign(guard.send(messages.size(), () -> burstQueue.send(messages)), outcomes);
    }
    sendToDelayQueue(
        entries, burst.indexes().stream().filter(i -> hadNoEffect(outcomes[i])).toList(), outcomes);
    return List.of(outcomes);
  }

  private void sendToDelayQueue(
      List<OutgoingBundle> entries, List<Integer> indexes, SendOutcome[] outcomes) {
    if (!indexes.isEmpty()) {
      List<SendOutcome> sent = delayQueue.send(indexes.stream().map(entries::get).toList());
      for (int i = 0; i < indexes.size(); i++) {
        outcomes[indexes.get(i)] = sent.get(i);
      }
    }
  }

  private static boolean hadNoEffect(SendOutcome outcome) {
    return outcome instanceof SendOutcome.PermanentFailure
        || (outcome instanceof SendOutcome.Retriable retriable && !retriable.unknown());
  }

  /** The drain requeues bundles that it could not prefetch, so they must not return early again. */
  @Override
  public DelayQueue withPurpose(CallPurpose purpose) {
    return new BurstRoutingQueue(
        delayQueue.withPurpose(purpose),
        burstQueue.withPurpose(purpose),
        decoder,
        detector,
        guard,
        wall,
        purpose != CallPurpose.DRAIN);
  }

  @Override
  public QueueLimits limits() {
    return delayQueue.limits();
  }

  @Override
  public String body(Bundle bundle) {
    return delayQueue.body(bundle);
  }

  @Override
  public void probeClock() {
    delayQueue.probeClock();
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    return delayQueue.receive(maxMessages, wait, visibility);
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    return delayQueue.delete(messages);
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    return delayQueue.changeVisibility(messages, visibility);
  }
}
