package io.delayline.relay.queue;

import io.delayline.codec.BundleCounts;
import io.delayline.model.Bundle;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;

/**
 * A bundle that is about to be sent to SQS, with everything that decides its queue.
 *
 * @param delaySeconds its SQS delay in the delay queue
 */
public record ScheduledBundle(
    Bundle bundle, long dueSecond, BundleCounts counts, Intent intent, int delaySeconds) {
  /** Why a bundle is sent. A record can be sent with each intent in turn. */
  public enum Intent {
    /** It waits in SQS until it is due. Only such a bundle is prefetched. */
    WAIT,

    /** It returns before it is due, and is then parked or sent again. */
    OVERFLOW,

    /** It is overdue, or a drain could not keep it and must not receive it early again. */
    RETRY
  }

  public OutgoingBundle outgoing() {
    return new OutgoingBundle(bundle, delaySeconds);
  }
}
