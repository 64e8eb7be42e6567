package io.delayline.relay.checkpoint;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The highest shard count that this replica has read. A stale value is safe: the replica parks in
 * fewer shards, all of which are still promoted. Thread-safe.
 */
public final class ShardCountCache {
  private final AtomicInteger seen = new AtomicInteger();

  public void update(Frontier frontier) {
    seen.accumulateAndGet(frontier.shards(), Math::max);
  }

  /** Whether the frontier has been read. Nothing may be parked before that. */
  public boolean isKnown() {
    return seen.get() > 0;
  }

  /** The shard count, or 1 while it is unknown. */
  public int orOne() {
    return Math.max(1, seen.get());
  }
}
