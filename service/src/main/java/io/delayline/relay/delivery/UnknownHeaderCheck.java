package io.delayline.relay.delivery;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * Rejects records with control headers that only a newer release understands, which can happen
 * during a rolling upgrade. Delivering them would silently ignore the instruction.
 */
final class UnknownHeaderCheck {
  private UnknownHeaderCheck() {}

  /** Returns the rejection, or empty if all control headers are known. */
  static Optional<Rejection> check(List<Header> normalizedHeaders) {
    for (Header header : normalizedHeaders) {
      if (HeaderNames.isUnknownControl(header.name())) {
        return Optional.of(new Rejection(RejectReason.BAD_HEADER, detail(header.name())));
      }
    }
    return Optional.empty();
  }

  private static String detail(String name) {
    return "The delivering replica does not support header %s. Send the record again after all replicas are upgraded."
        .formatted(PrintableText.quoted(name));
  }
}
