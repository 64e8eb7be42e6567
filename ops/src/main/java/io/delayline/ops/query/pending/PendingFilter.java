package io.delayline.ops.query.pending;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects pending messages.
 *
 * @param from the first due second; null for all that are still to be delivered
 * @param to exclusive, rounded up to a second; null for one hour after {@code from} or now
 * @param topic the target topic; null for all
 * @param key the record's key as text; null for all
 * @param lookBack without {@code from}, how late the replicas may be beyond any known stall
 */
public record PendingFilter(
    @Nullable Instant from,
    @Nullable Instant to,
    @Nullable String topic,
    @Nullable String key,
    Duration lookBack) {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  public PendingFilter(
      @Nullable Instant from, @Nullable Instant to, @Nullable String topic, @Nullable String key) {
    this(from, to, topic, key, Duration.ZERO);
  }

  Instant end(Instant now) {
    return to != null ? to : Objects.requireNonNullElse(from, now).plus(DEFAULT_RANGE);
  }

  boolean hasTopic(String target) {
    return topic == null || topic.equals(target);
  }

  boolean hasKey(SourceRecord record) {
    return key == null || Arrays.equals(key.getBytes(UTF_8), record.key());
  }
}
