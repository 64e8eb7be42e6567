package io.delayline.ops.fact.series;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists and describes series. It reads only by key, and never scans the table.
 *
 * @param isCancelled tells whether a cancel by due time skips an occurrence
 */
public record SeriesQuery(
    SeriesStore index,
    Predicate<IndexedMessage> isCancelled,
    Supplier<KnownPurges> purges,
    Supplier<WriteOrder> offsets,
    InstantSource wall) {
  public static final String NOT_FOUND =
      "The id index has no series with this id. Check the topic and the id. If the definition was"
          + " just sent, check 'delayline dead-letters list', and 'delayline backlog' for lag.";

  /** Bounds the read of one id, which has an entry for each time that it was defined. */
  private static final int MAX_REQUESTS = 50;

  private static final Set<SeriesView.State> MAY_BE_OVERDUE =
      Set.of(SeriesView.State.OVERDUE, SeriesView.State.UNKNOWN);

  private static final int FILTER_BATCH = 200;
  private static final Duration PAGE_TIME = Duration.ofSeconds(5);

  /** Returns a query for one page. It reads the cancel log and the purge rules once. */
  public static SeriesQuery of(SeriesStore index, Withdrawals arrivals, InstantSource wall) {
    return new SeriesQuery(
        index, arrivals::hasCancel, arrivals::purges, arrivals::writeOrder, wall);
  }

  private boolean isPurged(IndexedMessage message) {
    return purges
        .get()
        .rules()
        .find(message.subject().topic(), message.position().timestamp(), message.due())
        .isPresent();
  }

  /** Returns the recent definitions of an id, latest first, whether they have ended or not. */
  public List<StoredSeries> definitions(String topic, String id) {
    List<SeriesState> states =
        index.states(requests(new IndexKey(topic, new ApplicationId(id))), MAX_REQUESTS);
    var order =
        new IndexOrder(
            states.stream().map(SeriesState::definition).toList(),
            states.size() > 1 ? offsets.get() : WriteOrder.BY_TIMESTAMP);
    return states.stream()
        .sorted(Comparator.comparing(SeriesState::definition, order.reversed()))
        .map(StoredSeries::of)
        .toList();
  }

  /** Returns the series that was defined at this position, unless its entry has expired. */
  public Optional<StoredSeries> definedAt(IndexKey key, RecordPosition position) {
    return index.state(SeriesStore.entryAt(key, position)).map(StoredSeries::of);
  }

  /** Describes the latest series of an id, with its next {@code count} occurrences. */
  public Optional<SeriesView> show(String topic, String id, int count) {
    return definitions(topic, id).stream().findFirst().map(series -> view(series, count));
  }

  public SeriesView view(StoredSeries series, int count) {
    return series.view(stateOf(series), wall.instant(), count, isCancelled, purges.get().note());
  }

  private SeriesView.State stateOf(StoredSeries series) {
    SeriesState state = series.state();
    if (state.hasEnded()
        && index.latest(requests(state.definition().key()), MAX_REQUESTS).stream()
            .map(request -> request.upTo().orElse(request.position()))
            .anyMatch(order ->
                order.timestamp().equals(state.endsAt())
                    && offsets.get().isAfter(order, series.position()))) {
      return SeriesView.State.STOPPED;
    }
    return series
            .after(state.lastClaimed())
            .map(series::occurrence)
            .filter(this::isPurged)
            .isPresent()
        ? SeriesView.State.PURGED
        : series.progress(wall.instant());
  }

  /**
   * Returns the series that have not ended, each with its next occurrence. A filtered page ends
   * after a few seconds.
   *
   * @param cursor {@link SeriesPage#next} of the previous page; null for the first page
   */
  public SeriesPage page(
      Optional<String> topic, boolean onlyOverdue, @Nullable String cursor, int limit) {
    Instant deadline = wall.instant().plus(PAGE_TIME);
    Optional<IndexEntry> after = Optional.ofNullable(cursor).map(SeriesQuery::parseCursor);
    if (topic.isPresent()
        && after.filter(last -> !last.key().topic().equals(topic.get())).isPresent()) {
      throw new IllegalArgumentException("The cursor belongs to another topic. Start without it.");
    }
    List<SeriesView> found = new ArrayList<>();
    int batch = onlyOverdue ? FILTER_BATCH : limit + 1;
    while (true) {
      List<IndexEntry> listed = index.list(topic, after, batch);
      var views = ConcurrentReads.map(listed, each -> listedView(each, onlyOverdue)).iterator();
      for (IndexEntry definition : listed) {
        Optional<SeriesView> view = views.next();
        if (view.isPresent() && found.size() == limit) {
          return new SeriesPage(found, cursorOf(after.orElseThrow()));
        }
        view.ifPresent(found::add);
        after = Optional.of(definition);
      }
      if (listed.size() < batch) {
        return new SeriesPage(found, null);
      }
      if (wall.instant().isAfter(deadline)) {
        return new SeriesPage(found, cursorOf(after.orElseThrow()));
      }
    }
  }

  /** After a failed write, the list can name a series that has ended or never started. */
  private Optional<SeriesView> listedView(IndexEntry definition, boolean onlyOverdue) {
    return definedAt(definition.key(), definition.position())
        .filter(series -> !series.state().hasEnded())
        .filter(series -> !onlyOverdue || MAY_BE_OVERDUE.contains(stateOf(series)))
        .map(series -> view(series, 1));
  }

  private static IndexRange requests(IndexKey key) {
    return IndexRange.all(key, IndexEntry.EntryKind.REQUEST);
  }

  private static String cursorOf(IndexEntry last) {
    String text =
        "%s %d %s %s"
            .formatted(
                last.key().topic(),
                last.position().timestamp().toEpochMilli(),
                last.position().origin(),
                last.key().delayId());
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  private static IndexEntry parseCursor(String cursor) {
    try {
      String[] parts = new String(Base64.getUrlDecoder().decode(cursor), UTF_8).split(" ", 4);
      var position =
          new RecordPosition(
              Instant.ofEpochMilli(Long.parseLong(parts[1])),
              RecordOrigin.parse(parts[2]).orElseThrow());
      return new IndexEntry(
          new IndexKey(parts[0], new ApplicationId(parts[3])),
          IndexEntry.EntryKind.REQUEST,
          position,
          Optional.empty());
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException e) {
      throw new IllegalArgumentException(
          PrintableText.quoted(cursor) + " is not a cursor. Copy it from the previous page.", e);
    }
  }
}
