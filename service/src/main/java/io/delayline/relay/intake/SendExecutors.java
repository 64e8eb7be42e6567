package io.delayline.relay.intake;

import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.BoundedExecutor;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * The executors of intake's calls. Each kind of call has its own, so none queues behind another.
 *
 * @param urgent sends records that are due within seconds to the delay queue
 * @param shortDelay sends the other short delays to the delay queue
 * @param parked writes long delays to the table
 * @param overflow sends long delays to the delay queue while parking is behind
 * @param payloadWrites stores large payloads, with bounded concurrency
 * @param payloadReads refetches evicted payloads
 */
public record SendExecutors(
    BatchExecutors urgent,
    BatchExecutors shortDelay,
    BatchExecutors parked,
    BatchExecutors overflow,
    BoundedExecutor payloadWrites,
    Executor payloadReads) {
  /**
   * The executors of one {@link BatchAccumulator}.
   *
   * @param lingerTimer runs a short task once the linger time has passed
   * @param limit the task limit of {@code calls}
   */
  public record BatchExecutors(
      BoundedExecutor calls,
      Executor lingerTimer,
      AdaptiveConcurrencyLimit limit,
      InstantSource wall) {}
}
