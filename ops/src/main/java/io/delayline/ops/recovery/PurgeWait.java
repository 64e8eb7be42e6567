package io.delayline.ops.recovery;

import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.recovery.survey.LostQueue;
import java.time.Instant;
import java.util.Optional;

/**
 * Computes how long a recovery must wait after a queue was purged. SQS keeps deleting messages for
 * a minute. A recovery that started earlier would miss those messages, and could lose the ones that
 * it has restored.
 */
final class PurgeWait {
  private PurgeWait() {}

  /**
   * Returns when a recovery can start, unless it can start now.
   *
   * @param endpoint the custom endpoint of SQS; one without TLS is an emulator, which purges at
   *     once
   */
  static Optional<Instant> end(RecoveryOptions options, Optional<String> endpoint, Instant now) {
    return Optional.of(options.damagedUntil().plus(LostQueue.PURGE_TIME))
        .filter(now::isBefore)
        .filter(_ -> endpoint.filter(url -> url.startsWith("http:")).isEmpty());
  }
}
