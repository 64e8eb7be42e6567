package io.delayline.ops.query.pending;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.output.Outputs;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds every pending message of an installation. SQS cannot be listed, but whatever waits there
 * has left a copy elsewhere:
 *
 * <ul>
 *   <li>A promoted message is still in its row ({@link RowSearch}).
 *   <li>Any other one is among the last records of its delay topic ({@link TopicSearch}).
 *   <li>An occurrence follows from its definition in the id index ({@link SeriesSearch}).
 * </ul>
 *
 * <p>{@link CandidateCheck} then drops repeated, withdrawn and delivered messages. An instance
 * serves one listing, which is no snapshot.
 */
final class PendingReader {

  /** Bounds the notes about single rows, messages and series. */
  private static final int MAX_NOTES = 20;

  /** Kafka aborts a transaction after a minute, unless its producer has asked for more. */
  private static final Duration TRANSACTION_TIME = Duration.ofSeconds(75);

  /**
   * How much a listing may cost.
   *
   * @param messages the number that the sink wants
   * @param isInteractive whether to leave out what would take more than seconds, with a note
   * @param proceed receives the due time that queries have reached; false ends the search there
   */
  record Effort(long messages, boolean isInteractive, Predicate<Instant> proceed) {
    static Effort complete(long messages) {
      return new Effort(messages, false, _ -> true);
    }
  }

  private final PendingSources sources;
  private final PendingFilter filter;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Optional<IntakeState> intake;
  private final SearchRange range;
  private final OverdueCheck delivered;

  /** Reads Kafka and the table, and outwaits a healthy transaction. */
  static PendingReader complete(
      PendingSources sources,
      PendingFilter filter,
      PendingCursor after,
      Consumer<String> progress) {
    var transactions = new OpenTransactions(sources, filter, TRANSACTION_TIME);
    return new PendingReader(sources, filter, after, Optional.of(transactions), progress);
  }

  /** Reads Kafka and the table, for a user who waits. */
  static PendingReader interactive(
      PendingSources sources, PendingFilter filter, PendingCursor after) {
    var transactions = new OpenTransactions(sources, filter, TopicSearch.INTERACTIVE_TIME);
    return new PendingReader(sources, filter, after, Optional.of(transactions), _ -> {});
  }

  /** Lists only what the table has. */
  static PendingReader ofTable(PendingSources sources, PendingFilter filter) {
    return new PendingReader(sources, filter, PendingCursor.FIRST, Optional.empty(), _ -> {});
  }

  /**
   * @param transactions empty if Kafka is not read
   */
  private PendingReader(
      PendingSources sources,
      PendingFilter filter,
      PendingCursor after,
      Optional<OpenTransactions> transactions,
      Consumer<String> progress) {
    this.sources = sources;
    this.filter = filter;
    this.intake = transactions.flatMap(open -> readIntake(open, progress));
    sources.withdrawals().purges().note().ifPresent(this::note);
    this.range = SearchRange.of(sources, intake, filter, after);
    Optional<Outputs> outputs = intake.map(_ -> new Outputs(sources.cluster(), sources.wall()));
    this.delivered = new OverdueCheck(outputs, sources.config(), range, this::note);
  }

  private Optional<IntakeState> readIntake(OpenTransactions open, Consumer<String> progress) {
    try {
      for (String topic : open.await(progress)) {
        note(
            "Records of the topic %s can be missing, because a producer's transaction is open. Try again when it has ended, or select a target that it does not concern."
                .formatted(topic));
      }
      return Optional.of(IntakeState.read(sources.cluster(), sources.config(), sources.wall()));
    } catch (ConfigurationException | ServiceUnavailableException e) {
      note(
          "Short delays and unread records are missing, because Kafka cannot be read. "
              + e.getMessage());
      return Optional.empty();
    }
  }

  SearchRange range() {
    return range;
  }

  SeriesSearch series() {
    return new SeriesSearch(sources, filter, range, delivered, this::note);
  }

  /** Scans the table once, and returns at least the due times at which a series has a marker. */
  Set<Instant> markedTimes(IndexKey series) {
    return sources.withdrawals().markedTimes(series);
  }

  /**
   * Passes on each message that is not an occurrence.
   *
   * @param payload whether to load the content of large messages
   * @return the due time before which the search is complete
   */
  Instant readMessages(
      MessageSink sink, Effort effort, boolean payload, Consumer<String> progress) {
    var bundles = new BundleReader(sources.table()::objects);
    var check =
        new CandidateCheck(sources, filter, range, bundles, delivered, payload, sink, this::note);
    Instant reached =
        new RowSearch(sources, range, check, bundles, this::note, progress).run(effort);
    intake.ifPresent(state ->
        new TopicSearch(sources, state, filter, range, check, this::note).run(effort, progress));
    if (range.omitsEarlier()) {
      noteOverdueTargets();
    }
    return reached;
  }

  /** Messages from before the search can still be pending. The replicas note their targets. */
  private void noteOverdueTargets() {
    Instant since = range.stalledSince().minus(SearchRange.JOURNAL_DELAY);
    Map<String, Instant> oldest = new TreeMap<>();
    for (var entry : sources.stores().journal().read(JournalEntry.Overdue.class, since)) {
      entry.oldestDue().forEach((target, due) -> oldest.merge(target, due, SearchRange::min));
    }
    oldest.forEach((target, due) -> {
      boolean isOther = target.equals(JournalEntry.Overdue.OTHER_TARGETS);
      if ((isOther || filter.hasTopic(target))
          && due.isBefore(SearchRange.min(range.from(), range.to()))) {
        note(
            "Messages for %s that were due from %s to %s can be missing, because the replicas deliver them that late, or not at all. Try again two minutes after they have arrived."
                .formatted(
                    isOther ? "any target" : PrintableText.quoted(target), due, range.from()));
      }
    });
  }

  private synchronized void note(String note) {
    notes.add(notes.size() < MAX_NOTES ? note : "There are further such problems.");
  }

  /** Returns the reasons why the listing may lack messages, or have withdrawn ones. */
  synchronized List<String> notes() {
    return List.copyOf(notes);
  }
}
