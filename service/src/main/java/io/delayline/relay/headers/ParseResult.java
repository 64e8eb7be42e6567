package io.delayline.relay.headers;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import java.util.function.Function;

/** A parsed value or a rejection. In a chain of steps, the first rejection wins. */
public sealed interface ParseResult<T> {
  record Valid<T>(T value) implements ParseResult<T> {}

  record Invalid<T>(Rejection rejection) implements ParseResult<T> {}

  static <T> ParseResult<T> invalid(RejectReason reason, String detail) {
    return new Invalid<>(new Rejection(reason, detail));
  }

  default <R> ParseResult<R> flatMap(Function<T, ParseResult<R>> next) {
    return switch (this) {
      case Valid<T>(T value) -> next.apply(value);
      case Invalid<T>(Rejection rejection) -> new Invalid<>(rejection);
    };
  }

  default <R> ParseResult<R> map(Function<T, R> mapper) {
    return flatMap(value -> new Valid<>(mapper.apply(value)));
  }

  default T orElse(Function<Rejection, T> ifInvalid) {
    return switch (this) {
      case Valid<T>(T value) -> value;
      case Invalid<T>(Rejection rejection) -> ifInvalid.apply(rejection);
    };
  }
}
