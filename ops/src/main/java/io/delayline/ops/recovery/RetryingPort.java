package io.delayline.ops.recovery;

import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.BulkRetrier;
import io.delayline.runtime.ConfigurationException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link BulkRetrier} to every call of a store. A write then either succeeds for all
 * its entries or throws, so its caller can ignore the outcomes.
 */
public record RetryingPort(Object store) implements InvocationHandler {
  public static <T> T of(Class<T> port, T store) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(), new Class<?>[] {port}, new RetryingPort(store)));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) {
    if (method.getReturnType().isInstance(proxy)) {
      // Returns the proxy instead of a view of the store, such as one with a circuit breaker,
      // because the view would have no retries.
      return proxy;
    }
    Object[] given = arguments == null ? new Object[0] : arguments;
    if (given.length > 0
        && given[0] instanceof List<?> entries
        && method.getGenericReturnType().getTypeName().contains(SendOutcome.class.getName())) {
      writeAll(method, given, entries);
      return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
    }
    return BulkRetrier.SHARED
        .get(() ->
            call(method, given)
                .map(result ->
                    result instanceof SendOutcome outcome ? requireSuccess(outcome) : result))
        .orElse(null);
  }

  /** A throttled table processes only a part of a batch, which counts as progress. */
  private void writeAll(Method method, Object[] arguments, List<?> entries) {
    List<?> remaining = entries;
    while (!remaining.isEmpty()) {
      List<?> attempt = remaining;
      arguments[0] = attempt;
      remaining =
          BulkRetrier.SHARED.get(
              () -> unprocessed(attempt, (List<?>) call(method, arguments).orElseThrow()));
    }
  }

  private static List<?> unprocessed(List<?> entries, List<?> outcomes) {
    if (!outcomes.contains(SendOutcome.ACKNOWLEDGED)) {
      requireSuccess((SendOutcome) outcomes.getFirst());
    }
    return IntStream.range(0, entries.size())
        .filter(i -> !outcomes.get(i).equals(SendOutcome.ACKNOWLEDGED))
        .mapToObj(entries::get)
        .toList();
  }

  private Optional<Object> call(Method method, Object[] arguments) {
    try {
      return Optional.ofNullable(method.invoke(store, arguments));
    } catch (InvocationTargetException | IllegalAccessException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e);
    }
  }

  static SendOutcome requireSuccess(SendOutcome outcome) {
    return switch (outcome) {
      case SendOutcome.Retriable failure ->
          throw new ServiceUnavailableException("Writing to the table failed: " + failure.cause());
      case SendOutcome.PermanentFailure(Rejection rejection) ->
          throw new ConfigurationException("The table rejects a write: " + rejection.detail());
      default -> outcome;
    };
  }
}
