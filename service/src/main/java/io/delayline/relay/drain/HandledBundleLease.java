package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.relay.BundleHandler;
import java.time.Duration;

/** Presents the lease on a bundle to its {@link BundleHandler}. */
record HandledBundleLease(BundleLease lease) implements BundleHandler.Lease {
  /**
   * Below the time at which {@link LeaseManager} renews a lease, so only failed renewals stop the
   * work.
   */
  private static final Duration REQUIRED = Duration.ofSeconds(2);

  @Override
  public boolean begin() {
    return lease.beginSend(0, REQUIRED);
  }

  @Override
  public boolean isHeld() {
    lease.reportProgress(); // asked before each write
    return lease.covers(Duration.ZERO);
  }

  @Override
  public boolean isPossibleDuplicate() {
    return lease.isPossibleDuplicate();
  }

  @Override
  public void complete(SendOutcome outcome) {
    lease.completeSend(0, outcome);
  }
}
