package io.delayline.feature.requests.index;

import io.delayline.relay.queue.DeadlineBatcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The operations of each target that the indexer has not finished. They decide how a target's
 * deadlines are shifted, so that its bulk delays no other target. Thread-safe.
 */
final class TargetLoads {
  /** Fewer operations share one write, and end within seconds even if the table is slow. */
  private static final int CROWDED = DeadlineBatcher.MAX_WRITES;

  /** Puts a bystander ahead of every operation of a bulk. */
  private static final Duration HEAD_START = Duration.ofMinutes(5);

  private static final class Load {
    final NavigableMap<Duration, Integer> countsByAge = new TreeMap<>();
    int count;

    /** Whether an operation was added while the target was no bystander. */
    boolean lacksHeadStart;
  }

  private final Map<String, Load> loads = new HashMap<>();
  private int total;

  /**
   * @param age how long the record has waited outside the indexer
   */
  synchronized void add(String target, Duration age) {
    Load load = loads.computeIfAbsent(target, _ -> new Load());
    load.countsByAge.merge(age, 1, Integer::sum);
    load.count++;
    total++;
    load.lacksHeadStart |= !isBystander(target);
  }

  synchronized void remove(String target, Duration age) {
    Load load = Objects.requireNonNull(loads.get(target));
    load.countsByAge.computeIfPresent(age, (_, count) -> count == 1 ? null : count - 1);
    total--;
    if (--load.count == 0) {
      loads.remove(target);
    }
  }

  /**
   * Returns what to add to a target's deadlines. They are later by the age of its backlog, which
   * keeps their order. The old deadlines of a bulk would otherwise go first until the bulk ends. In
   * a crowded indexer, they are earlier by one head start for each time that the largest load must
   * be halved to reach the target's.
   */
  synchronized Duration shiftOf(String target) {
    Load load = loads.get(target);
    Duration age = load == null ? Duration.ZERO : load.countsByAge.lastKey();
    return age.minus(HEAD_START.multipliedBy(halvings(target)));
  }

  /**
   * Returns whether a target has at most a quarter of the largest load in a crowded indexer. Its
   * long delays must not wait for that load, because polling of their partition pauses meanwhile. A
   * backfill exceeds this share with its first poll.
   */
  synchronized boolean isBystander(String target) {
    return halvings(target) >= 2;
  }

  /**
   * Returns the targets that have become bystanders since they added an operation, each only once.
   * Their remaining operations would otherwise wait among those of the bulk.
   */
  synchronized Set<String> takeNewBystanders() {
    Set<String> found = new HashSet<>();
    loads.forEach((target, load) -> {
      if (load.lacksHeadStart && isBystander(target)) {
        load.lacksHeadStart = false;
        found.add(target);
      }
    });
    return found;
  }

  private int halvings(String target) {
    if (total < CROWDED) {
      return 0;
    }
    Load load = loads.get(target);
    int largest = loads.values().stream().mapToInt(each -> each.count).max().orElseThrow();
    int ratio = largest / (load == null ? 1 : load.count);
    return Integer.numberOfTrailingZeros(Integer.highestOneBit(ratio));
  }
}
