package io.delayline.drain;

import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.queue.QueueWriter;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Sends the next occurrences of series to the delay queue. Those of all leases share bundles and
 * calls. The drain parks a distant one when it receives it, as it does overflow. Thread-safe.
 */
public final class SuccessorWriter {
  private record Successor(DelayedMessage message, Consumer<SendOutcome> callback) {}

  private final BundlePacker packer;
  private final QueueWriter queue;
  private final Consumer<DelayedMessage> onStored;
  private final Executor calls;
  private final Executor afterLinger;

  private List<Successor> waiting = new ArrayList<>();

  /**
   * @param onStored receives each message that SQS has acknowledged
   */
  public SuccessorWriter(
      BundlePacker packer, QueueWriter queue, Consumer<DelayedMessage> onStored, Host host) {
    this.packer = packer;
    this.queue = queue;
    this.onStored = onStored;
    this.calls = new BoundedExecutor(host.threads(), Tuning.QUEUE_CALLS);
    this.afterLinger = host.delayedExecutor(Tuning.SHORT_LINGER, calls);
  }

  /** Does not block. Calls back once, unless the replica closes first. */
  void send(DelayedMessage message, Consumer<SendOutcome> callback) {
    boolean first;
    synchronized (this) {
      first = waiting.isEmpty();
      waiting.add(new Successor(message, callback));
    }
    if (first) {
      afterLinger.execute(this::flush);
    }
  }

  private synchronized List<Successor> takeWaiting() {
    List<Successor> taken = waiting;
    waiting = new ArrayList<>();
    return taken;
  }

  private void flush() {
    List<Successor> successors = takeWaiting();
    IdentityHashMap<DelayedMessage, Consumer<SendOutcome>> callbacks = new IdentityHashMap<>();
    successors.forEach(successor -> callbacks.put(successor.message(), successor.callback()));
    List<BundlePacker.PackedBundle> bundles =
        packer.pack(successors.stream().map(Successor::message).toList());
    int start = 0;
    for (List<QueueWriter.QueueEntry> batch :
        queue.batches(bundles.stream().map(QueueWriter.QueueEntry::of).toList())) {
      List<BundlePacker.PackedBundle> contents = bundles.subList(start, start + batch.size());
      start += batch.size();
      calls.execute(() -> report(contents, queue.send(batch), callbacks));
    }
  }

  private void report(
      List<BundlePacker.PackedBundle> bundles,
      List<SendOutcome> outcomes,
      IdentityHashMap<DelayedMessage, Consumer<SendOutcome>> callbacks) {
    for (int i = 0; i < bundles.size(); i++) {
      for (DelayedMessage message : bundles.get(i).messages()) {
        if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
          onStored.accept(message);
        }
        Objects.requireNonNull(callbacks.get(message)).accept(outcomes.get(i));
      }
    }
  }
}
