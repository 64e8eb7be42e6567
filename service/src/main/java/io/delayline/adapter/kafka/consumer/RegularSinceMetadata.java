package io.delayline.adapter.kafka.consumer;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * The time in the metadata of an offset commit since which no owner of the partition has handled an
 * irregular record. Without it, a recovery of the delay queue searches the whole table and topic.
 */
public final class RegularSinceMetadata {
  private static final Pattern VERSION_1 = Pattern.compile("regular-v1:(\\d{1,18}) \\S*");

  private RegularSinceMetadata() {}

  /** Empty for any other metadata, including later versions. */
  public static Optional<Instant> of(OffsetAndMetadata committed) {
    Matcher v1 = VERSION_1.matcher(committed.metadata());
    return v1.matches()
        ? Optional.of(Instant.ofEpochMilli(Long.parseLong(v1.group(1))))
        : Optional.empty();
  }

  /** Releases find the log id after the space. */
  static String format(Instant since, String logId) {
    return "regular-v1:" + since.toEpochMilli() + " " + logId;
  }
}
