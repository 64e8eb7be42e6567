package io.delayline.ops.action.change;

import io.delayline.ops.base.Deadline;
import io.delayline.order.WriteOrder;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Keeps a command's requests apart from the records that its caller writes before and after it. If
 * those can be in another partition, only the timestamps show the order. A request that goes to the
 * one partition of its id needs no wait. Serves one command, and is thread-safe.
 */
final class RequestSpacing {
  private static final Duration SEPARATION = WriteOrder.UNKNOWN_WITHIN.plusMillis(20);

  private final Deadline afterEarlierRecords = Deadline.after(SEPARATION);
  private volatile boolean mayCrossPartitions;

  /** Returns the candidates for a request. After a wait, the lookup may also find a new message. */
  ChangeCandidates lookUp(Supplier<ChangeCandidates> lookup) {
    boolean isSeparated = afterEarlierRecords.hasPassed();
    ChangeCandidates found = lookup.get();
    if (found.isInOnePartition()) {
      return found;
    } else if (isSeparated) {
      mayCrossPartitions = true;
      return found;
    }
    afterEarlierRecords.await();
    return lookUp(lookup);
  }

  /** Call it once the requests are written. The command must not end before the result. */
  Deadline beforeLaterRecords() {
    return Deadline.after(mayCrossPartitions ? SEPARATION : Duration.ZERO);
  }
}
