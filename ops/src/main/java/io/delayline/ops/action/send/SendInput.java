package io.delayline.ops.action.send;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import java.io.InputStream;
import java.util.Optional;

/** What a send reads its records from. */
public sealed interface SendInput {
  /** The record, or what its lines may omit. */
  OutgoingRecord defaults();

  /** One record, or several with numbered ids. */
  record Copies(OutgoingRecord defaults, int count) implements SendInput {}

  /**
   * One record for each line.
   *
   * @param fromLine the first line to use, from 1
   * @param condition empty to send every line
   */
  record Lines(
      InputStream in,
      OutgoingRecord defaults,
      boolean isJson,
      long fromLine,
      Optional<SendCondition> condition)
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
