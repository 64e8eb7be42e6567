package io.delayline.relay.drain;

/**
 * Keeps leased bundles that were received too early, which the drain would otherwise send to SQS
 * again. Implementations are thread-safe.
 */
public interface EarlyBundleBuffer {
  EarlyBundleBuffer NONE = _ -> false;

  /** Returns whether the buffer takes the bundle. It must then open or release it. */
  boolean offer(WaitingBundle bundle);

  /**
   * Returns whether a buffered bundle needs the queue's memory. The drain then receives nothing,
   * and deletes settled bundles at once.
   */
  default boolean hasPriority() {
    return false;
  }

  /** A lease of the queue is done, or has released its memory. */
  default void onProgress() {}

  /** The replica is stopping, so the buffer must release its bundles. */
  default void stop() {}
}
