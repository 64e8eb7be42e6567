package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.resilience.CallRetrier.Policy;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes the calls of a {@code Resilient*Store}, and decides how they are retried. */
public interface StoreCaller {
  /** Returns a view with its own circuit breaker, or this caller if it must never fail fast. */
  StoreCaller withBreaker();

  /** Returns a read of one item that concurrent callers may share. */
  <T> Supplier<T> shared(Supplier<T> read);

  /** Makes a call that returns a value, and throws if it fails. */
  <T> T get(ExternalCall call, Policy policy, Supplier<T> action);

  /** Makes an idempotent call that returns a value, with the standard retries. */
  default <T> T get(ExternalCall call, Supplier<T> action) {
    return get(call, Policy.STANDARD, action);
  }

  /** Makes an idempotent call with the standard retries. */
  default void run(ExternalCall call, Runnable action) {
    run(call, Policy.STANDARD, action);
  }

  /** Makes a call that throws if it fails. */
  default void run(ExternalCall call, Policy policy, Runnable action) {
    var _ =
        get(
            call,
            policy,
            () -> {
              action.run();
              return true;
            });
  }

  /** Makes a batch call and retries only its failed entries. Returns the outcomes in order. */
  <T> List<SendOutcome> batch(
      ExternalCall call,
      Policy policy,
      List<T> entries,
      Function<List<T>, List<SendOutcome>> action);

  /** Like {@link #batch}, for a call with a single entry. */
  default <T> SendOutcome single(
      ExternalCall call, Policy policy, T entry, Function<T, SendOutcome> action) {
    return batch(call, policy, Collections.singletonList(entry), _ -> List.of(action.apply(entry)))
        .getFirst();
  }
}
