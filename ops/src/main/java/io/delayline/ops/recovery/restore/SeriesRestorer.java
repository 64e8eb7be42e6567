package io.delayline.ops.recovery.restore;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Recurrence;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.survey.DeliveredOccurrences;
import io.delayline.ops.recovery.survey.TableInventory;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives series their definition and their next occurrence back. Thread-safe. */
public record SeriesRestorer(
    RecoveryContext context,
    SeriesStore index,
    TableInventory inventory,
    DeliveredOccurrences delivered,
    RowWriter rows) {

  /**
   * Stores the last occurrence before the damage, which may have been late, and the first one after
   * it that the series has not passed. The delay queue may have a copy of either, but only one copy
   * gets the claim. If an earlier occurrence is known to be unclaimed, it stores that one instead.
   * Call it after the {@link RequestReplay}.
   *
   * @param any an occurrence of the series
   */
  public void restore(DelayedMessage any) {
    IndexEntry definition = SeriesStore.entryOf(any);
    Optional<SeriesState> found = index.state(definition);
    Optional<Recurrence> times =
        found.map(SeriesState::definition).flatMap(Occurrence::recurrenceOf);
    if (times.isEmpty()) {
      return; // A missing entry means that the series is stopped.
    }
    SeriesState state = found.orElseThrow();
    Occurrence occurrence = new Occurrence(any).inPhaseWith(state.definition());
    if (!state.hasEnded()) {
      index.putDefinition(occurrence.message());
    }
    if (delivered.lacksClaimed(state)
        && inventory
            .occurrences
            .getOrDefault(definition.position(), Instant.MIN)
            .isBefore(state.claimed())) {
      index
          .token(definition)
          .ifPresent(token -> rows.add(occurrence.successor(state.claimed(), token)));
    }
    Instant waiting =
        Optional.ofNullable(inventory.occurrences.get(definition.position()))
            .filter(state.lastClaimed()::isBefore)
            .orElse(Instant.MAX);
    if (waiting.isBefore(context.cutoff())) {
      return; // A later copy could take the claim from that one.
    }
    Optional.ofNullable(inventory.overdueOccurrences.get(definition.position()))
        .filter(state.lastClaimed()::isBefore)
        .map(Stream::of)
        .orElseGet(() -> aroundDamage(times.get(), state.passedUpTo(context.startedAt())))
        .filter(due -> due.isAfter(state.lastClaimed()) && due.isBefore(state.endsAt()))
        .filter(due -> waiting.equals(Instant.MAX) || due.isAfter(waiting))
        .forEach(due -> rows.add(occurrence.newCopy(due, context.host().random())));
  }

  private Stream<Instant> aroundDamage(Recurrence times, Instant passed) {
    Instant damagedAt = context.damagedAt();
    Optional<Instant> before =
        times
            .allAfter(context.cutoff().minusMillis(1))
            .takeWhile(damagedAt::isAfter)
            .max(Comparator.naturalOrder());
    Instant from = Collections.max(List.of(damagedAt.minusMillis(1), passed));
    return Stream.concat(before.stream(), times.after(from).stream());
  }
}
