package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.LingeringBatcher;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Joins the deletes of several receives into one call, and limits the concurrent calls. With a call
 * per short receive, a replica that lacks CPU would queue thousands of calls until all time out.
 * Thread-safe.
 */
public final class BundleDeleter extends LingeringBatcher<BundleDeleter.Deletion, ReceivedMessage> {
  /** Arbitrary: a result always ends the sleep. */
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(1);

  record Deletion(
      ReceivedMessage message, AtomicReference<@Nullable SendOutcome> outcome, Sleeper caller) {}

  private final DelayQueue queue;
  private final Host host;

  public BundleDeleter(DelayQueue queue, Host host) {
    super(
        new BoundedExecutor(host.threads(), Tuning.DELETE_CALLS),
        host.timer(Tuning.SHARED_DELETE_LINGER),
        new InFlightBudget(DelayQueue.MAX_BATCH, Long.MAX_VALUE));
    this.queue = queue;
    this.host = host;
  }

  /**
   * Deletes the messages, and returns one outcome per message, in order.
   *
   * @param isUrgent whether to make the call without waiting for further messages
   */
  List<SendOutcome> delete(List<ReceivedMessage> messages, boolean isUrgent)
      throws InterruptedException {
    Sleeper sleeper = host.newSleeper();
    List<Deletion> deletions =
        messages.stream()
            .map(each -> new Deletion(each, new AtomicReference<>(), sleeper))
            .toList();
    if (isUrgent || deletions.size() == DelayQueue.MAX_BATCH) {
      pack(deletions).forEach(this::submit);
    } else {
      add(deletions, 0);
    }
    while (deletions.stream().anyMatch(each -> each.outcome().get() == null)) {
      sleeper.sleep(IDLE_SLEEP);
    }
    return deletions.stream().map(each -> Objects.requireNonNull(each.outcome().get())).toList();
  }

  /** The newest messages that would need a further, partly filled call linger again. */
  @Override
  protected List<List<BatchEntry<Deletion, ReceivedMessage>>> pack(List<Deletion> deletions) {
    int size = deletions.size();
    int packed = size < DelayQueue.MAX_BATCH ? size : size - size % DelayQueue.MAX_BATCH;
    add(deletions.subList(packed, size), 0);
    return deletions.subList(0, packed).stream()
        .map(each -> new BatchEntry<>(each.message(), List.of(each)))
        .gather(Gatherers.windowFixed(DelayQueue.MAX_BATCH))
        .toList();
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<Deletion, ReceivedMessage>> batch) {
    return queue.delete(contents(batch));
  }

  @Override
  protected void onOutcome(List<Deletion> deletions, SendOutcome outcome) {
    for (Deletion deletion : deletions) {
      deletion.outcome().set(outcome);
      deletion.caller().wake();
    }
  }
}
