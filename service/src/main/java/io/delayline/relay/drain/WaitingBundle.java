package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.Tuning;

/**
 * A leased bundle in {@link PrefetchBuffer} or {@link DecodeQueue}.
 *
 * @param decode decodes the records, charges them to the budget and passes them on
 */
record WaitingBundle(BundleLease lease, LeaseContents.Encoded contents, Runnable decode) {
  /** The heap that the bundle uses while it waits. */
  long footprint() {
    return Tuning.prefetchFootprint(contents.bundle().size());
  }

  void open() {
    try {
      decode.run();
    } catch (RuntimeException e) {
      lease.markLost(); // SQS returns the bundle when the lease ends
      lease.completeAll(SendOutcome.unknownOutcome(e.toString()));
      throw e;
    }
  }
}
