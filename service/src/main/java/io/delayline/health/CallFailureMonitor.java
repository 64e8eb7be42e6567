package io.delayline.health;

import io.delayline.model.PrintableText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a {@link PersistentFailureDetector} for each call and resource, and reports the persistent
 * failures. Senders choose target topics, so memory, reports and log lines are all bounded per
 * call. Thread-safe.
 */
public final class CallFailureMonitor {

  /** Resources tracked per call. Further resources share one history. */
  static final int MAX_RESOURCES = 1_000;

  /** Resources reported per call, and the most warnings logged per call and interval. */
  static final int MAX_REPORTED = 10;

  private static final long LOG_INTERVAL = Duration.ofMinutes(1).toNanos();
  private static final int MAX_CAUSE = 400;

  private record Report(MonitoredResource resource, String text, boolean outage) {}

  private final LongSupplier nanos;
  private final Map<ExternalCall, Tracker> trackers = new EnumMap<>(ExternalCall.class);

  /**
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   */
  public CallFailureMonitor(LongSupplier nanos) {
    this.nanos = nanos;
    Map<String, AtomicLong> successes = new HashMap<>();
    for (ExternalCall call : ExternalCall.values()) {
      AtomicLong succeededAt =
          successes.computeIfAbsent(call.action(), _ -> new AtomicLong(nanos.getAsLong()));
      trackers.put(call, new Tracker(call, succeededAt));
    }
  }

  public MonitoredResource resource(String kind, String name) {
    return new MonitoredResource(this, kind, name);
  }

  public MonitoredResource topic(String name) {
    return resource("Kafka topic", name);
  }

  /** One message per persistent failure, with its operation, resource, cause and fix. */
  public List<String> problems() {
    return trackers.values().stream()
        .flatMap(tracker -> tracker.reports().stream())
        .map(Report::text)
        .toList();
  }

  /** The first failure that makes the replica unready; empty if there is none. */
  public Optional<String> outage() {
    return trackers.values().stream()
        .filter(tracker -> tracker.call.affectsReadiness())
        .flatMap(tracker -> tracker.reports().stream())
        .filter(Report::outage)
        .map(Report::text)
        .findFirst();
  }

  /** Logs failures and recoveries, and evicts idle histories. Call it about once a second. */
  public void check(Consumer<String> warn, Consumer<String> info) {
    for (Tracker tracker : trackers.values()) {
      // Logging can block, so it happens outside the lock that calls take.
      tracker.takeRecoveries().forEach(info);
      tracker.takeWarnings().forEach(warn);
      tracker.evictIdle();
    }
  }

  Attempt begin(ExternalCall call, MonitoredResource resource) {
    return tracker(call).begin(resource);
  }

  boolean failedWithin(ExternalCall call, MonitoredResource resource, Duration period) {
    return tracker(call).failedWithin(resource, period);
  }

  private Tracker tracker(ExternalCall call) {
    return Objects.requireNonNull(trackers.get(call));
  }

  /** A call in flight. */
  final class Attempt {
    private final Tracker tracker;
    private final PersistentFailureDetector history;
    private final long begunAt;
    private boolean ended;

    private Attempt(Tracker tracker, PersistentFailureDetector history, long begunAt) {
      this.tracker = tracker;
      this.history = history;
      this.begunAt = begunAt;
    }

    /** Only the first result counts, because a send can both call back and throw. */
    void end(CallResult result) {
      synchronized (tracker) {
        if (!ended) {
          ended = true;
          long now = nanos.getAsLong();
          history.end(result, begunAt, now);
          if (result.failedEntries() < result.entries()) {
            tracker.actionSucceededAt.lazySet(now);
          }
        }
      }
    }
  }

  /** The histories of one call, guarded by the tracker's lock. */
  private final class Tracker {
    private final ExternalCall call;
    private final Map<MonitoredResource, PersistentFailureDetector> histories =
        new LinkedHashMap<>();
    private final Deque<Long> warningTimes = new ArrayDeque<>();
    private final Map<MonitoredResource, Long> warnedAt = new HashMap<>();

    /** The latest success of this API action, for any purpose. */
    private final AtomicLong actionSucceededAt;

    Tracker(ExternalCall call, AtomicLong actionSucceededAt) {
      this.call = call;
      this.actionSucceededAt = actionSucceededAt;
    }

    synchronized Attempt begin(MonitoredResource resource) {
      long now = nanos.getAsLong();
      boolean fits = histories.size() < MAX_RESOURCES || histories.containsKey(resource);
      PersistentFailureDetector history =
          histories.computeIfAbsent(
              fits ? resource : resource(resource.kind(), "(others)"),
              _ -> new PersistentFailureDetector(now));
      history.begin(now);
      return new Attempt(this, history, now);
    }

    synchronized boolean failedWithin(MonitoredResource resource, Duration period) {
      PersistentFailureDetector history = histories.get(resource);
      return history != null && history.failedWithin(period.toNanos(), nanos.getAsLong());
    }

    synchronized List<Report> reports() {
      long now = nanos.getAsLong();
      return histories.entrySet().stream()
          .flatMap(entry ->
              entry
                  .getValue()
                  .persistentFailure(now)
                  .filter(_ -> !entry.getValue().wasThrottledOnceBefore(actionSucceededAt.get()))
                  .map(failure -> report(entry.getKey(), failure))
                  .stream())
          .limit(MAX_REPORTED)
          .toList();
    }

    /** The cause comes last because the HTTP endpoints truncate long messages. */
    private Report report(MonitoredResource resource, PersistentFailureDetector.Failure failure) {
      String cause = PrintableText.sanitize(failure.cause(), MAX_CAUSE);
      String text =
          "%s %s. %s Cause: %s"
              .formatted(
                  call.describe(resource.describe()),
                  failure.symptom(),
                  FailureAdvice.of(cause).fix(call),
                  cause);
      return new Report(resource, text, failure.outage());
    }

    synchronized List<String> takeWarnings() {
      long now = nanos.getAsLong();
      while (!warningTimes.isEmpty() && now - warningTimes.getFirst() >= LOG_INTERVAL) {
        warningTimes.removeFirst();
      }
      List<String> lines = new ArrayList<>();
      for (Report report : reports()) {
        Long last = warnedAt.get(report.resource());
        if ((last == null || now - last >= LOG_INTERVAL) && warningTimes.size() < MAX_REPORTED) {
          warnedAt.put(report.resource(), now);
          warningTimes.addLast(now);
          lines.add(report.text());
        }
      }
      return lines;
    }

    synchronized List<String> takeRecoveries() {
      long now = nanos.getAsLong();
      List<String> lines = new ArrayList<>();
      for (MonitoredResource resource : List.copyOf(warnedAt.keySet())) {
        PersistentFailureDetector history = Objects.requireNonNull(histories.get(resource));
        if (history.persistentFailure(now).isEmpty()) {
          warnedAt.remove(resource);
          String change =
              history.hasExpired(now)
                  ? " is no longer reported as failing: the call has not been repeated."
                  : " has recovered.";
          lines.add(call.describe(resource.describe()) + change);
        }
      }
      return lines;
    }

    /**
     * Idle histories stay while there is space, because they identify rare calls that fail again.
     */
    synchronized void evictIdle() {
      if (histories.size() > MAX_RESOURCES / 2) {
        long now = nanos.getAsLong();
        histories
            .entrySet()
            .removeIf(
                entry -> entry.getValue().isIdle(now) && !warnedAt.containsKey(entry.getKey()));
      }
    }
  }
}
