package io.delayline.relay.drain;

import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.delivery.PreparedDelivery;
import java.time.Instant;
import java.util.List;

/** What a leased SQS message holds. The only change is from {@link Encoded} to {@link Records}. */
sealed interface LeaseContents {
  /** The number of outcomes that the lease waits for. */
  default int count() {
    return 1;
  }

  /**
   * Records that wait for their time, or for memory, before they are decoded.
   *
   * @param due the due time of the earliest record
   * @param decodedBytes the memory to reserve before decoding
   */
  record Encoded(Bundle bundle, Instant due, int count, long decodedBytes)
      implements LeaseContents {}

  /**
   * Records in memory.
   *
   * @param messages empty once all are settled
   * @param footprint an upper estimate of the heap used, in bytes
   */
  record Records(List<DelayedMessage> messages, Instant due, int count, long footprint)
      implements LeaseContents {
    static long footprint(List<DelayedMessage> messages) {
      long bytes = 0;
      for (DelayedMessage message : messages) {
        bytes += message.source().footprint() + PreparedDelivery.OVERHEAD_BYTES;
      }
      return bytes;
    }
  }

  /** References to records that a {@link io.delayline.relay.BundleHandler} settles together. */
  record References(Bundle bundle) implements LeaseContents {}

  /** A message that is malformed, or that only a newer release can read. */
  record Unreadable(String body, String cause) implements LeaseContents {}
}
