package io.delayline.feature.requests.series;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Gives the first occurrence of a series its {@link IntervalPhase}, and stores it as the
 * definition, so that the series can survive the loss of its occurrence. Thread-safe.
 *
 * @param executor runs the id index's calls
 * @param onStored receives the first occurrence of each stored definition
 */
public record DefinitionWriter(
    SeriesStore store,
    BoundedExecutor executor,
    InstantSource wall,
    Consumer<DelayedMessage> onStored) {
  /**
   * The latest deadline for a write, counted from now. The write thus goes ahead of bulk work, as
   * the definition's index operation did once it had started.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /**
   * Stores a definition whose index operation is complete, without blocking.
   *
   * @param mayStart is asked when the write's turn has come; if it refuses, the write fails
   * @param onFirst receives the first occurrence to schedule, before a successful result
   * @param onResult receives {@link SendOutcome.Dropped} if the series has no occurrence, or if the
   *     record was read before and its series has started. A late repeat of the first occurrence
   *     would skip those that are due meanwhile.
   */
  public void write(
      DelayedMessage asRead,
      BooleanSupplier mayStart,
      Consumer<DelayedMessage> onFirst,
      Consumer<SendOutcome> onResult) {
    Instant now = wall.instant();
    boolean lacksStart = SeriesHeaderParser.lacksStart(asRead.source().headers());
    Instant deadline =
        Collections.min(List.of(lacksStart ? now : asRead.due(), now.plus(MAX_WAIT)));
    var calls = executor.dueAt(Map.of(asRead.target().topic(), deadline), now);
    var once = new OnceOnlyCallback(onResult);
    Runnable write = () -> once.accept(tryWrite(asRead, lacksStart, mayStart, onFirst));
    once.runGuarded(() -> calls.execute(() -> once.runGuarded(write)));
  }

  private SendOutcome tryWrite(
      DelayedMessage asRead,
      boolean lacksStart,
      BooleanSupplier mayStart,
      Consumer<DelayedMessage> onFirst) {
    if (!mayStart.getAsBoolean()) {
      return SendOutcome.notApplied("the partition is revoked");
    }
    try {
      Optional<DelayedMessage> first = lacksStart ? inPhase(asRead) : Optional.of(asRead);
      if (first.isEmpty()
          || store
              .putDefinition(first.get())
              .filter(state -> !state.claimed().isBefore(first.get().due()))
              .isPresent()) {
        return SendOutcome.Dropped.DUPLICATE;
      }
      onStored.accept(first.get());
      onFirst.accept(first.get());
      return SendOutcome.ACKNOWLEDGED;
    } catch (ServiceUnavailableException e) {
      return SendOutcome.notApplied(e);
    }
  }

  private Optional<DelayedMessage> inPhase(DelayedMessage asRead) {
    var copy = new Occurrence(asRead);
    return store.state(copy.definition()).map(state -> copy.firstOf(state.definition()));
  }
}
