package io.delayline.ops.testrelay;

import io.delayline.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.purge.PurgeCheck;
import io.delayline.purge.PurgeRules;
import io.delayline.purge.PurgeStore;
import java.util.function.Consumer;

/** The test relay's purge rules. A change is in effect at once. Not thread-safe. */
final class InMemoryPurges implements PurgeStore, PurgeCheck {
  private final LifecycleEventRecorder history;
  private PurgeRules rules = PurgeRules.NONE;

  InMemoryPurges(LifecycleEventRecorder history) {
    this.history = history;
  }

  @Override
  public PurgeRules read() {
    return rules;
  }

  @Override
  public boolean replace(PurgeRules next) {
    boolean follows = next.revision() == rules.revision() + 1;
    if (follows) {
      rules = next;
    }
    return follows;
  }

  @Override
  public boolean covers(DelayedMessage message) {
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
