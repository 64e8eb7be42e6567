package io.delayline.feature.requests.series;

import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.feature.requests.index.CancelRules;
import io.delayline.feature.requests.index.Decision;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexOrder;
import io.delayline.feature.requests.index.IndexRange;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rules by which the definitions, moves and cancels of one id affect each other. A request
 * stops the series before it. A definition with an unchanged schedule cancels only a moved
 * occurrence that an earlier end cuts off, and skips the occurrences that were moved or skipped. A
 * request therefore reads all messages of its id, and asks the {@link RequestHistory} about each.
 */
public final class Redefinition implements CancelRules {
  /** Fewer reads matter more than memory, because every definition reads all messages. */
  private static final int PAGE_SIZE = 512;

  /** The later definitions in which a move skips its occurrence. */
  private static final int MAX_LATER_DEFINITIONS = 64;

  private final IndexEntry entry;
  private final SeriesStore store;
  private final IntervalPhase phase;
  private final SeriesDecisions decisions;

  private Redefinition(IndexEntry entry, IntervalPhase phase, SeriesDecisions decisions) {
    this.entry = entry;
    this.store = phase.store();
    this.phase = phase;
    this.decisions = decisions;
  }

  /**
   * Returns the function that creates the rules for a record.
   *
   * @param retention how long an entry is kept after it is written and its message is due
   */
  public static Function<IndexEntry, CancelRules> rules(
      SeriesStore store,
      IntervalPhase.Purges purges,
      CancelDecider decider,
      InstantSource wall,
      Duration retention) {
    var phase = new IntervalPhase(store, purges);
    return entry ->
        new Redefinition(entry, phase, new SeriesDecisions(entry, store, decider, wall, retention));
  }

  @Override
  public IndexEntry entryToStore() {
    return phase.resolve(entry);
  }

  @Override
  public List<Decision> onNextRequest(IndexEntry next, Lookup lookup) {
    decisions.useOrder(lookup.order());
    List<Decision> found = new ArrayList<>();
    Optional<IndexEntry> canceller = Optional.of(next);
    boolean isStoredAsMessage = entry.kind() == EntryKind.MESSAGE || entry.upTo().isPresent();
    if (isStoredAsMessage && next.isDefinition()) {
      canceller = new RequestHistory(entry.key(), lookup).cancellerOf(entry);
      if (entry.movedFrom().isPresent()) {
        IndexRange later = IndexRange.all(entry.key(), EntryKind.REQUEST).after(entry);
        IndexRange untilCancel = canceller.map(later::before).orElse(later);
        lookup.reader().latest(untilCancel, MAX_LATER_DEFINITIONS).stream()
            .filter(definition -> wouldRepeat(definition, entry))
            .forEach(definition -> found.add(decisions.skip(definition, entry)));
      }
    }
    canceller.ifPresent(request -> {
      if (!lookup.willFindThis().contains(request)) {
        found.add(decisions.cancel(request, entry));
        // Stops the series now, because it could otherwise start before a failed request is
        // retried.
      } else if (entry.isSeries()) {
        found.add(decisions.cancelSilently(request, entry));
      }
    });
    return found;
  }

  @Override
  public List<Decision> onEarlierRequests(List<IndexEntry> earlier, Lookup lookup) {
    decisions.useOrder(lookup.order());
    if (earlier.isEmpty()) {
      return List.of();
    }
    IndexEntry previous = earlier.getFirst();
    List<Decision> found = new ArrayList<>();
    if (previous.scheduled().isPresent()) {
      found.add(decisions.cancel(entry, previous));
    }
    if (!previous.isSeries()) {
      // A replica of 0.2.0 stores a request without stopping the series before it.
      earlier.stream()
          .filter(IndexEntry::isSeries)
          .findFirst()
          .filter(definition -> ranPast(definition, previous))
          .ifPresent(definition -> found.add(decisions.cancel(entry, definition)));
      if (entry.isSeries()) {
        // A series that was just stopped may have claimed the new series' first occurrence.
        found.add(decisions.cancelSilently(entry, previous));
      }
    }
    return found;
  }

  private boolean ranPast(IndexEntry definition, IndexEntry request) {
    return store
        .state(definition)
        .filter(state -> state.endsAt().isAfter(request.position().timestamp()))
        .isPresent();
  }

  @Override
  public MessageScan messagesToRead(List<IndexEntry> earlier) {
    boolean unchanged =
        !earlier.isEmpty() && ScheduleComparison.isUnchanged(earlier.getFirst(), entry);
    return new MessageScan(
        IndexRange.all(entry.key(), EntryKind.MESSAGE),
        PAGE_SIZE,
        (page, lookup) -> {
          var history = new RequestHistory(entry.key(), lookup);
          return page.stream()
              .filter(message -> message.scheduled().isPresent() || message.movedFrom().isPresent())
              .flatMap(message -> onMessage(message, unchanged, history, lookup).stream())
              .toList();
        });
  }

  private Optional<Decision> onMessage(
      IndexEntry message, boolean unchanged, RequestHistory history, Lookup lookup) {
    IndexEntry end = entry.tombstone();
    IndexOrder order = lookup.order();
    boolean repeats = order.isBefore(message, end) && wouldRepeat(entry, message);
    if (unchanged && !repeats && !ScheduleComparison.isBeyondEnd(message, entry)) {
      return Optional.empty();
    }
    Optional<IndexEntry> canceller = history.cancellerOf(message);
    if (repeats && canceller.map(request -> order.isBefore(end, request)).orElse(true)) {
      return Optional.of(decisions.skip(entry, message));
    }
    return canceller.flatMap(request -> {
      if (request.position().equals(end.position())) {
        return Optional.of(decisions.cancel(entry, message));
      } else if (unchanged || lastTimeOf(message).isBefore(end.position().timestamp())) {
        return Optional.empty();
      } else if (order.isBefore(request, end)) {
        // The earlier request may have missed the message, because an older release handled the
        // request or because entries had expired.
        return Optional.of(decisions.cancelSilently(entry, message));
      }
      // Before this request was stored, a later definition may have looked unchanged.
      return lookup.willFindThis().contains(request)
          ? Optional.empty()
          : Optional.of(decisions.cancel(request, message));
    });
  }

  private static Instant lastTimeOf(IndexEntry message) {
    return message.scheduled().isPresent() ? message.due() : message.movedFrom().orElseThrow();
  }

  /** Returns whether the definition has an occurrence that the earlier entry moves or skips. */
  private static boolean wouldRepeat(IndexEntry definition, IndexEntry message) {
    return definition.isSeries()
        && message.movedFrom().filter(due -> !due.isBefore(definition.due())).isPresent()
        && ScheduleComparison.isMovedOccurrence(message, definition);
  }
}
