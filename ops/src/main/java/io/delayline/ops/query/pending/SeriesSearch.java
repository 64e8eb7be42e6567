package io.delayline.ops.query.pending;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.Recurrence;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.stored.SeriesPages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the running series from the id index, because their occurrences need not have a row. */
record SeriesSearch(
    PendingSources sources,
    PendingFilter filter,
    SearchRange range,
    OverdueCheck delivered,
    Consumer<String> notes) {

  private static final int PAGE_SIZE = 500;

  /**
   * A series that has not ended.
   *
   * @param definition any of its occurrences
   * @param overdue the occurrences that are due, and are still to be delivered
   * @param next the due time of the first later occurrence, which may be skipped
   */
  record RunningSeries(
      IndexEntry entry,
      Recurrence times,
      Occurrence definition,
      List<DelayedMessage> overdue,
      Optional<Instant> next) {

    DelayedMessage occurrence(Instant due) {
      return definition.successor(due, definition.token());
    }
  }

  /**
   * Passes on the overdue occurrences of each series, and the next one that is not skipped.
   *
   * @param isInteractive whether to assume that occurrences before the range are not skipped, which
   *     saves a lookup for each series
   */
  void offerOccurrences(MessageSink sink, boolean isInteractive) {
    forEach(
        entry -> mayBeWanted(entry, sink, isInteractive),
        series -> {
          List<DelayedMessage> occurrences = new ArrayList<>(series.overdue());
          series.next().stream()
              .flatMap(next -> series.times().allAfter(next.minusMillis(1)))
              .takeWhile(range.to()::isAfter)
              .filter(due -> !isSkipped(series.entry(), due))
              .findFirst()
              .ifPresent(due -> occurrences.add(series.occurrence(due)));
          for (DelayedMessage occurrence : occurrences) {
            var position = PendingCursor.afterRows(occurrence.due(), series.entry().position());
            if (range.contains(occurrence.due(), true) && !position.isBefore(range.start())) {
              sink.accept(position, occurrence);
            }
          }
        });
  }

  /** Decides from the list item, so that a page reads only the series that it may show. */
  private boolean mayBeWanted(IndexEntry entry, MessageSink sink, boolean isInteractive) {
    Recurrence times = Occurrence.recurrenceOf(entry).orElse(null);
    if (times == null) {
      return true;
    }
    Optional<Instant> firstInRange =
        times
            .after(range.from().minusMillis(1))
            .filter(due -> range.contains(due, true))
            .filter(due -> sink.wants(PendingCursor.afterRows(due, entry.position())));
    return firstInRange.isPresent()
        && times.after(range.now()).filter(firstInRange.get()::isAfter).stream()
            .allMatch(earlier -> !isInteractive && isSkipped(entry, earlier));
  }

  private boolean isSkipped(IndexEntry definition, Instant due) {
    IndexKey key = definition.key();
    var subject = new CancelKey(key.topic(), new MessageId(key.delayId(), due));
    return sources
        .withdrawals()
        .hasCancel(new IndexedMessage(subject, definition.position(), true));
  }

  /** Visits the selected series concurrently. */
  void forEach(Predicate<IndexEntry> isWanted, Consumer<RunningSeries> visitor) {
    SeriesPages.forEach(
        sources.stores().idIndex(),
        Optional.ofNullable(filter.topic()),
        page ->
            ConcurrentReads.forEach(
                page,
                entry ->
                    Optional.of(entry).filter(isWanted).flatMap(this::read).ifPresent(visitor)));
  }

  private Optional<RunningSeries> read(IndexEntry listed) {
    sources.table().maintenance().awaitShare();
    SeriesStore index = sources.stores().idIndex();
    SeriesState state = index.state(listed).filter(each -> !each.hasEnded()).orElse(null);
    if (state == null) {
      return Optional.empty();
    }
    IndexEntry entry = state.definition();
    Optional<Recurrence> times = Occurrence.recurrenceOf(entry);
    Optional<Occurrence> definition = index.definition(entry).map(Occurrence::new);
    if (times.isEmpty() || definition.isEmpty()) {
      // Intake stores a definition after its entry, and a stop deletes it.
      if (entry.position().timestamp().isBefore(range.now().minus(TopicSearch.INTAKE_TIME))
          && index.state(entry).filter(each -> !each.hasEnded()).isPresent()) {
        notes.accept(
            "The series %s of %s is missing, because its definition is not stored or is unreadable. Send it again."
                .formatted(PrintableText.quoted(entry.key().delayId()), entry.key().topic()));
      }
      return Optional.empty();
    }
    return Optional.of(running(state, times.get(), definition.get()))
        .filter(series -> filter.hasKey(series.definition().message().source()))
        .filter(series -> !isPurged(series));
  }

  private boolean isPurged(RunningSeries series) {
    return series
        .next()
        .map(series::occurrence)
        .filter(sources.withdrawals()::isPurged)
        .isPresent();
  }

  /** After an outage, a replica delivers the first missed occurrence and skips the others. */
  private RunningSeries running(SeriesState state, Recurrence times, Occurrence definition) {
    Instant now = range.now();
    Function<Instant, DelayedMessage> at = due -> definition.successor(due, definition.token());
    Stream<DelayedMessage> claimed =
        Stream.of(state.claimed())
            .filter(due ->
                due.isAfter(state.startsAfter()) && !due.isAfter(now) && range.contains(due, false))
            .map(at)
            .filter(
                each -> delivered.isOutstanding(each, false, sources.withdrawals()::willArrive));
    Stream<DelayedMessage> missed =
        times
            .after(state.passedUpTo(now))
            .filter(due -> !due.isAfter(now))
            .map(at)
            .filter(sources.withdrawals()::willArrive)
            .stream();
    return new RunningSeries(
        state.definition(),
        times,
        definition,
        Stream.concat(claimed, missed).toList(),
        times.after(SearchRange.max(now, state.startsAfter())));
  }

  /**
   * Returns the future due times of a series that are skipped or moved, in order.
   *
   * @param marked due times that have a marker. Release 0.8.0 has not indexed its skips.
   */
  List<Instant> skipped(RunningSeries series, Set<Instant> marked) {
    Set<Instant> named = new TreeSet<>(marked);
    series.next().ifPresent(named::add);
    IndexRange unread = IndexRange.all(series.entry().key(), IndexEntry.EntryKind.MESSAGE);
    List<IndexEntry> page;
    do {
      page = sources.stores().idIndex().latest(unread, PAGE_SIZE);
      page.forEach(entry -> entry.movedFrom().ifPresent(named::add));
      unread = page.isEmpty() ? unread : unread.before(page.getLast());
    } while (page.size() == PAGE_SIZE);
    return named.stream()
        .filter(due -> due.isAfter(range.now()) && series.times().matches(due))
        .filter(due -> isSkipped(series.entry(), due))
        .toList();
  }
}
