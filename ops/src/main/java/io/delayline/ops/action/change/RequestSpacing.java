package io.delayline.ops.action.change;

import io.delayline.ops.base.Deadline;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps a command's requests apart from the records that its caller writes before and after it. If
 * those can be in another partition, only the timestamps show the order. A request that goes to the
 * partition of its id's key needs no wait. Serves one command.
 */
final class RequestSpacing {
  private static final Duration SEPARATION = WriteOrder.UNKNOWN_WITHIN.plusMillis(20);

  private final Host host;
  private final Deadline afterEarlierRecords;
  private boolean mayCrossPartitions;

  RequestSpacing(Host host) {
    this.host = host;
    this.afterEarlierRecords = Deadline.after(SEPARATION, host);
  }

  /** Returns the candidates for a request. After a wait, the lookup may also find a new message. */
  ChangeCandidates lookUp(
      Supplier<ChangeCandidates> lookup, Predicate<ChangeCandidates> needsWait) {
    boolean isSeparated = afterEarlierRecords.hasPassed();
    ChangeCandidates found = lookup.get();
    mayCrossPartitions = needsWait.test(found);
    if (!mayCrossPartitions || isSeparated) {
      return found;
    }
    afterEarlierRecords.await();
    return lookUp(lookup, needsWait);
  }

  /** Waits before the lookups of many ids, for which that is faster than reading each one's key. */
  void separateAll() {
    mayCrossPartitions = true;
    afterEarlierRecords.await();
  }

  /** Call it once the requests are written. The command must not end before the result. */
  Deadline beforeLaterRecords() {
    return Deadline.after(mayCrossPartitions ? SEPARATION : Duration.ZERO, host);
  }
}
