package io.delayline.feature.backlog;

import io.delayline.model.DelayedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Tuning;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts accepted records and their cancels by due minute, flushes the counts to the table, and
 * publishes the totals of all replicas. Thread-safe.
 *
 * <p>A count is buffered for at most 1 % of its remaining delay, so that distant records share
 * writes. Operators find parked rows through the counts, so a small budget of writes flushes them
 * earlier. All counts are flushed once no record has arrived for a while, which a steady load never
 * pays for.
 */
public final class BacklogCounter {
  private static final Logger log = LoggerFactory.getLogger(BacklogCounter.class);

  /** Records due sooner are not counted. Also the minimum flush delay and the refresh interval. */
  private static final Duration MIN_DELAY = Duration.ofMinutes(1);

  private static final Duration MAX_FLUSH_DELAY = Duration.ofHours(1);

  /** Bounds one flush, so that the calling loop is not reported as stalled. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(5);

  /** Enough for a batch of records that are due in every hour of a month. */
  private static final int MAX_EARLY_WRITES = 1_000;

  /** A minute with this many buffered records is flushed at once, because it may be a burst. */
  private static final int BURST_RECORDS = 10_000;

  /** Leaves half a minute for the writes, so that the counts are exact after one minute. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(30);

  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(10);

  private final BacklogStore store;
  private final ScalingForecast forecast;
  private final InstantSource wallClock;
  private final LongSupplier nanos;

  /** The longest buffered first, so that busy hours cannot take all early writes. */
  private final Map<Long, BufferedHour> hours = new LinkedHashMap<>();

  private final AtomicBoolean countedSinceFlush = new AtomicBoolean();

  /**
   * The budget is the time since this instant. Used only by the flushing thread, like the next two
   * fields.
   */
  private long budgetEmptyNanos;

  private long resumeNanos;
  private long countedNanos;
  private volatile Optional<BacklogSummary> summary = Optional.empty();

  /** The unflushed counts of one due hour, by minute. */
  private record BufferedHour(Instant flushAt, TreeMap<Long, BacklogMinute> minutes) {
    void add(BacklogMinute more) {
      minutes.merge(more.start(), more, BacklogMinute::plus);
    }

    boolean isReady(Instant now) {
      return !flushAt.isAfter(now)
          || minutes.values().stream().anyMatch(minute -> minute.records() >= BURST_RECORDS);
    }
  }

  public BacklogCounter(
      BacklogStore store, ScalingForecast forecast, InstantSource wallClock, LongSupplier nanos) {

    this.store = store;
    this.forecast = forecast;
    this.wallClock = wallClock;
    this.nanos = nanos;
    resumeNanos = nanos.getAsLong();
    countedNanos = resumeNanos;
    budgetEmptyNanos =
        resumeNanos - MAX_EARLY_WRITES * Tuning.BACKLOG_EARLY_WRITE_INTERVAL.toNanos();
  }

  /** Registers the backlog gauges, which cover all replicas. */
  public BacklogCounter withGauges(MeterRegistry registry) {
    for (int i = 0; i < BacklogSummary.LABELS.size(); i++) {
      int bound = i;
      Tags due = Tags.of("due", BacklogSummary.LABELS.get(i));
      registry.gauge(MeterNames.BACKLOG_RECORDS, due, this, it -> it.amount(bound).records());
      registry.gauge(MeterNames.BACKLOG_CANCELLED, due, this, it -> it.amount(bound).cancelled());
      registry.gauge(MeterNames.BACKLOG_BYTES, due, this, it -> it.amount(bound).bytes());
    }
    registry.gauge(
        MeterNames.BACKLOG_AS_OF, this, it -> seconds(it.summary.map(BacklogSummary::asOf)));
    registry.gauge(
        MeterNames.BACKLOG_LAST, this, it -> seconds(it.summary.flatMap(BacklogSummary::last)));
    registry.gauge(MeterNames.REPLICAS_NEEDED, forecast, ScalingForecast::replicasNeeded);
    return this;
  }

  private BacklogSummary.BucketTotal amount(int bound) {
    return summary
        .map(all -> all.amounts().get(bound))
        .orElse(new BacklogSummary.BucketTotal(BacklogSummary.LABELS.get(bound), 0, 0, 0));
  }

  private static long seconds(Optional<Instant> time) {
    return time.map(Instant::getEpochSecond).orElse(0L);
  }

  public void accepted(DelayedMessage message) {
    count(message.due(), BacklogMinute.of(message.due(), message.source().size()));
  }

  /** Counts the cancel of a message with this due time. It shares the writes of the records. */
  public void cancelled(Instant due) {
    count(due, BacklogMinute.ofCancel(due));
  }

  private void count(Instant due, BacklogMinute count) {
    if (due.isAfter(wallClock.instant().plus(MIN_DELAY))) {
      add(count);
      countedSinceFlush.set(true);
    }
  }

  private synchronized void add(BacklogMinute minute) {
    long start = BacklogMinute.hour(minute.start());
    hours
        .computeIfAbsent(start, any -> new BufferedHour(flushTime(start), new TreeMap<>()))
        .add(minute);
  }

  private Instant flushTime(long hour) {
    Instant now = wallClock.instant();
    Duration share =
        Duration.between(now, Instant.ofEpochSecond(hour)).dividedBy(Tuning.BACKLOG_FLUSH_DIVISOR);
    Duration wait = share.compareTo(MAX_FLUSH_DELAY) < 0 ? share : MAX_FLUSH_DELAY;
    return now.plus(wait.compareTo(MIN_DELAY) > 0 ? wait : MIN_DELAY);
  }

  /**
   * Flushes the counts that are ready, and reloads the totals once a minute. Failures are left to a
   * later call, because no delivery depends on the counts.
   */
  public void flushAndRefresh() {
    if (nanos.getAsLong() - resumeNanos < 0) {
      return;
    }
    Instant now = wallClock.instant();
    try {
      flush(hour -> hour.isReady(now), Long.MAX_VALUE, FLUSH_TIMEOUT);
      flushEarly();
      if (summary.isEmpty() || !summary.get().asOf().plus(MIN_DELAY).isAfter(now)) {
        List<BacklogMinute> minutes = store.read(forecast.firstSecond(), Long.MAX_VALUE);

        summary = Optional.of(BacklogSummary.of(minutes, now));
        forecast.update(minutes);
      }
    } catch (ServiceUnavailableException e) {
      resumeNanos = nanos.getAsLong() + FAILURE_PAUSE.toNanos();
      log.debug("Flushing or reading the backlog counts failed; will retry", e);
    }
  }

  /** Flushes as many of the buffered counts as the timeout allows. */
  public void close(Duration timeout) {
    try {
      flush(hour -> true, Long.MAX_VALUE, timeout);
    } catch (ServiceUnavailableException e) {
      log.warn(
          "Flushing the backlog counts at shutdown failed: {}. /api/backlog will undercount;"
              + " delivery is unaffected, and no action is needed.",
          e.toString());
    }
  }

  /** Writes one hour while records keep arriving, and saves the rest of the budget for a pause. */
  private void flushEarly() {
    long now = nanos.getAsLong();
    long interval = Tuning.BACKLOG_EARLY_WRITE_INTERVAL.toNanos();
    long budgetNanos = Math.min(now - budgetEmptyNanos, MAX_EARLY_WRITES * interval);
    boolean isBusy = countedSinceFlush.getAndSet(false);
    countedNanos = isBusy ? now : countedNanos;
    if (now - countedNanos >= QUIET_TIME.toNanos()) {
      flush(hour -> true, Long.MAX_VALUE, FLUSH_TIMEOUT);
      return;
    }
    long wanted = isBusy ? 1 : MAX_EARLY_WRITES;
    long writes = flush(hour -> true, Math.min(wanted, budgetNanos / interval), FLUSH_TIMEOUT);
    budgetEmptyNanos = now - budgetNanos + writes * interval;
  }

  /** Returns the number of hours written. */
  private long flush(Predicate<BufferedHour> filter, long maxWrites, Duration timeout) {
    long end = nanos.getAsLong() + timeout.toNanos();
    long writes = 0;
    while (writes < maxWrites && (writes == 0 || nanos.getAsLong() - end < 0)) {
      Optional<BufferedHour> next = take(filter);
      if (next.isEmpty()) {
        break;
      }
      flush(next.get());
      writes++;
    }
    return writes;
  }

  /** A write with an unknown outcome is retried, and may be counted twice. */
  private void flush(BufferedHour hour) {
    try {
      store.add(List.copyOf(hour.minutes().values()));
    } catch (ServiceUnavailableException e) {
      hour.minutes().values().forEach(this::add);
      throw e;
    }
  }

  /** Removes and returns the longest buffered matching hour. */
  private synchronized Optional<BufferedHour> take(Predicate<BufferedHour> filter) {
    Optional<Long> start =
        hours.entrySet().stream()
            .filter(hour -> filter.test(hour.getValue()))
            .map(hour -> hour.getKey())
            .findFirst();
    return start.map(hours::remove);
  }

  public void delivered(DelayedMessage message, Duration sinceDue) {
    // A message that was written overdue is no sign that its minute's burst is unfinished.
    if (message.source().timestamp().isBefore(message.due())) {
      forecast.delivered(sinceDue);
    }
  }
}
