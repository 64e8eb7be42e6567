package io.delayline.loadtest.capacity;

import io.delayline.relay.drain.QueueDrainer;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.Tuning;

/**
 * The calls per second that drain the delay queue.
 *
 * @param bytes the average bundle size
 * @param receives non-empty receives
 * @param deletes delete calls
 * @param idle receives that return empty after the long-poll wait
 */
record DrainCallRates(double bundles, double bytes, double receives, double deletes, double idle) {
  /** The assumed duration of a non-empty receive, during which more bundles can become visible. */
  static final double RECEIVE_SECONDS = 0.02;

  /** SQS does not fill its batches from a short queue. One to three messages are assumed. */
  static final double SHORT_RECEIVE = 2;

  /**
   * A receive returns as soon as one bundle is visible, plus any that appear during the call. Its
   * bundles are due within a second, and those that settle within the linger time are deleted
   * together.
   *
   * @param together the number of promoted bundles that become visible at once
   * @param receivers the total across all replicas
   */
  static DrainCallRates of(
      WriteCallRates queued, WriteCallRates promoted, double together, int receivers) {
    double bundles = queued.bundles() + promoted.bundles();
    double bytes = queued.bundles() * queued.bytes() + promoted.bundles() * promoted.bytes();
    double each = bundles * RECEIVE_SECONDS / receivers;
    double atOnce = bundles == 0 ? 1 : bundles / (queued.bundles() + promoted.bundles() / together);
    double found = Math.clamp(Math.max(each, atOnce), 1, SHORT_RECEIVE);
    double receives = bundles / found;
    double deleteRequests =
        receives * Math.max(1, found / (1 + found * Tuning.DELETE_LINGER.toMillis() / 1000));
    double deletes = sharedDeletes(deleteRequests, bundles, (double) receivers / Tuning.RECEIVERS);
    double wait = QueueDrainer.POLL_WAIT.toSeconds();
    double expected = receives / receivers * wait;
    double idle =
        expected == 0
            ? idlePolls(receivers)
            : receives * Math.exp(-expected) / -Math.expm1(-expected);
    return new DrainCallRates(bundles, bundles == 0 ? 0 : bytes / bundles, receives, deletes, idle);
  }

  /** A replica's first delete waits briefly, and its call takes along those of other receives. */
  private static double sharedDeletes(double requests, double bundles, double replicas) {
    double perCall = 1 + requests / replicas * Tuning.SHARED_DELETE_LINGER.toMillis() / 1000;
    return Math.max(requests / perCall, bundles / DelayQueue.MAX_BATCH);
  }

  /** The receives per second from a queue that stays empty. */
  static double idlePolls(int receivers) {
    return (double) receivers / QueueDrainer.POLL_WAIT.toSeconds();
  }

  double bundlesPerReceive() {
    return receives == 0 ? 1 : bundles / receives;
  }

  /** Requests that SQS bills for a non-empty receive. */
  double billedRequests() {
    return WriteCallRates.billedRequests(bundlesPerReceive(), bytes);
  }
}
