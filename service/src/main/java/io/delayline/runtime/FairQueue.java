package io.delayline.runtime;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives each owner a queue, ordered by deadline and then by arrival, and serves the queues in turn.
 * The turns give the owners equal shares of the running time, so one with fast items gets more of
 * them. Every second item is instead from the owner with the smallest backlog, because an equal
 * share among many overloaded owners is too little for a busy one that could keep up. An old
 * backlog counts as larger, so that the rest of a bulk yields to an owner that is still writing.
 * Not thread-safe.
 */
final class FairQueue<T> {
  /** A backlog counts double for each such time by which its newest work is older. */
  private static final double DOUBLING_MILLIS = 5_000;

  /** An item, which can be in several queues until one of them takes it. */
  private static final class Slot<T> {
    @Nullable T item;

    Slot(T item) {
      this.item = item;
    }
  }

  private record Entry<T>(Instant deadline, long sequence, Slot<T> slot)
      implements Comparable<Entry<T>> {
    @Override
    public int compareTo(Entry<T> other) {
      int byDeadline = deadline.compareTo(other.deadline);
      return byDeadline != 0 ? byDeadline : Long.compare(sequence, other.sequence);
    }
  }

  private final class Owner {
    final String name;
    final Queue<Entry<T>> entries = new PriorityQueue<>();
    int backlog;

    /**
     * The highest backlog since the queue was last empty. By its present backlog, an overloaded
     * owner would outrank the others as soon as it has had a few turns.
     */
    int peak;

    /** When its newest work was written, in epoch milliseconds. */
    long newestMillis;

    /** The number of its turns whose items still run. */
    int running;

    long usedNanos;
    long lastTurn = sequence++;

    Owner(String name) {
      this.name = name;
    }

    /** The logarithm of the weighted backlog. All backlogs age alike, so it needs no clock. */
    double rank() {
      return StrictMath.log(peak) / StrictMath.log(2) - newestMillis / DOUBLING_MILLIS;
    }
  }

  /** The owners that have any work. The two sets have only those with entries. */
  private final Map<String, Owner> owners = new HashMap<>();

  /** In whose turn each running item has left. */
  private final IdentityHashMap<T, Owner> turns = new IdentityHashMap<>();

  private final NavigableSet<Owner> byTurn =
      new TreeSet<>(
          Comparator.<Owner>comparingInt(owner -> owner.running)
              .thenComparingLong(owner -> owner.usedNanos)
              .thenComparingLong(owner -> owner.lastTurn));
  private final NavigableSet<Owner> byBacklog =
      new TreeSet<>(
          Comparator.<Owner>comparingDouble(Owner::rank)
              .thenComparingLong(owner -> owner.lastTurn));

  /** The time that the owner of the last turn had used. An idle owner saves up nothing below it. */
  private long currentNanos;

  private long sequence;
  private int size;
  private boolean servesSmallest;

  /** Adds an item that leaves in the first turn in which it is at the head of an owner's queue. */
  void add(T item, Map<String, Instant> deadlines) {
    var slot = new Slot<>(item);
    size++;
    deadlines.forEach((name, deadline) -> {
      Owner owner = owners.computeIfAbsent(name, Owner::new);
      owner.entries.add(new Entry<>(deadline, sequence++, slot));
      if (owner.entries.size() == 1) {
        owner.peak = owner.backlog;
        owner.usedNanos = Math.max(owner.usedNanos, currentNanos);
        list(owner);
      }
    });
  }

  /** Counts a unit of an owner's unfinished work, most of which can be outside this queue. */
  void addBacklog(String name, Instant written) {
    Owner owner = owners.computeIfAbsent(name, Owner::new);
    unlist(owner);
    owner.backlog++;
    owner.peak = Math.max(owner.peak, owner.backlog);
    owner.newestMillis = Math.max(owner.newestMillis, written.toEpochMilli());
    list(owner);
  }

  void removeBacklog(String name) {
    Owner owner = owners.computeIfAbsent(name, Owner::new);
    owner.backlog--;
    list(owner);
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** Takes the next item. The caller must {@link #finish} it. */
  @Nullable T poll() {
    while (!byTurn.isEmpty()) {
      Owner owner = (servesSmallest ? byBacklog : byTurn).first();
      unlist(owner);
      Slot<T> slot = owner.entries.remove().slot();
      T item = slot.item;
      if (item != null) {
        slot.item = null;
        size--;
        if (!servesSmallest) {
          startTurn(owner, item);
        }
        servesSmallest = !servesSmallest;
      }
      list(owner);
      if (item != null) {
        return item;
      }
    }
    return null;
  }

  private void startTurn(Owner owner, T item) {
    turns.put(item, owner);
    owner.running++;
    owner.lastTurn = sequence++;
    currentNanos = owner.usedNanos;
  }

  /** Notes how long an item has run. Does nothing for one that has not waited here. */
  void finish(T item, long nanos) {
    Owner owner = turns.remove(item);
    if (owner != null) {
      unlist(owner);
      owner.running--;
      owner.usedNanos += nanos;
      list(owner);
    }
  }

  private void unlist(Owner owner) {
    byTurn.remove(owner);
    byBacklog.remove(owner);
  }

  private void list(Owner owner) {
    if (!owner.entries.isEmpty()) {
      byTurn.add(owner);
      byBacklog.add(owner);
    } else if (owner.backlog == 0 && owner.running == 0) {
      owners.remove(owner.name);
    }
  }
}
