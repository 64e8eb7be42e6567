package io.delayline.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One record header as Kafka carries it: a name, and a value that may be null, empty or any bytes.
 * Lists of headers keep order and repeats.
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content in tests only; never a map key
public record Header(String name, byte @Nullable [] value) {
  /** Creates a header with a UTF-8 value. */
  public static Header of(String name, String text) {
    return new Header(name, text.getBytes(UTF_8));
  }

  /** Decodes the value as UTF-8, replacing malformed bytes. A null value is empty. */
  public String text() {
    return value == null ? "" : new String(value, UTF_8);
  }

  /** Returns the text of the last header with this name. */
  public static Optional<String> lastText(List<Header> headers, String name) {
    return headers.reversed().stream()
        .filter(header -> header.name().equals(name))
        .findFirst()
        .map(Header::text);
  }
}
