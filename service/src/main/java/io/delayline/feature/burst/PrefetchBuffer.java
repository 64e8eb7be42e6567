package io.delayline.feature.burst;

import io.delayline.model.Route;
import io.delayline.relay.drain.EarlyBundleBuffer;
import io.delayline.relay.drain.LeaseManager;
import io.delayline.relay.drain.WaitingBundle;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Holds the encoded bundles of a large burst, which the burst queue returns several seconds early.
 * From shortly before their due time, it opens them as fast as the queue's budget has room for
 * their records. Decoded records would take twice the memory. The leases are renewed like any
 * others. Thread-safe.
 *
 * <p>A full buffer refuses bundles but never stops the receivers, because SQS may still hold
 * bundles that are due sooner.
 */
public final class PrefetchBuffer implements EarlyBundleBuffer, LoopStep {
  /** Leased bundles count toward the SQS quota of 120,000 in-flight messages. */
  private static final int MAX_BUNDLES = 10_000;

  /**
   * The most opened records that wait for an acknowledgement: 100,000 per second at 50 ms each.
   * More would only wait in the producer, where every young collection copies them.
   */
  private static final int MAX_OPEN_RECORDS = 5_000;

  /** A bundle that takes longer has a slow target, and must not hold up the bundles of others. */
  private static final Duration MAX_OPEN_TIME = Duration.ofMillis(250);

  /** Visibility is rounded to seconds twice: by the delay and by the burst queue's extra second. */
  private static final Duration ROUNDING = Duration.ofSeconds(2);

  /** Leaves time for a cancellation check or a payload load. */
  private static final Duration OPEN_AHEAD = Duration.ofSeconds(1);

  /** Short, because the wall clock may step, and because budget also frees up without a wake-up. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** An opened bundle, which counts as open until it is done or until the given time. */
  private record OpenBundle(BooleanSupplier isDone, int records, Instant until) {}

  private final InFlightBudget drainBudget;
  private final InFlightBudget queueBudget;
  private final LeaseManager leases;
  private final Duration horizon;
  private final InstantSource wall;
  private final Sleeper sleeper;

  /** Bundles with one due time keep their order, so those of one receive share a delete. */
  private final NavigableMap<Instant, Queue<WaitingBundle>> entries = new TreeMap<>();

  /** Used only by the loop's thread. */
  private final List<OpenBundle> opened = new ArrayList<>();

  private int size;
  private long bytes;
  private boolean stopping;
  private volatile boolean waitsForRoom;
  private volatile boolean hasPriority;

  /**
   * @param drainBudget is charged for the encoded bundles
   * @param queueBudget the burst queue's part of that budget
   */
  public PrefetchBuffer(
      InFlightBudget drainBudget,
      InFlightBudget queueBudget,
      LeaseManager leases,
      Route.Limits limits,
      InstantSource wall,
      Sleeper sleeper) {
    this.drainBudget = drainBudget;
    this.queueBudget = queueBudget;
    this.leases = leases;
    this.horizon = limits.lead().plus(ROUNDING).plusSeconds(Tuning.MAX_PREFETCH_SECONDS);
    this.wall = wall;
    this.sleeper = sleeper;
  }

  /** Adds a bundle, unless it is due too late or does not fit. */
  @Override
  public synchronized boolean offer(WaitingBundle entry) {
    long needed = entry.footprint();
    if (stopping
        || entry.due().isAfter(wall.instant().plus(horizon))
        || size == MAX_BUNDLES
        || bytes + needed > Tuning.prefetchBytes(drainBudget.maxBytes())
        || drainBudget.bytes() + needed > drainBudget.maxBytes()) {
      return false;
    }
    entries.computeIfAbsent(entry.due(), _ -> new ArrayDeque<>(1)).add(entry);
    size++;
    bytes += needed;
    drainBudget.acquire(0, needed);
    return true;
  }

  /** Whether a bundle is due or lacks budget. Receivers then leave the budget to it. */
  @Override
  public boolean hasPriority() {
    return hasPriority;
  }

  @Override
  public void onProgress() {
    if (waitsForRoom) {
      sleeper.wake();
    }
  }

  /** Refuses further bundles, and makes the waiting ones visible to other replicas. */
  @Override
  public synchronized void stop() {
    stopping = true;
    sleeper.wake();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    releaseIfUnusable();
    Optional<WaitingBundle> next = reserveNext();
    if (next.isPresent()) {
      open(next.get());
    } else {
      sleeper.sleep(CHECK_INTERVAL);
    }
    return true;
  }

  private void releaseIfUnusable() {
    List<WaitingBundle> unusable = new ArrayList<>();
    synchronized (this) {
      while (size > 0 && (stopping || !leases.isClockInSync())) {
        unusable.add(removeFirst());
      }
    }
    if (!unusable.isEmpty()) {
      leases.releaseWaiting(unusable);
    }
  }

  private synchronized Optional<WaitingBundle> reserveNext() {
    WaitingBundle first = size == 0 ? null : entries.firstEntry().getValue().element();
    Instant now = wall.instant();
    waitsForRoom = first != null && !first.due().isAfter(now.plus(OPEN_AHEAD));
    opened.removeIf(bundle -> bundle.isDone().getAsBoolean() || bundle.until().isBefore(now));
    if (first == null || !waitsForRoom) {
      hasPriority = false;
      return Optional.empty();
    }
    boolean mayOpen = opened.stream().mapToInt(OpenBundle::records).sum() < MAX_OPEN_RECORDS;
    boolean reserved = mayOpen && queueBudget.tryReserve(first.count(), first.decodedBytes());
    hasPriority = !first.due().isAfter(now) || (mayOpen && !reserved);
    return reserved ? Optional.of(removeFirst()) : Optional.empty();
  }

  private void open(WaitingBundle entry) {

    try {
      entry.open();
      Instant sent = Collections.max(List.of(entry.due(), wall.instant()));
      opened.add(new OpenBundle(entry.completion(), entry.count(), sent.plus(MAX_OPEN_TIME)));
    } finally {
      queueBudget.unreserve(entry.count(), entry.decodedBytes());
    }
  }

  private WaitingBundle removeFirst() {
    Queue<WaitingBundle> earliest = entries.firstEntry().getValue();
    WaitingBundle entry = earliest.remove();
    if (earliest.isEmpty()) {
      entries.pollFirstEntry();
    }
    size--;
    bytes -= entry.footprint();
    drainBudget.release(0, entry.footprint());
    return entry;
  }
}
