package io.delayline.feature.requests.series;

import io.delayline.model.DelayedMessage;
import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.BoundedExecutor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stores definitions, so that a series can survive the loss of its occurrence. Thread-safe.
 *
 * @param executor runs the id index's calls
 */
public record DefinitionWriter(SeriesStore store, BoundedExecutor executor, InstantSource wall) {
  /**
   * The latest deadline for a write, counted from now. The write thus goes ahead of bulk work, as
   * the definition's index operation did once it had started.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /**
   * Stores a definition whose index operation is complete, without blocking.
   *
   * @param shift is added to the write's deadline, as it is to the other deadlines of its target
   * @param mayStart is asked when the write's turn has come; if it refuses, the write fails
   * @param onResult receives {@link SendOutcome.Dropped} if the record was read before, and its
   *     series has started. A late repeat of the first occurrence would skip those that are due
   *     meanwhile.
   */
  public void write(
      DelayedMessage first,
      Duration shift,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    Instant now = wall.instant();
    Instant deadline = Collections.min(List.of(first.due(), now.plus(MAX_WAIT)));
    var calls = executor.dueAt(deadline.plus(shift), now);
    var once = new OnceOnlyCallback(onResult);
    once.runGuarded(
        () -> calls.execute(() -> once.runGuarded(() -> once.accept(tryWrite(first, mayStart)))));
  }

  private SendOutcome tryWrite(DelayedMessage first, BooleanSupplier mayStart) {
    if (!mayStart.getAsBoolean()) {
      return SendOutcome.notApplied("the partition is revoked");
    }
    try {
      boolean hasStarted =
          store
              .putDefinition(first)
              .filter(state -> !state.claimed().isBefore(first.due()))
              .isPresent();
      return hasStarted ? SendOutcome.Dropped.DUPLICATE : SendOutcome.ACKNOWLEDGED;
    } catch (ServiceUnavailableException e) {
      return SendOutcome.notApplied(e);
    }
  }
}
