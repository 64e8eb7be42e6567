package io.delayline.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/**
 * Identifies one scheduled message, so that you can cancel or reschedule it without the id index.
 * Get it from {@link DelayedRecordFactory#schedule}, and store its {@linkplain #toText text}. It
 * does not cover the message's retries, or a copy that someone has moved to another time.
 *
 * @param topic the target topic
 * @param key the key, which puts a cancel behind the message in the same partition
 * @param due the due time including any spread, rounded up to a millisecond
 */
public record MessageHandle<K>(String topic, String id, K key, Instant due) {
  /** Its parts are URL-encoded. */
  private static final String VERSION_1 = "v1";

  /** Like version 1, but with {@code ~} for {@code %}, and {@code ~20} for a blank. */
  private static final String VERSION_2 = "v2";

  /** Validates the parts as {@link Schedule} does. The key must not be null. */
  public MessageHandle {
    HeaderValues.notBlank(topic, "target topic");
    HeaderValues.id(id);
    Objects.requireNonNull(key, "key");
    due = Instant.ofEpochMilli(Long.parseLong(HeaderValues.dueTime(due)));
  }

  /**
   * Reads the result of {@link #toText}.
   *
   * @throws IllegalArgumentException if the text is malformed, truncated or of a later version
   */
  public static MessageHandle<String> parse(String text) {
    String[] parts = Objects.requireNonNull(text, "the handle's text is null").split("/", -1);
    if (parts[0].matches("v\\d+") && !parts[0].equals(VERSION_1) && !parts[0].equals(VERSION_2)) {
      throw new IllegalArgumentException(
          "The handle has version %s, but this client reads only v1 and v2. Upgrade the client."
              .formatted(parts[0]));
    }
    RuntimeException cause = null;
    try {
      if (parts.length == 5) {
        Instant due = Instant.parse(parts[4]);
        var handle = new MessageHandle<>(decode(parts[1]), decode(parts[2]), decode(parts[3]), due);
        // Decoding tolerates some damaged texts, and the handle would then name another message.
        // The handle must therefore encode to the same text.
        if (handle
            .toText(parts[0].equals(VERSION_2) ? VERSION_2 : VERSION_1, handle.key)
            .equals(text)) {
          return handle;
        }
      }
    } catch (IllegalArgumentException | DateTimeException e) {
      cause = e;
    }
    throw new IllegalArgumentException(
        "'%s' is not a handle of the form v1/TOPIC/ID/KEY/DUE. Store the result of toText() unchanged and in full."
            .formatted(text),
        cause);
  }

  /**
   * Returns ASCII text such as {@code v1/orders/reminder-7/customer-7/2027-03-01T09:00:00.250Z}.
   * The topic, the id and the key are URL-encoded. If one of them contains {@code +} or {@code %},
   * the text has version 2, which URL decoding leaves unchanged. Clients before 0.6.0 refuse it.
   *
   * @throws IllegalStateException if the key is not a String; see {@link #mapKey}
   */
  public String toText() {
    if (!(key instanceof String text)) {
      throw new IllegalStateException(
          "The key is a %s. Convert it to a String with mapKey, and back again after parse."
              .formatted(key.getClass().getSimpleName()));
    }
    // If a version 1 text with + or % were URL-decoded once too often, it would still be valid but
    // name another message.
    String parts = topic + id + text;
    return toText(parts.contains("+") || parts.contains("%") ? VERSION_2 : VERSION_1, text);
  }

  private String toText(String version, String keyText) {
    String parts = String.join("/", encode(topic), encode(id), encode(keyText));
    if (version.equals(VERSION_2)) {
      parts = parts.replace("+", "~20").replace('%', '~');
    }
    return String.join("/", version, parts, due.toString());
  }

  /**
   * Returns a copy with a converted key. For a Long, store {@code mapKey(String::valueOf).toText()}
   * and read it with {@code parse(text).mapKey(Long::valueOf)}.
   */
  public <T> MessageHandle<T> mapKey(Function<? super K, ? extends T> conversion) {
    return new MessageHandle<>(topic, id, conversion.apply(key), due);
  }

  private static String encode(String part) {
    return URLEncoder.encode(part, UTF_8);
  }

  private static String decode(String part) {
    return URLDecoder.decode(part.replace('~', '%'), UTF_8);
  }
}
