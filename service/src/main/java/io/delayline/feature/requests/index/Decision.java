package io.delayline.feature.requests.index;

import io.delayline.feature.events.LifecycleEvent;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A write that a lookup has found necessary. It is repeated until it succeeds.
 *
 * @param answers the request that gets the result; empty if this operation publishes none
 * @param occurrence for the stop of a series, the due time at which the backlog counts that series
 */
public record Decision(Optional<IndexEntry> answers, Action action, Optional<Instant> occurrence) {
  public Decision(Optional<IndexEntry> answers, Action action) {
    this(answers, action, Optional.empty());
  }

  /** The work of a decision. */
  public interface Action {
    /**
     * Starts the work without blocking. The callback receives a supplier that does the remaining,
     * blocking work and returns the result.
     */
    void start(Consumer<Supplier<Optional<LifecycleEvent>>> callback);

    /** Returns false if the work is known to be too late for any message to wait for it. */
    default boolean mayTakeEffect() {
      return true;
    }
  }
}
