package io.delayline.feature.installation;

import java.time.Instant;
import java.util.Optional;

/**
 * The port for the tag by which a queue names its table. A queue is given by its name or URL. Every
 * method throws {@link io.delayline.model.ServiceUnavailableException} if the call fails or is
 * denied.
 */
public interface QueueOwners {
  String TAG = "delayline:table";

  /** Returns empty if the queue has no such tag, or if no queue has this name. */
  Optional<String> table(String queue);

  void setTable(String queue, String table);

  /**
   * Estimates the visible, delayed and in-flight messages. Returns empty if SQS says that the queue
   * does not exist, which it may also say to a caller without permission.
   */
  Optional<Long> messages(String queue);

  /** Returns the second in which SQS has created the queue; empty if it does not exist. */
  Optional<Instant> createdAt(String queue);
}
