package io.delayline.ops.source.table;

import io.delayline.health.ExternalCall;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier.Policy;
import io.delayline.resilience.StoreCaller;
import io.delayline.runtime.ConfigurationException;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Makes every call of a store through a {@link BulkRetrier}, whatever the call's policy. A write
 * either succeeds for all its entries or throws, so its caller can ignore the outcomes.
 */
public record BulkCaller(BulkRetrier retrier) implements StoreCaller {
  /** Adds no circuit breaker, because the command must wait for the table. */
  @Override
  public StoreCaller withBreaker() {
    return this;
  }

  @Override
  public <T> Supplier<T> shared(Supplier<T> read) {
    return read;
  }

  @Override
  public <T> T get(ExternalCall call, Policy policy, Supplier<T> action) {
    return retrier.get(action);
  }

  @Override
  public <T> List<SendOutcome> batch(
      ExternalCall call,
      Policy policy,
      List<T> entries,
      Function<List<T>, List<SendOutcome>> action) {
    List<T> remaining = entries;
    while (!remaining.isEmpty()) {
      List<T> attempt = remaining;
      remaining = retrier.get(() -> unprocessed(attempt, action.apply(attempt)));
    }
    return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
  }

  @Override
  public <T> SendOutcome single(
      ExternalCall call, Policy policy, T entry, Function<T, SendOutcome> action) {
    return retrier.get(() -> requireSuccess(action.apply(entry)));
  }

  /**
   * Returns the entries to write again. Throws only if none was written, because a partly processed
   * batch counts as progress.
   */
  private static <T> List<T> unprocessed(List<T> entries, List<SendOutcome> outcomes) {
    if (!outcomes.contains(SendOutcome.ACKNOWLEDGED)) {
      requireSuccess(outcomes.getFirst());
    }
    return IntStream.range(0, entries.size())
        .filter(i -> !outcomes.get(i).equals(SendOutcome.ACKNOWLEDGED))
        .mapToObj(entries::get)
        .toList();
  }

  /** Returns the outcome, and throws if it is a failure. */
  public static SendOutcome requireSuccess(SendOutcome outcome) {
    return switch (outcome) {
      case SendOutcome.Retriable failure ->
          throw new ServiceUnavailableException("Writing to the table failed: " + failure.cause());
      case SendOutcome.PermanentFailure(Rejection rejection) ->
          throw new ConfigurationException("The table rejects a write: " + rejection.detail());
      default -> outcome;
    };
  }
}
