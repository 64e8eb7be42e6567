package io.delayline.sim.used;

import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Instant;
import java.util.Optional;

/** A message or an occurrence of the history: what was done to it, and what became of it. */
final class PlannedMessage {
  /** What is true of a message at one time. */
  enum Fate {
    PENDING,
    DELIVERED,
    REJECTED,
    CANCELLED,
    MOVED,
    PURGED
  }

  final TrackedRecord record;
  final Instant due;

  /** The application's id, which a retry's id begins with. */
  final Optional<String> ownId;

  private final Optional<SeriesWorkload.Request> series;
  private Fate withdrawal = Fate.CANCELLED;
  private Instant withdrawnAt = Instant.MAX;
  private Instant purgedAt = Instant.MAX;

  PlannedMessage(Optional<String> ownId, TrackedRecord record) {
    this.record = record;
    this.due = record.due;
    this.ownId = ownId;
    this.series = Optional.empty();
  }

  PlannedMessage(SeriesWorkload.Request series, Instant due) {
    this.record = series.tracked;
    this.due = due;
    this.ownId = Optional.of(series.id);
    this.series = Optional.of(series);
  }

  String target() {
    return record.target;
  }

  /** The id that the commands print. */
  String id() {
    return series
        .map(each -> each.id)
        .orElse(ownId.isPresent() ? record.id : record.origin().toString());
  }

  String name() {
    return Answer.name(id(), isValid() ? due : null);
  }

  boolean isOccurrence() {
    return series.isPresent();
  }

  /** An invalid record has no due time, and stands here with its timestamp. */
  boolean isValid() {
    return isOccurrence() || due.isAfter(record.created);
  }

  void withdraw(Fate how, Instant at) {
    if (at.isBefore(withdrawnAt)) {
      withdrawal = how;
      withdrawnAt = at;
    }
  }

  void purge(Instant at) {
    if (at.isBefore(purgedAt) && at.isBefore(due)) {
      purgedAt = at;
    }
  }

  boolean isPurgedAt(Instant time) {
    return purgedAt.isBefore(time);
  }

  /** Call it after the run. A message that was cancelled and purged counts as cancelled. */
  Fate fateAt(Instant time) {
    if (withdrawnAt.isBefore(time)) {
      return withdrawal;
    } else if (isPurgedAt(time)) {
      return Fate.PURGED;
    }
    return due.isAfter(time) ? Fate.PENDING : outcome().orElse(Fate.PENDING);
  }

  /** Whether it has arrived if, and only if, nobody has withdrawn it. Call it after the run. */
  boolean hasEndedAsPlanned() {
    return outcome().isPresent()
        == (withdrawnAt.equals(Instant.MAX) && purgedAt.equals(Instant.MAX));
  }

  private Optional<Fate> outcome() {
    if (series.isPresent()) {
      return series.get().outputs.stream()
          .filter(output -> output.due().equals(due))
          .map(output -> output.deadLetter().isEmpty() ? Fate.DELIVERED : Fate.REJECTED)
          .findFirst();
    }
    return record.delivered()
        ? Optional.of(Fate.DELIVERED)
        : record.rejectedBy.stream().map(_ -> Fate.REJECTED).findFirst();
  }

  @Override
  public String toString() {
    return "%s of %s (r%d, due %s)".formatted(id(), target(), record.number, due);
  }
}
