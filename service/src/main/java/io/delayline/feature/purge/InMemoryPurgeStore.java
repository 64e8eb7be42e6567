package io.delayline.feature.purge;

import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import java.util.function.Consumer;

/**
 * Keeps purge rules in memory, for the test relay and tests. Changes apply at once. Thread-safe.
 */
public final class InMemoryPurgeStore implements PurgeStore, DeliveryGate {
  private final LifecycleEventRecorder history;
  private volatile PurgeRules rules = PurgeRules.NONE;

  public InMemoryPurgeStore(LifecycleEventRecorder history) {
    this.history = history;
  }

  @Override
  public PurgeRules read() {
    return rules;
  }

  @Override
  public synchronized boolean replace(PurgeRules next) {
    boolean follows = next.revision() == rules.revision() + 1;
    if (follows) {
      rules = next;
    }
    return follows;
  }

  /** A purge can be undone, so only due messages are dropped. */
  @Override
  public void check(DelayedMessage message, Consumer<DeliveryGate.Verdict> callback) {
    callback.accept(DeliveryGate.Verdict.DELIVER);
  }

  @Override
  public boolean mayDrop(DelayedMessage message) {
    return rules.find(message).isPresent();
  }

  @Override
  public void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifUndone) {
    rules
        .find(message)
        .ifPresentOrElse(
            rule -> {
              history.purged(message, rule.id());
              callback.accept(SendOutcome.Dropped.PURGED);
            },
            ifUndone);
  }
}
