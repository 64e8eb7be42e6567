package io.delayline.ops.query.pending;

import io.delayline.config.Config;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.stored.PromotionProgress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The due times that a listing searches.
 *
 * @param start the listing has nothing before this position
 * @param from the search begins here. An earlier message counts only if no replica has reached it.
 * @param to exclusive, and a whole second
 * @param stalledSince running replicas have had no known reason to hold an earlier message
 * @param mayHaveOverflowed whether SQS may have messages that are due beyond its range
 * @param overflowSince present if their records can be older than the others in SQS. They were read
 *     after this time.
 */
record SearchRange(
    PendingCursor start,
    Instant from,
    Instant to,
    Instant now,
    Instant stalledSince,
    boolean mayHaveOverflowed,
    Optional<Instant> overflowSince) {

  /** How far back a listing looks for messages that running replicas deliver late. */
  static final Duration OVERDUE = Duration.ofHours(1);

  /** The journal cannot say when an outage of the table began. A recovery assumes the same. */
  private static final Duration LONGEST_OUTAGE = Duration.ofHours(4);

  /** The journal notes each kind of event once a minute. */
  static final Duration JOURNAL_DELAY = Duration.ofMinutes(2);

  static SearchRange of(
      PendingSources sources,
      Optional<IntakeState> intake,
      PendingFilter filter,
      PendingCursor after) {
    Instant now = sources.wall().instant();
    Instant stalledSince = stalledSince(sources, intake, now);
    PendingCursor start = after;
    Instant from = stalledSince.minus(filter.lookBack());
    if (filter.from() != null) {
      start = max(after, PendingCursor.before(filter.from().getEpochSecond()));
      from = stalledSince.minus(OVERDUE);
    }
    Instant to = filter.end(now);
    Instant recent = stalledSince.minus(sources.queueRange()).minus(JOURNAL_DELAY);
    List<Instant> irregular =
        intake.stream().flatMap(IntakeState::irregularTimes).filter(recent::isBefore).toList();
    Optional<Instant> overflowSince = overflowSince(sources, irregular, recent);
    return new SearchRange(
        start,
        max(from.truncatedTo(ChronoUnit.SECONDS), Instant.ofEpochSecond(start.second())),
        Instant.ofEpochSecond(to.minusNanos(1).getEpochSecond() + 1),
        now,
        stalledSince,
        overflowSince.isPresent() || !irregular.isEmpty(),
        overflowSince);
  }

  private static Instant stalledSince(
      PendingSources sources, Optional<IntakeState> intake, Instant now) {
    Config config = sources.config();
    Instant since = intake.flatMap(IntakeState::unreadSince).orElse(now);
    if (sources.progress().isPresent()) {
      PromotionProgress progress = sources.progress().get();
      since = min(since, Instant.ofEpochSecond(progress.promotedBefore()));
      if (progress.stallWarning().isPresent()
          || intake.filter(each -> !each.hasReplicas()).isPresent()) {
        // The last tick was one range before the frontier, and the replicas may have been late.
        Duration range = config.shortDelay().shortDelayMax();
        Instant frontier = Instant.ofEpochSecond(progress.snapshot().frontier().second());
        since = min(since, frontier.minus(range.multipliedBy(2)));
      }
    }
    return max(since, now.minus(config.parking().ttlGrace()));
  }

  /**
   * A replica receives an overflowed bundle within the queue's range, and parks or notes it. An
   * offset commit shows an irregular record too. That may have overflowed, with its journal entry
   * late or lost, unless the journal has a lag at that time.
   */
  private static Optional<Instant> overflowSince(
      PendingSources sources, List<Instant> irregular, Instant recent) {
    JournalStore journal = sources.stores().journal();
    List<JournalEntry.Lag> lags =
        irregular.isEmpty()
            ? List.of()
            : journal.read(JournalEntry.Lag.class, recent.minus(JOURNAL_DELAY));
    List<Instant> times =
        Stream.concat(
                journal.read(JournalEntry.Overflow.class, recent.minus(LONGEST_OUTAGE)).stream()
                    .map(JournalEntry.Overflow::at),
                irregular.stream()
                    .filter(time -> lags.stream().noneMatch(lag -> isNear(lag.at(), time))))
            .sorted()
            .toList();
    return times.isEmpty() || times.getLast().isBefore(recent)
        ? Optional.empty()
        : Optional.of(times.getFirst().minus(LONGEST_OUTAGE));
  }

  private static boolean isNear(Instant entry, Instant event) {
    return Duration.between(entry, event).abs().compareTo(JOURNAL_DELAY) <= 0;
  }

  static <T extends Comparable<T>> T min(T one, T other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  static <T extends Comparable<T>> T max(T one, T other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  /** Returns whether the search begins later than the listing. */
  boolean omitsEarlier() {
    return start.second() < from.getEpochSecond();
  }

  /** Like the other method, but a message that was written overdue counts from its timestamp. */
  boolean contains(DelayedMessage message, boolean isUntouched) {
    return contains(message.due(), isUntouched || !message.source().timestamp().isBefore(from));
  }

  /**
   * Returns whether the range has a due time.
   *
   * @param isUntouched whether no replica has read the record, or promoted the row
   */
  boolean contains(Instant due, boolean isUntouched) {
    return due.isBefore(to)
        && due.getEpochSecond() >= (isUntouched ? start.second() : from.getEpochSecond());
  }
}
