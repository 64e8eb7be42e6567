package io.delayline.ops.query.deadletter;

import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import io.delayline.ops.fact.deadletter.DeadLetters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists and shows an installation's dead letters. */
public record DeadLetterQuery(DeadLetters letters, InstantSource wall) {
  /** Returns a page from a bounded scan of the newest records of each dead-letter topic. */
  public DeadLetterPage page(DeadLetterFilter filter, @Nullable String cursor, int limit) {
    Instant asOf = wall.instant();
    return DeadLetterPage.of(letters.newest(filter), cursor, limit, asOf);
  }

  /** Returns the newest matches, with the totals of all. It keeps no other dead letter. */
  public DeadLetterPage summary(DeadLetterFilter filter, int limit, Instant asOf) {
    return letters.collect(filter, () -> new DeadLetterTally(null, limit)).toPage(asOf, true);
  }

  /** Reads one dead letter; empty if no dead-letter topic has one at this position. */
  public Optional<DeadLetterDetails> show(RecordOrigin position, boolean payload) {
    return letters.topics().get().contains(position.topic())
        ? letters
            .read(position)
            .map(letter ->
                DeadLetterDetails.of(
                    letter,
                    letters.at(Set.of(position), DeadLetters.NEWEST).stateAt(position),
                    payload))
        : Optional.empty();
  }

  /** Reads the keys, values and headers of a page's dead letters that Kafka still has. */
  public Map<RecordOrigin, RecordView> contents(DeadLetterPage page) {
    Map<RecordOrigin, RecordView> contents = new LinkedHashMap<>();
    try (var reader = letters.cluster().reader()) {
      for (var letter : page.letters()) {
        reader
            .read(letter.position())
            .ifPresent(record -> contents.put(letter.position(), RecordView.of(record, true)));
      }
    }
    return contents;
  }
}
