package io.delayline.ops.query.pending;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.model.DelayedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the replicas' counts cannot tell, by reading the messages themselves: the overdue
 * ones, and those of one target. A search that reaches its time limit gives a lower bound.
 */
public final class PendingCounter {

  private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
  private static final Duration ON_TIME = Duration.ofSeconds(2);

  /** Covers the time until a failure shows, and the default wait for a missing target. */
  private static final Duration LOOK_BACK = Duration.ofMinutes(5);

  private static final String UNFINISHED =
      "The count is too low, because the search reached its time limit. 'delayline pending' lists"
          + " all.";

  /**
   * The messages of a range.
   *
   * @param notes the reasons why the counts may be wrong
   */
  public record CountsByMinute(List<BacklogMinute> minutes, List<String> notes) {}

  private final Supplier<PendingSources> sources;
  private final Duration timeLimit;

  public PendingCounter(Supplier<PendingSources> sources) {
    this(sources, TIME_LIMIT);
  }

  PendingCounter(Supplier<PendingSources> sources, Duration timeLimit) {
    this.sources = sources;
    this.timeLimit = timeLimit;
  }

  public CountsByMinute byMinute(PendingFilter filter) {
    SortedMap<Long, BacklogMinute> minutes = new ConcurrentSkipListMap<>();
    List<String> notes =
        search(
            sources.get(),
            filter,
            _ -> true,
            message -> {
              var one = BacklogMinute.of(message.due(), message.source().size());
              minutes.merge(one.start(), one, BacklogMinute::plus);
            });
    return new CountsByMinute(List.copyOf(minutes.values()), notes);
  }

  /**
   * Counts the overdue messages. A search reads the target topics, so it needs a reason: stopped or
   * lagging replicas, or the caller's. An unavailable service yields a note.
   *
   * @param lateness present if the caller has a sign that deliveries are late by about this much
   */
  public OverdueMessages overdue(@Nullable String topic, Optional<Duration> lateness) {
    var dueMillis = new LongSummaryStatistics();
    List<String> notes;
    boolean atLeast;
    try {
      PendingSources opened = sources.get();
      Instant before = opened.wall().instant().minus(ON_TIME);
      Duration lookBack = LOOK_BACK.plus(lateness.orElse(Duration.ZERO));
      notes =
          search(
              opened,
              new PendingFilter(null, before, topic, null, lookBack),
              range -> lateness.isPresent() || range.stalledSince().isBefore(range.now()),
              message -> {
                if (SearchRange.max(message.due(), message.source().timestamp()).isBefore(before)) {
                  synchronized (dueMillis) {
                    dueMillis.accept(message.due().toEpochMilli());
                  }
                }
              });
      atLeast = ranOutOfTime(notes);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      atLeast = true;
      notes = List.of("Overdue messages cannot be counted. " + e.getMessage());
    }
    synchronized (dueMillis) {
      long count = dueMillis.getCount();
      return new OverdueMessages(
          count, atLeast, count == 0 ? null : Instant.ofEpochMilli(dueMillis.getMin()), notes);
    }
  }

  static boolean ranOutOfTime(List<String> notes) {
    return notes.contains(UNFINISHED) || notes.contains(TopicSearch.UNFINISHED);
  }

  /** Visits the messages on any thread, and returns the notes. */
  private List<String> search(
      PendingSources opened,
      PendingFilter filter,
      Predicate<SearchRange> isWorthwhile,
      Consumer<DelayedMessage> visitor) {
    var sink = new TimedSink(Deadline.after(timeLimit), visitor);
    var search =
        new FutureTask<List<String>>(() -> {
          var reader = PendingReader.interactive(opened, filter, PendingCursor.FIRST);
          if (!isWorthwhile.test(reader.range())) {
            return List.of();
          }
          reader.series().offerOccurrences(sink, true);
          reader.readMessages(
              sink, new PendingReader.Effort(Long.MAX_VALUE, true, _ -> true), false, _ -> {});
          return sink.deadline().hasPassed() ? List.of(UNFINISHED) : reader.notes();
        });
    // The reading of a busy target topic does not end by itself at the deadline.
    Thread.ofVirtual().name("pending-counter").start(search);
    try {
      return search.get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return List.of(UNFINISHED);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of(UNFINISHED);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } finally {
      search.cancel(true);
    }
  }
}
