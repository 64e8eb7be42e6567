package io.delayline.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Computes the offset that {@code delay-spread} adds to a due time. The function is part of the
 * contract: clients repeat it to cancel by due time, and stored series repeat it for each
 * occurrence. It does not use CRC-32C, which would correlate the due second with the shard.
 */
public final class Spread {
  public static final Duration MIN_WINDOW = Duration.ofSeconds(1);
  public static final Duration MAX_WINDOW = Duration.ofDays(1);

  private Spread() {}

  /**
   * Returns a whole number of seconds that is less than the window.
   *
   * @param id the {@code delay-id}, or else the record's origin
   */
  public static Duration offset(String topic, String id, Duration window) {
    byte[] hash = Sha256.newDigest().digest((topic + '\0' + id).getBytes(UTF_8));
    return Duration.ofSeconds(
        Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), window.toSeconds()));
  }
}
