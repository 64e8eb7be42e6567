package io.delayline.ops.fact.deadletter;

import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Selects dead letters. An empty condition matches all; {@code until} is exclusive. */
public record DeadLetterFilter(
    Collection<RecordOrigin> positions,
    Optional<String> topic,
    List<String> codes,
    Optional<Instant> since,
    Optional<Instant> until) {
  public boolean matches(DeadLetterMetadata letter) {
    return (positions.isEmpty() || positions.contains(letter.position()))
        && topic.stream().allMatch(letter.target()::equals)
        && (codes.isEmpty() || codes.contains(letter.code()))
        && since.stream().noneMatch(letter.time()::isBefore)
        && until.stream().allMatch(letter.time()::isBefore);
  }

  /** Excludes dead letters that have arrived since a listing, which must not be empty. */
  public DeadLetterFilter limitedTo(DeadLetterListing listing) {
    return new DeadLetterFilter(
        DeadLetterListing.positions(listing.all()), topic, codes, since, until);
  }
}
