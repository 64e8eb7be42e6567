package io.delayline.feature.journal;

import io.delayline.feature.journal.JournalEntry.Lag;
import io.delayline.feature.journal.JournalEntry.Overflow;
import io.delayline.feature.journal.JournalEntry.Regrouped;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects a replica's journal entries in memory, and writes them when it is flushed. Noting an
 * event never waits for the table. Thread-safe.
 *
 * <p>An overflow entry is stored before any regrouping that was noted after it. Otherwise the
 * journal could say that records have a new owner without saying that the new owner is the queue.
 */
public final class JournalWriter {
  private static final Logger log = LoggerFactory.getLogger(JournalWriter.class);

  /**
   * A record that is older than this when it is read counts as lag. Also the time between two lag
   * entries, or between two overflow entries.
   */
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** Bounds one flush, so that the calling loop is not reported as stalled. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

  /** About 5 MB. A recovery duplicates the records of a slice whose checksum was dropped. */
  private static final int MAX_CHECKSUMS = 50_000;

  private final JournalStore store;
  private final Host host;
  private final MergedEntry<Lag> lag;
  private final MergedEntry<Overflow> overflow;
  private final MergedEntry<JournalEntry.Overdue> overdue;
  private final Deque<Regrouped> regrouped = new ArrayDeque<>();
  private int checksums;

  public JournalWriter(JournalStore store, Host host) {
    this.store = store;
    this.host = host;
    lag =
        new MergedEntry<>((a, b) ->
            new Lag(
                later(a.at(), b.at()), a.oldest().isBefore(b.oldest()) ? a.oldest() : b.oldest()));
    overflow = new MergedEntry<>((a, b) -> new Overflow(later(a.at(), b.at())));
    overdue = new MergedEntry<>(JournalEntry.Overdue::plus);
  }

  /**
   * Notes the timestamp of a record that intake has read. Allocates only if the record is old
   * enough to count as lag.
   */
  public void recordRead(Instant timestamp) {
    if (timestamp.toEpochMilli() < host.wall().millis() - INTERVAL.toMillis()) {
      lag.add(new Lag(nowRoundedUp(), timestamp));
    }
  }

  void overdue(String target, Instant due) {
    overdue.add(new JournalEntry.Overdue(nowRoundedUp(), Map.of(target, due)));
  }

  public void overflowed() {
    overflow.add(new Overflow(nowRoundedUp()));
  }

  /**
   * Notes the checksums of the mixed slices of one SQS message. A message has at most 1,000, which
   * fit in one item.
   */
  public synchronized void regrouped(Set<String> slices) {
    if (!slices.isEmpty() && checksums + slices.size() <= MAX_CHECKSUMS) {
      regrouped.add(new Regrouped(nowRoundedUp(), slices));
      checksums += slices.size();
    }
  }

  /** Writes the entries that are ready. A failure is left to the next call. */
  public void flush() {
    flush(INTERVAL, FLUSH_TIMEOUT);
  }

  /** Writes as many of the remaining entries as the timeout allows. */
  public void close(Duration timeout) {
    flush(Duration.ZERO, timeout);
  }

  private void flush(Duration interval, Duration timeout) {
    long end = nanos() + timeout.toNanos();
    try {
      overflow.write(interval);
      lag.write(interval);
      overdue.write(interval);
      Optional<Regrouped> next = firstRegrouped();
      while (next.isPresent() && nanos() - end < 0) {
        overflow.write(Duration.ZERO);
        store.put(next.get());
        remove(next.get());
        next = firstRegrouped();
      }
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports a persistent failure.
      log.debug("Writing the journal failed", e);
    }
  }

  private synchronized Optional<Regrouped> firstRegrouped() {
    return Optional.ofNullable(regrouped.peek());
  }

  private synchronized void remove(Regrouped written) {
    if (regrouped.remove(written)) {
      checksums -= written.checksums().size();
    }
  }

  /** The table stores milliseconds, and an entry must not be older than its event. */
  private Instant nowRoundedUp() {
    return Instant.ofEpochMilli(host.wall().millis() + 1);
  }

  private long nanos() {
    return host.nanos().getAsLong();
  }

  private static Instant later(Instant a, Instant b) {
    return a.isAfter(b) ? a : b;
  }

  /** One entry that covers all events of its kind since the last write. */
  private final class MergedEntry<T extends JournalEntry> {
    private final BinaryOperator<T> merge;
    private final AtomicReference<@Nullable T> pending = new AtomicReference<>();

    /**
     * The entry that is being written. It is kept until the store has acknowledged it, so that a
     * concurrent flush writes it too.
     */
    private @Nullable T unconfirmed;

    private volatile long writtenNanos = nanos() - INTERVAL.toNanos();

    MergedEntry(BinaryOperator<T> merge) {
      this.merge = merge;
    }

    void add(T entry) {
      pending.updateAndGet(earlier -> earlier == null ? entry : merge.apply(earlier, entry));
    }

    void write(Duration interval) {
      T entry = nanos() - writtenNanos < interval.toNanos() ? null : nextToWrite();
      if (entry != null) {
        store.put(entry);
        confirm(entry);
      }
    }

    private synchronized @Nullable T nextToWrite() {
      T added = pending.getAndSet(null);
      if (added != null) {
        unconfirmed = unconfirmed == null ? added : merge.apply(unconfirmed, added);
      }
      return unconfirmed;
    }

    private synchronized void confirm(T entry) {
      writtenNanos = nanos();
      if (entry.equals(unconfirmed)) {
        unconfirmed = null;
      }
    }
  }
}
