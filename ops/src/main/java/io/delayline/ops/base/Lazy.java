package io.delayline.ops.base;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is made on first use. A failure is not kept. Thread-safe. */
public final class Lazy<T> implements Supplier<T> {
  private final Supplier<T> factory;
  private @Nullable T value;

  public Lazy(Supplier<T> factory) {
    this.factory = factory;
  }

  @Override
  public synchronized T get() {
    if (value == null) {
      value = factory.get();
    }
    return value;
  }

  /** Passes on the value, unless it was never made. */
  public synchronized void ifPresent(Consumer<T> action) {
    Optional.ofNullable(value).ifPresent(action);
  }
}
