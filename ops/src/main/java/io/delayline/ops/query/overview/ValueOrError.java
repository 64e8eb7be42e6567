package io.delayline.ops.query.overview;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The latest result of reading one source. Both components are null until the first result. */
public record ValueOrError<T>(@Nullable T value, @Nullable String error) {

  static <T> ValueOrError<T> of(T value) {
    return new ValueOrError<>(value, null);
  }

  static <T> ValueOrError<T> failed(String error) {
    return new ValueOrError<>(null, error);
  }

  static <T> ValueOrError<T> pending() {
    return new ValueOrError<>(null, null);
  }

  Optional<T> optional() {
    return Optional.ofNullable(value);
  }
}
