package io.delayline.index;

import io.delayline.cancel.CancelHandler;
import io.delayline.cancel.CancelKey;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.events.LifecycleEvent;
import io.delayline.index.IndexEntry.EntryKind;
import io.delayline.model.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The index protocol for one record: {@link #write}, then {@link #lookUp} and {@link
 * #startDecision} until it {@link #isComplete is complete}. A step that throws can be repeated. The
 * operation keeps its progress, so a retry publishes no result twice. Only decisions may overlap.
 *
 * <p>The next request cancels a message, so a request reads only the messages since the previous
 * one. A definition with an unchanged schedule cancels nothing, so a request that is close to a
 * definition reads all messages of its id, and asks the {@link RequestHistory} about each.
 */
public final class IndexOperation {
  /** The messages that a request reads at a time, which bounds its memory. */
  static final int PAGE_SIZE = 64;

  /** Fewer reads matter more here, because every definition reads all messages of its id. */
  private static final int SERIES_PAGE_SIZE = 512;

  /** The requests among which one looks for a running series. They fit into one read unit. */
  static final int EARLIER_REQUESTS = 20;

  /** What a lookup has found to do. */
  sealed interface Decision {}

  /** An occurrence that a later definition must not deliver, because the message has moved it. */
  private record PendingSkip(IndexEntry definition, IndexEntry moved) implements Decision {}

  /**
   * A message or a series, and the request that cancels it.
   *
   * @param silent whether another operation publishes the result
   */
  private record PendingCancel(IndexEntry request, IndexEntry target, boolean silent)
      implements Decision {}

  private final IndexEntry entry;
  private final IdIndexStore store;
  private final SeriesStopper series;
  private final CancelHandler cancels;
  private final ScheduleComparison schedules;
  private final InstantSource wall;
  private final Duration retention;
  private final Runnable onEventsDone;
  private final List<Decision> undecided = new ArrayList<>();

  /** The moved occurrences of this definition for which a cancel marker came too late. */
  private final Set<Instant> movedWithoutMarker = new HashSet<>();

  /** Counts the events in flight, plus one until {@link #finish}. */
  private final AtomicInteger unfinished = new AtomicInteger(1);

  private boolean written;
  private boolean requestsRead;
  private @Nullable IndexRange unreadMessages;
  private boolean hasSeries;
  private boolean unchanged;
  private Instant startsAfter = Instant.EPOCH;
  private @Nullable LifecycleEvent lastResult;
  private int found;
  private int reported;

  IndexOperation(
      IndexEntry entry,
      IdIndexStore store,
      CancelHandler cancels,
      ScheduleComparison schedules,
      InstantSource wall,
      Duration retention,
      Runnable onEventsDone) {
    this.entry = entry;
    this.store = store;
    this.series = SeriesStopper.of(store, wall, retention);
    this.cancels = cancels;
    this.schedules = schedules;
    this.wall = wall;
    this.retention = retention;
    this.onEventsDone = onEventsDone;
  }

  IndexEntry entry() {
    return entry;
  }

  /** Stores the record's entries, which is the first step. */
  public void write() {
    if (!written) {
      entry.stored().forEach(stored -> store.put(stored, expiry(entry)));
      written = true;
    }
  }

  /** Returns what {@link #write} would store, unless that needs a condition or is done. */
  List<IdIndexStore.ExpiringEntry> batchableWrites() {
    return written || entry.isSeries()
        ? List.of()
        : entry.stored().stream()
            .map(stored -> new IdIndexStore.ExpiringEntry(stored, expiry(entry)))
            .toList();
  }

  /** Notes that all {@link #batchableWrites} are stored. */
  void markWritten() {
    written = true;
  }

  boolean isWritten() {
    return written;
  }

  private Instant expiry(IndexEntry of) {
    return Stream.concat(of.scheduled().map(MessageId::due).stream(), of.movedFrom().stream())
        .reduce(wall.instant(), SeriesStopper::later)
        .plus(retention);
  }

  /** Returns whether the operation has read nothing, so that it will see every completed write. */
  public boolean isBeforeLookup() {
    return !requestsRead;
  }

  /**
   * Finds further cancels to decide.
   *
   * @param willFindThis records that are certain to look up after this one's write. The cancel is
   *     left to such a request, so that its result is published once.
   */
  void lookUp(IdIndexReader reader, Set<IndexEntry> willFindThis) {
    if (!requestsRead) {
      readAdjacentRequests(reader, willFindThis);
      requestsRead = true;
    }
    if (unreadMessages != null && undecided.size() < PAGE_SIZE) {
      readMessages(reader, unreadMessages, willFindThis);
    }
  }

  private void readAdjacentRequests(IdIndexReader reader, Set<IndexEntry> willFindThis) {
    List<Decision> decisions = new ArrayList<>();
    if (entry.scheduled().isPresent()) {
      readLaterRequests(reader, willFindThis, decisions);
    }
    if (entry.kind() == EntryKind.REQUEST) {
      readEarlierRequests(reader, willFindThis, decisions);
    }
    add(decisions);
  }

  private void readLaterRequests(
      IdIndexReader reader, Set<IndexEntry> willFindThis, List<Decision> decisions) {
    IndexRange later = IndexRange.all(entry.key(), EntryKind.REQUEST).after(entry);
    Optional<IndexEntry> canceller = reader.earliest(later);
    boolean isStoredAsMessage = entry.kind() == EntryKind.MESSAGE || entry.upTo().isPresent();
    if (isStoredAsMessage && canceller.filter(IndexEntry::isDefinition).isPresent()) {
      canceller = new RequestHistory(entry.key(), reader, schedules).cancellerOf(entry);
      if (entry.movedFrom().isPresent()) {
        reader.latest(canceller.map(later::before).orElse(later), PAGE_SIZE).stream()
            .filter(definition -> wouldRepeat(definition, entry))
            .forEach(definition -> decisions.add(new PendingSkip(definition, entry)));
      }
    }
    // A series ends itself in any case, because it could start before a failed request is retried.
    canceller
        .map(next -> new PendingCancel(next, entry, willFindThis.contains(next)))
        .filter(cancel -> !cancel.silent() || entry.isSeries())
        .ifPresent(decisions::add);
  }

  private void readEarlierRequests(
      IdIndexReader reader, Set<IndexEntry> willFindThis, List<Decision> decisions) {
    IndexEntry end = entry.tombstone();
    boolean isFirstOfBatch =
        willFindThis.stream()
            .noneMatch(other -> other.kind() == EntryKind.REQUEST && other.isBefore(end));
    List<IndexEntry> earlier =
        reader.latest(
            IndexRange.all(entry.key(), EntryKind.REQUEST).before(end),
            isFirstOfBatch ? EARLIER_REQUESTS : 1);
    Optional<IndexEntry> previous = earlier.stream().findFirst();
    previous
        .filter(request -> request.scheduled().isPresent())
        .ifPresent(request -> decisions.add(new PendingCancel(entry, request, false)));
    if (previous.filter(request -> !request.isSeries()).isPresent()) {
      // A replica of 0.2.0 stores a request without stopping the series before it.
      earlier.stream()
          .filter(IndexEntry::isSeries)
          .findFirst()
          .filter(definition -> ranPast(definition, previous.get()))
          .ifPresent(definition -> decisions.add(new PendingCancel(entry, definition, false)));
      if (entry.isSeries()) {
        // A series that was stopped a moment ago may have claimed this one's first occurrence.
        decisions.add(new PendingCancel(entry, previous.get(), true));
      }
    }
    hasSeries = entry.isDefinition() || earlier.stream().anyMatch(IndexEntry::isDefinition);
    unchanged = previous.filter(request -> schedules.isUnchanged(request, entry)).isPresent();
    IndexRange messages = IndexRange.all(entry.key(), EntryKind.MESSAGE);
    unreadMessages =
        hasSeries ? messages : previous.map(messages::after).orElse(messages).before(end);
  }

  private boolean ranPast(IndexEntry definition, IndexEntry request) {
    return store
        .state(definition)
        .filter(state -> state.endsAt().isAfter(request.position().timestamp()))
        .isPresent();
  }

  /** Reads one entry more than a page, to know whether it is the last. */
  private void readMessages(IdIndexReader reader, IndexRange range, Set<IndexEntry> willFindThis) {
    int size = hasSeries ? SERIES_PAGE_SIZE : PAGE_SIZE;
    List<IndexEntry> page = reader.latest(range, size + 1);
    var history = new RequestHistory(entry.key(), reader, schedules);
    add(
        page.stream()
            .limit(size)
            .filter(message -> message.scheduled().isPresent())
            .map(message ->
                hasSeries
                    ? decisionOn(message, history, willFindThis)
                    : Optional.<Decision>of(new PendingCancel(entry, message, false)))
            .flatMap(Optional::stream)
            .toList());
    unreadMessages = page.size() > size ? range.before(page.get(size - 1)) : null;
  }

  private Optional<Decision> decisionOn(
      IndexEntry message, RequestHistory history, Set<IndexEntry> willFindThis) {
    IndexEntry end = entry.tombstone();
    boolean repeats = message.isBefore(end) && wouldRepeat(entry, message);
    if (unchanged && !repeats) {
      return Optional.empty();
    }
    Optional<IndexEntry> canceller = history.cancellerOf(message);
    if (repeats && canceller.map(end::isBefore).orElse(true)) {
      return Optional.of(new PendingSkip(entry, message));
    }
    Instant due = message.scheduled().orElseThrow().due();
    return canceller.flatMap(request -> {
      if (request.position().equals(end.position())) {
        return Optional.of(new PendingCancel(entry, message, false));
      } else if (unchanged || due.isBefore(end.position().timestamp())) {
        return Optional.empty();
      } else if (request.isBefore(end)) {
        // An older release, or the expiry of entries, can have hidden the message from the request.
        return Optional.of(new PendingCancel(entry, message, true));
      }
      // Without this request, a later definition can have looked unchanged.
      return willFindThis.contains(request)
          ? Optional.empty()
          : Optional.of(new PendingCancel(request, message, false));
    });
  }

  /** Returns whether the definition has an occurrence that the earlier message has moved. */
  private boolean wouldRepeat(IndexEntry definition, IndexEntry message) {
    return definition.isSeries()
        && message.movedFrom().filter(due -> !due.isBefore(firstDue(definition))).isPresent()
        && schedules.isMovedOccurrence(message, definition);
  }

  private static Instant firstDue(IndexEntry definition) {
    return definition.scheduled().orElseThrow().due();
  }

  private void add(List<Decision> decisions) {
    undecided.addAll(decisions);
    found += (int) decisions.stream().filter(this::isOwnResult).count();
  }

  private boolean isOwnResult(Decision decision) {
    return decision instanceof PendingCancel(var request, _, boolean silent)
        && !silent
        && request.equals(entry);
  }

  List<Decision> undecided() {
    return List.copyOf(undecided);
  }

  /**
   * Starts one of the {@link #undecided} decisions without blocking.
   *
   * @param callback receives the blocking step that completes it and publishes its result
   */
  void startDecision(Decision decision, Consumer<Runnable> callback) {
    switch (decision) {
      case PendingSkip skip -> callback.accept(() -> skipOccurrence(skip));
      case PendingCancel cancel
          when cancel.target().kind() == EntryKind.REQUEST
              && (cancel.silent() || cancel.target().isSeries()) ->
          callback.accept(() -> stopSeries(cancel));
      case PendingCancel cancel -> {
        IndexedMessage message = cancel.target().message().orElseThrow();
        cancels
            .decider()
            .startCancel(
                message.subject(),
                message.position(),
                cancel.request().tombstone().position(),
                rest ->
                    callback.accept(() -> onCancelDecided(cancel, message, rest.getAsBoolean())));
      }
    }
  }

  private void stopSeries(PendingCancel cancel) {
    IndexEntry request = cancel.request();
    Instant endsAt = request.tombstone().position().timestamp();
    Instant claimed = series.stopUpTo(cancel.target(), endsAt);
    if (request.equals(entry) && entry.isSeries()) {
      raiseStart(claimed, Optional.empty());
    }
    Instant lastDue = SeriesStopper.later(claimed, endsAt);
    report(cancel, CancelResultEvents.stopped(request, cancel.target(), lastDue, wall.instant()));
  }

  private void onCancelDecided(PendingCancel cancel, IndexedMessage message, boolean cancelled) {
    IndexEntry target = cancel.target();
    if ((hasSeries || target.equals(entry))
        && target.movedFrom().filter(wall.instant()::isBefore).isPresent()) {
      // The request's entry can expire first, and the move must not take effect again then.
      store.put(target.withMovedFrom(Optional.empty()), expiry(target));
    }
    report(
        cancel, CancelResultEvents.decided(cancel.request(), message, cancelled, wall.instant()));
  }

  /** The move's own marker covers only the definitions that were written before it. */
  private void skipOccurrence(PendingSkip skip) {
    Instant due = skip.moved().movedFrom().orElseThrow();
    var occurrence = new CancelKey(entry.key().topic(), new MessageId(entry.key().delayId(), due));
    RecordWriteOrder definition = skip.definition().position();
    RecordWriteOrder move = skip.moved().position();
    if (!cancels.decider().cancelMessage(occurrence, definition, definition)
        && entry.isSeries()
        && cancels.decider().cancelMessage(occurrence, move, move)) {
      raiseStart(Instant.EPOCH, Optional.of(due)); // The move was in time, but this marker is not.
    }
    synchronized (this) {
      undecided.remove(skip);
    }
  }

  /**
   * Makes this series start after its predecessors' claims, and the moved occurrences next to them.
   */
  private void raiseStart(Instant claimed, Optional<Instant> moved) {
    Instant stored = Instant.EPOCH;
    Instant start = nextStart(claimed, moved);
    // A concurrent decision can have stored a later start just before this one's write.
    while (start.isAfter(stored) && !start.isBefore(firstDue(entry))) {
      store.startAfter(entry, start);
      stored = start;
      start = nextStart(claimed, moved);
    }
  }

  private synchronized Instant nextStart(Instant claimed, Optional<Instant> moved) {
    moved.ifPresent(movedWithoutMarker::add);
    startsAfter = SeriesStopper.later(startsAfter, claimed);
    for (int i = 0; i < movedWithoutMarker.size(); i++) {
      startsAfter =
          schedules
              .after(entry, startsAfter)
              .filter(movedWithoutMarker::contains)
              .orElse(startsAfter);
    }
    return startsAfter;
  }

  private synchronized void report(PendingCancel cancel, LifecycleEvent result) {
    undecided.remove(cancel);
    if (isOwnResult(cancel)) {
      // The last result carries the count, so it waits while an unread page may have none.
      Optional.ofNullable(lastResult).ifPresent(this::publish);
      lastResult = null;
      if (++reported < found) {
        publish(result);
      } else if (unreadMessages == null) {
        publish(result.with(LifecycleEvent.RESULTS, found));
      } else {
        lastResult = result;
      }
    } else if (!cancel.silent()) {
      publish(result);
    }
  }

  boolean isComplete() {
    return requestsRead && unreadMessages == null && undecided.isEmpty();
  }

  /** Ends a complete operation. Call it once. */
  void finish() {
    if (entry.kind() == EntryKind.REQUEST && found == 0) {
      publish(CancelResultEvents.notFound(entry, wall.instant()));
    } else if (lastResult != null) {
      publish(lastResult.with(LifecycleEvent.RESULTS, found));
    }
    countDown();
  }

  /** Ends an operation that has not started, because another has done its work. */
  void skip() {
    countDown();
  }

  private void publish(LifecycleEvent event) {
    unfinished.incrementAndGet();
    cancels.publishResult(event, this::countDown);
  }

  private void countDown() {
    if (unfinished.decrementAndGet() == 0) {
      onEventsDone.run();
    }
  }
}
