package io.delayline.ops.query.find;

import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.topic.OutwardSearch;
import io.delayline.ops.fact.topic.OutwardSearch.Place;
import io.delayline.ops.source.Scan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Finds the dead letters of an id, or of a record. Thread-safe. */
final class DeadLetterSearch {
  static final Place NEWEST = Place.near(Instant.MAX, Instant.MIN);

  /** Bounds the memory for an id that is rejected again and again. */
  private static final int MAX_LETTERS = 10_000;

  private final KafkaFacts kafka;
  private final Predicate<DeadLetterMetadata> filter;
  private final GuardedSearch search;
  private final List<DeadLetterMetadata> found = new ArrayList<>();
  private DeadLetterListing listing = new DeadLetterListing(List.of(), Set.of(), Set.of(), true);
  private boolean isUsed;

  DeadLetterSearch(KafkaFacts kafka, Predicate<DeadLetterMetadata> filter) {
    this.kafka = kafka;
    this.filter = filter;
    this.search =
        new GuardedSearch(
            kafka,
            MessageStatusText.DEAD_LETTERS,
            kafka.sources.deadLetters().topics(),
            this::visit);
  }

  private void visit(SourceRecord record) {
    DeadLetterMetadata.of(record).filter(filter).ifPresent(found::add);
    if (found.size() > MAX_LETTERS) {
      found.remove(MAX_LETTERS / 2);
    }
  }

  /** Returns whether a further step can find a wanted dead letter. */
  synchronized boolean step(
      List<Place> places, long reach, Predicate<DeadLetterMetadata> isWanted) {
    isUsed = true;
    boolean hasMore = false;
    for (Place place : places) {
      boolean wasFound = found.stream().anyMatch(isWanted);
      hasMore |=
          search.step(
              place, reach, () -> wasFound || (!found.isEmpty() && isWanted.test(found.getLast())));
    }
    return hasMore && found.stream().noneMatch(isWanted);
  }

  /** Searches until it has a wanted dead letter, or has read all. */
  void seek(List<Place> places, Predicate<DeadLetterMetadata> isWanted) {
    long reach = OutwardSearch.FIRST_REACH;
    while (step(places, reach, isWanted)) {
      reach *= OutwardSearch.GROWTH;
    }
  }

  /** Reads a little around these times, and of the newest dead letters. */
  synchronized void sample(List<Instant> times) {
    isUsed = true;
    Instant earliest = Objects.requireNonNullElse(kafka.options.since(), Instant.MIN);
    search.sample(Place.near(Instant.MAX, earliest));
    times.forEach(time -> search.sample(Place.near(time, earliest)));
  }

  /**
   * Returns what has been found so far. A dead letter can be resent or dismissed at any later time,
   * so this reads on from the first one to the end.
   */
  synchronized DeadLetterListing listing() {
    if (!Set.copyOf(listing.all()).containsAll(found)) {
      listing = readStates();
    }
    return listing;
  }

  private DeadLetterListing readStates() {
    List<DeadLetterMetadata> letters =
        found.stream().sorted(Comparator.comparing(DeadLetterMetadata::time)).toList();
    UnaryOperator<Scan> bounds =
        scan -> scan.since(letters.getFirst().time()).within(search.timeLimit);
    Optional<DeadLetterListing> read =
        kafka.check(
            MessageStatusText.DEAD_LETTERS, () -> kafka.sources.deadLetters().list(bounds, filter));
    if (read.filter(each -> !each.complete()).isPresent()) {
      kafka.warn(MessageStatusText.timedOut("whether a dead letter was resent or dismissed"));
    }
    return read.filter(each -> Set.copyOf(each.all()).containsAll(letters))
        .orElse(new DeadLetterListing(letters, Set.of(), Set.of(), false));
  }

  synchronized boolean hasReadAll() {
    return search.hasReadSince(Instant.MIN);
  }

  synchronized boolean hasFailed() {
    return search.hasFailed();
  }

  /** Whether the search has left out some dead letters, without a warning. */
  synchronized boolean isPartial() {
    return isUsed
        && !search.hasReadSince(Objects.requireNonNullElse(kafka.options.since(), Instant.MIN))
        && !search.hasFailed();
  }
}
