package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.Tuning;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * A leased bundle that waits, still encoded, in a {@link DecodeQueue} or an {@link
 * EarlyBundleBuffer}.
 */
public final class WaitingBundle {
  private final BundleLease lease;
  private final LeaseContents.Encoded contents;
  private final Runnable decode;

  /**
   * @param decode decodes the records, charges them to the budget and passes them on
   */
  WaitingBundle(BundleLease lease, LeaseContents.Encoded contents, Runnable decode) {
    this.lease = lease;
    this.contents = contents;
    this.decode = decode;
  }

  BundleLease lease() {
    return lease;
  }

  /** Returns the due time of the earliest record. */
  public Instant due() {
    return contents.due();
  }

  public int count() {
    return contents.count();
  }

  /** Returns the memory to reserve before {@link #open}. */
  public long decodedBytes() {
    return contents.decodedBytes();
  }

  /** Returns a test of whether the lease is done. It does not keep the encoded bundle in memory. */
  public BooleanSupplier completion() {
    return lease::isDone;
  }

  /** The heap that the bundle uses while it waits. */
  public long footprint() {
    return Tuning.prefetchFootprint(contents.bundle().size());
  }

  public void open() {
    try {
      decode.run();
    } catch (RuntimeException e) {
      lease.markLost(); // SQS returns the bundle when the lease ends
      lease.completeAll(SendOutcome.unknownOutcome(e.toString()));
      throw e;
    }
  }
}
