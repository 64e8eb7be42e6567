package io.delayline.relay.queue;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.CallPurpose;
import java.util.List;

/**
 * Chooses the queue for each bundle that {@link QueueWriter} sends. Without a router, all go to the
 * delay queue. Implementations are thread-safe.
 */
public interface QueueRouter {
  /** Sends bundles that fit one call, and returns one outcome per bundle, in order. */
  List<SendOutcome> send(List<ScheduledBundle> bundles);

  /** Returns a view whose sends are attributed to this purpose in the cost metrics. */
  QueueRouter withPurpose(CallPurpose purpose);
}
