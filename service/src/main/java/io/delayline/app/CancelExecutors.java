package io.delayline.app;

import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Sleeper;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Where the work of cancellation runs.
 *
 * @param reads runs marker reads with bounded concurrency
 * @param writes runs cancel decisions with bounded concurrency
 * @param longReads runs the marker reads that can take long
 * @param moves runs the moves of packs, which no delivery waits for
 * @param lingerTimer ends the wait of markers for a shared write
 */
public record CancelExecutors(
    BoundedExecutor reads,
    BoundedExecutor writes,
    Executor longReads,
    Executor moves,
    Executor lingerTimer,
    Supplier<Sleeper> sleepers) {}
