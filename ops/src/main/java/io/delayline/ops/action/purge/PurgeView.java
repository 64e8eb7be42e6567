package io.delayline.ops.action.purge;

import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.purge.PurgeRule;
import java.time.Instant;

/**
 * A purge as commands and the console report it.
 *
 * @param effectiveAt from when every replica that can read the table applies it
 */
public record PurgeView(
    String id,
    String topic,
    Instant writtenFrom,
    Instant writtenTo,
    Instant createdAt,
    Instant effectiveAt,
    Instant expiresAt) {

  public static PurgeView of(PurgeRule rule) {
    return new PurgeView(
        rule.id(),
        rule.target(),
        rule.writtenFrom(),
        rule.writtenTo(),
        rule.createdAt(),
        rule.createdAt().plus(PurgeMonitor.PROPAGATION_TIME),
        rule.expiresAt());
  }
}
