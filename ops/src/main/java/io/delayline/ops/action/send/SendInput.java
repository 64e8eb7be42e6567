package io.delayline.ops.action.send;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** What a send reads its records from. */
public sealed interface SendInput {
  /** The record, or what its lines may omit. */
  OutgoingRecord defaults();

  /** One record, or several with numbered ids. */
  record Copies(OutgoingRecord defaults, int count) implements SendInput {}

  /**
   * The bytes of the lines.
   *
   * @param isFile whether each call of {@code stream} begins at the first line again
   */
  record Bytes(Supplier<InputStream> stream, boolean isFile) {}

  /**
   * One record for each line.
   *
   * @param fromLine the first line to use, from 1. If it is given, lines may be sent again.
   * @param condition empty to send every line
   * @param deliverNow whether a line may have a time that is past
   */
  record Lines(
      Bytes bytes,
      OutgoingRecord defaults,
      boolean isJson,
      OptionalLong fromLine,
      Optional<SendCondition> condition,
      boolean deliverNow)
      implements SendInput {}

  default Optional<SendCondition> condition() {
    return Optional.empty();
  }

  /** Whether a record may cancel or replace something, or define a series. */
  default boolean mayHaveRequests() {
    return this instanceof Lines
        || defaults().headers().stream()
            .map(Header::name)
            .anyMatch(
                name -> HeaderNames.SERIES.contains(name) || HeaderNames.CANCELLING.contains(name));
  }
}
