package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@code delay-…} headers of one record: each known, given once, not empty, strictly UTF-8.
 * {@code delay-failure} may hold any bytes, because it only describes an error.
 */
public record ControlHeaders(Map<String, String> values) {
  /** The advice for a {@code delay-cancel} that is null, without a final period. */
  public static final String CANCEL_COLUMN =
      "In an outbox table, declare its column NOT NULL DEFAULT false";

  private static final String FAILURE_WITHOUT_RETRY =
      "delay-failure requires delay-retry. Add delay-retry with the name of a retry policy, or"
          + " remove delay-failure.";

  public ControlHeaders {
    values = Map.copyOf(values);
  }

  /**
   * Validates and collects the control headers, ignoring all others.
   *
   * @param known the supported header names
   */
  public static ParseResult<ControlHeaders> parse(List<Header> headers, Set<String> known) {
    Map<String, String> values = new HashMap<>();
    for (Header header : HeaderNormalizer.effective(headers)) {
      if (header.name().startsWith(HeaderNames.CONTROL_PREFIX)) {
        Optional<String> error = add(header, known, values);
        if (error.isPresent()) {
          return ParseResult.invalid(
              RejectReason.BAD_HEADER,
              "The header %s %s.".formatted(PrintableText.quoted(header.name()), error.get()));
        }
      }
    }
    return new ParseResult.Valid<>(new ControlHeaders(values));
  }

  /** Rejects headers that cannot be combined. */
  public ParseResult<ControlHeaders> checkCombination() {
    if (has(HeaderNames.FAILURE) && !has(HeaderNames.RETRY)) {
      return ParseResult.invalid(RejectReason.BAD_HEADER, FAILURE_WITHOUT_RETRY);
    }
    if (has(HeaderNames.SPREAD) && has(HeaderNames.RETRY)) {
      return ParseResult.invalid(
          RejectReason.BAD_HEADER,
          "delay-spread cannot be combined with delay-retry. Remove it, and give the retry"
              + " policy a jitter instead.");
    }
    return new ParseResult.Valid<>(this);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  public ControlHeaders without(String name) {
    Map<String, String> rest = new HashMap<>(values);
    rest.remove(name);
    return new ControlHeaders(rest);
  }

  private static Optional<String> add(
      Header header, Set<String> known, Map<String, String> values) {
    if (!known.contains(header.name()) && HeaderNames.CANCELLING.contains(header.name())) {
      return Optional.of(
          "is not known to replicas without DELAYLINE_CANCEL=on. Set it, with DELAYLINE_ID_INDEX to"
              + " cancel by id alone, and send the record again when the deployment is complete");
    }
    if (!known.contains(header.name())) {
      String names = String.join(", ", new TreeSet<>(known));
      return Optional.of(
          "is not known. Correct or rename it; the prefix delay- is reserved for " + names);
    }
    if (HeaderProperty.FREE_TEXT.appliesTo(header.name())) {
      return addOnce(header.name(), header.text(), values);
    }
    byte[] bytes = header.value();
    if (bytes == null || bytes.length == 0) {
      return Optional.of(
          header.name().equals(HeaderNames.CANCEL)
              ? "has no value, which could mean true or false. Set one of them. " + CANCEL_COLUMN
              : "has no value. Set a value or omit the header");
    }
    Optional<String> text = strictUtf8(bytes);
    if (text.isEmpty()) {
      return Optional.of("is not UTF-8 text. Encode the value as a string, even if it is a number");
    }
    return addOnce(header.name(), text.get(), values);
  }

  private static Optional<String> addOnce(String name, String text, Map<String, String> values) {
    return values.putIfAbsent(name, text) == null
        ? Optional.empty()
        : Optional.of(
            "is given more than once. Remove the existing header before adding a new one");
  }

  private static Optional<String> strictUtf8(byte[] bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
