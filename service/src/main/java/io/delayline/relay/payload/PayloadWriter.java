package io.delayline.relay.payload;

import io.delayline.codec.BundlePacker;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Stores payloads that are too large for a bundle, before their message is queued or parked.
 * Thread-safe.
 */
public record PayloadWriter(
    ChunkStore store,
    PayloadChunker chunker,
    BundlePacker packer,
    PayloadLimits limits,
    InstantSource wall,
    PayloadMetrics metrics) {
  /**
   * How much longer than its row a message's other items are kept. A row can be promoted just
   * before it expires, and SQS can then retain the message for 14 days.
   */
  public static final Duration EXTRA_RETENTION = Duration.ofDays(15);

  /**
   * The size threshold and the retention of stored payloads.
   *
   * @param inlineBytes the maximum Base64 size of a single-message bundle
   * @param ttlGrace how long a row is kept after its due time
   */
  public record PayloadLimits(int inlineBytes, Duration ttlGrace) {}

  /**
   * The result of storing a payload.
   *
   * @param outcome successful if all chunks were written or none was needed
   * @param message the message to queue or park: a reference, or the original
   */
  public record PayloadWriteResult(SendOutcome outcome, DelayedMessage message) {}

  /** Whether a message is certain to fit a bundle. Does not encode the message. */
  public boolean fitsByUpperBound(DelayedMessage message) {
    return BundlePacker.fitsByUpperBound(message, limits.inlineBytes());
  }

  /**
   * Stores the payload if it does not fit a bundle. Succeeds only after every chunk is
   * acknowledged. An unknown outcome is reported as not applied, because repeating a write creates
   * no duplicate.
   */
  public PayloadWriteResult store(DelayedMessage message) {
    return store(message, limits.inlineBytes());
  }

  /** Like {@link #store(DelayedMessage)}, with another size threshold. */
  PayloadWriteResult store(DelayedMessage message, int inlineBytes) {
    Optional<Bundle> tooLarge = packer.bundleIfOversized(message, inlineBytes);
    if (tooLarge.isEmpty()) {
      return new PayloadWriteResult(SendOutcome.ACKNOWLEDGED, message);
    }
    PayloadChunker.ChunkedMessage chunked = chunker.split(message, tooLarge.get(), expiry(message));
    for (ChunkStore.Chunk chunk : chunked.chunks()) {
      SendOutcome outcome = put(chunk);
      if (!(outcome instanceof SendOutcome.Acknowledged)) {
        return new PayloadWriteResult(outcome, message);
      }
    }
    metrics.stored.increment();
    return new PayloadWriteResult(SendOutcome.ACKNOWLEDGED, chunked.reference());
  }

  private SendOutcome put(ChunkStore.Chunk chunk) {
    try {
      SendOutcome outcome = store.put(chunk);
      return outcome instanceof SendOutcome.Retriable later
          ? SendOutcome.notApplied(later.cause())
          : outcome;
    } catch (RuntimeException e) { // the adapter violated its contract
      return SendOutcome.notApplied(e.toString());
    }
  }

  /** Counts from now for an overdue message, so that its chunks do not expire before delivery. */
  private Instant expiry(DelayedMessage message) {
    Instant now = wall.instant();
    return (message.due().isAfter(now) ? message.due() : now)
        .plus(limits.ttlGrace())
        .plus(EXTRA_RETENTION)
        .truncatedTo(ChronoUnit.SECONDS);
  }
}
