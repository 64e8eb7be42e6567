package io.delayline.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Validates and formats header values. Times are rounded up, so that no record is early. */
final class HeaderValues {
  private static final int MAX_ID_BYTES = 256;
  private static final Instant EARLIEST = Instant.parse("2001-01-01T00:00:00Z");
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");
  private static final Duration LONGEST = Duration.between(EARLIEST, LATEST);
  private static final long ROUND_UP_NANOS = 999_999;

  private HeaderValues() {}

  static String dueTime(Instant due) {
    if (due.isBefore(EARLIEST) || due.isAfter(LATEST)) {
      throw new IllegalArgumentException(
          "The due time %s is not within the years 2001 to 9999. Check the unit of its source."
              .formatted(due));
    }
    return Long.toString(due.plusNanos(ROUND_UP_NANOS).toEpochMilli());
  }

  static String duration(Duration duration) {
    if (duration.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "The duration %s ends after the year 9999. Check the unit of its source."
              .formatted(duration));
    }
    return duration.plusNanos(ROUND_UP_NANOS).toMillis() + "ms";
  }

  static String zone(ZoneId zone) {
    if (zone.normalized().equals(ZoneOffset.UTC)) {
      return "UTC";
    }
    if (!zone.getId().contains("/")) {
      throw new IllegalArgumentException(
          "The zone %s is not a region. Use one such as Europe/Berlin, which says when daylight saving time applies, or UTC."
              .formatted(zone));
    }
    return zone.getId();
  }

  /** The relay's function, which docs/developer/headers.md defines. */
  static Duration spreadOffset(String topic, String id, Duration window) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest((topic + '\0' + id).getBytes(UTF_8));
      long seconds = window.plusNanos(ROUND_UP_NANOS).toSeconds();
      return Duration.ofSeconds(Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), seconds));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime must provide SHA-256", e);
    }
  }

  static String id(String id) {
    if (!isValidId(id)) {
      throw new IllegalArgumentException(
          "The id has %s bytes of UTF-8. Use 1 to %s bytes."
              .formatted(id.getBytes(UTF_8).length, MAX_ID_BYTES));
    }
    return id;
  }

  static boolean isValidId(String id) {
    return !id.isEmpty() && id.getBytes(UTF_8).length <= MAX_ID_BYTES;
  }

  static String notBlank(String value, String name) {
    if (value.isBlank()) {
      throw new IllegalArgumentException("The " + name + " must not be blank.");
    }
    return value;
  }
}
