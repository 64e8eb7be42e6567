package io.delayline.feature.requests.series;

import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.LingeringBatcher;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Tuning;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends the next occurrences of series to the delay queue. Those of all leases share bundles and
 * calls. The drain parks a distant one when it receives it, as it does overflow. Thread-safe.
 */
public final class SuccessorWriter extends LingeringBatcher<SuccessorWriter.Successor, QueueEntry> {
  record Successor(DelayedMessage message, Consumer<SendOutcome> callback) {}

  private final BundlePacker packer;
  private final QueueWriter queue;
  private final Consumer<DelayedMessage> onStored;

  /**
   * @param onStored receives each message that SQS has acknowledged
   */
  public SuccessorWriter(
      BundlePacker packer, QueueWriter queue, Consumer<DelayedMessage> onStored, Host host) {
    super(
        new BoundedExecutor(host.threads(), Tuning.QUEUE_CALLS),
        host.timer(Tuning.SHORT_LINGER),
        new InFlightBudget(Long.MAX_VALUE, Long.MAX_VALUE));
    this.packer = packer;
    this.queue = queue;
    this.onStored = onStored;
  }

  /** Does not block. Calls back exactly once. */
  void send(DelayedMessage message, Consumer<SendOutcome> callback) {
    add(List.of(new Successor(message, callback)), 0);
  }

  @Override
  protected List<List<BatchEntry<Successor, QueueEntry>>> pack(List<Successor> successors) {
    IdentityHashMap<DelayedMessage, Successor> byMessage = new IdentityHashMap<>();
    successors.forEach(successor -> byMessage.put(successor.message(), successor));
    List<BatchEntry<Successor, QueueEntry>> entries =
        packer.pack(successors.stream().map(Successor::message).toList()).stream()
            .map(p ->
                new BatchEntry<>(
                    QueueEntry.of(p), p.messages().stream().map(byMessage::get).toList()))
            .toList();
    return queue.batches(entries, entry -> entry.content().bundle());
  }

  @Override
  protected List<SendOutcome> call(List<BatchEntry<Successor, QueueEntry>> batch) {
    return queue.send(contents(batch));
  }

  @Override
  protected void onOutcome(List<Successor> successors, SendOutcome outcome) {
    try {
      if (outcome instanceof SendOutcome.Acknowledged) {
        successors.forEach(successor -> onStored.accept(successor.message()));
      }
    } finally {
      runForAll(successors, successor -> successor.callback().accept(outcome));
    }
  }
}
