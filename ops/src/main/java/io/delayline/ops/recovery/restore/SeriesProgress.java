package io.delayline.ops.recovery.restore;

import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.MessageId;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.survey.RequestSurvey;
import io.delayline.ops.recovery.survey.TableInventory;
import io.delayline.ops.source.table.Table;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Advances each series past the occurrences that were delivered, but whose claims the table has
 * lost. Thread-safe.
 */
final class SeriesProgress {
  private final RecoveryContext context;
  private final SeriesStore index;
  private final CancelStatusQuery cancels;
  private final TableInventory inventory;
  private final RequestSurvey requests;
  private final PositionSet unsettledDefinitions = new PositionSet();

  /** The messages that a cancel record names. Markers are looked up only for these. */
  private final Set<CancelKey> requestedCancels = ConcurrentHashMap.newKeySet();

  SeriesProgress(
      RecoveryContext context, Table table, TableInventory inventory, RequestSurvey requests) {
    this.context = context;
    this.index = table.stores().idIndex();
    this.cancels = context.withdrawals(table).markers();
    this.inventory = inventory;
    this.requests = requests;
  }

  void onUnsettledDefinition(IndexEntry definition) {
    unsettledDefinitions.add(definition.position());
  }

  void onCancel(CancelKey subject) {
    if (requests.hasSeries(IndexKey.ofOccurrence(subject))) {
      requestedCancels.add(subject);
    }
  }

  /**
   * Advances a series past its delivered and cancelled occurrences. Call it after all markers are
   * stored.
   */
  void restore(IndexEntry definition) {
    Instant delivered =
        Collections.max(
            List.of(requests.delivered().lastDue(definition), presumedDelivered(definition)));
    // An overdue occurrence skips the ones after it, so the series must not resume at a cancelled
    // one.
    skipUpTo(
        definition,
        Occurrence.recurrenceOf(definition)
            .map(times ->
                times
                    .allAfter(delivered)
                    .takeWhile(due -> wasCancelled(definition, due))
                    .reduce(delivered, (_, later) -> later))
            .orElse(delivered));
  }

  /**
   * Returns the occurrence at which a purge has ended a series, if the table has lost that end. The
   * series would otherwise run again once the purge is undone or has expired.
   */
  Optional<Instant> purgedAt(SeriesState state, PurgeRules purges) {
    IndexEntry definition = state.definition();
    if (state.hasEnded() || state.continuation().definitionStored()) {
      return Optional.empty(); // The entry is not one that a recovery has written.
    }
    Instant survived =
        Collections.max(List.of(state.lastClaimed(), requests.delivered().lastDue(definition)));
    return purges.ended().stream()
        .flatMap(rule ->
            Occurrence.recurrenceOf(definition)
                .flatMap(times -> times.after(rule.createdAt().plus(PurgeMonitor.PROPAGATION_TIME)))
                .filter(due -> due.isAfter(survived) && due.isBefore(context.damagedAt()))
                .filter(due ->
                    rule.covers(
                        definition.key().topic(),
                        definition.position().timestamp(),
                        due.plus(PurgeMonitor.PROPAGATION_TIME)))
                .stream())
        .min(Comparator.naturalOrder());
  }

  private boolean wasCancelled(IndexEntry definition, Instant due) {
    IndexKey key = definition.key();
    var subject = new CancelKey(key.topic(), new MessageId(key.delayId(), due));
    return due.isBefore(context.startedAt())
        && requestedCancels.contains(subject)
        && cancels.isCancelled(subject, definition.position(), true);
  }

  /**
   * Returns the time up to which occurrences are presumed delivered. That is normally the cutoff.
   * It is earlier if an occurrence still waits in the table or is unclaimed, or if the series has
   * not started.
   */
  private Instant presumedDelivered(IndexEntry definition) {
    if (unsettledDefinitions.contains(definition.position()) && !hasPredecessor(definition)) {
      return Instant.EPOCH;
    }
    Instant waiting = inventory.occurrences.getOrDefault(definition.position(), Instant.MAX);
    Instant overdue = inventory.overdueOccurrences.getOrDefault(definition.position(), Instant.MAX);
    return Collections.min(List.of(context.cutoff(), waiting, overdue)).minusMillis(1);
  }

  private boolean hasPredecessor(IndexEntry definition) {
    IndexRange earlier = IndexRange.all(definition.key(), definition.kind()).before(definition);
    return !index.states(earlier, 1).isEmpty();
  }

  /**
   * Skips the occurrences that the series had passed in the copy of the table, except for a
   * recently claimed one, because a claim does not prove a delivery. {@link #restore} skips that
   * occurrence too if it was delivered.
   */
  void restoreCopied(SeriesState copied) {
    skipUpTo(
        copied.definition(),
        copied.hasClaimAfter(context.cutoff())
            ? copied.claimed().minusMillis(1)
            : copied.lastClaimed());
  }

  /**
   * Makes the series skip the occurrences up to the given time. Writes nothing if the series has
   * already passed them.
   */
  private void skipUpTo(IndexEntry definition, Instant delivered) {
    index
        .state(definition)
        .flatMap(state ->
            Occurrence.recurrenceOf(definition).flatMap(times -> times.after(state.lastClaimed())))
        .filter(due -> !due.isAfter(delivered))
        .ifPresent(_ -> index.startAfter(definition, delivered));
  }
}
