package io.delayline.ops.fact.deadletter;

import io.delayline.model.CallRefusedException;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Scan;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads an installation's dead letters with their states. It throws as {@link Cluster} does.
 *
 * @param topics usually {@link SettingsTimeline#deadLetterTopics}; it is asked for each read
 */
public record DeadLetters(Cluster cluster, Supplier<Set<String>> topics) {
  /** Bounds a scan for somebody who waits for a page. */
  public static final UnaryOperator<Scan> NEWEST =
      scan -> scan.newest(50_000).within(Duration.ofSeconds(3));

  /** Bounds memory use. */
  private static final int MAX_RESULTS = 200_000;

  /** Sums up dead letters, which it gets in any order. */
  public interface Summary {
    void add(DeadLetterMetadata letter, boolean isResent, boolean isDismissed);

    /** Returns the number of entries, on which its memory depends. */
    int size();
  }

  /**
   * Lists the matches in a part of each dead-letter topic.
   *
   * @param bounds narrows a scan of all records, as in {@code scan -> scan.within(limit)}
   */
  public DeadLetterListing list(UnaryOperator<Scan> bounds, Predicate<DeadLetterMetadata> filter) {
    return list(bounds, _ -> false, filter);
  }

  /**
   * Lists all matches.
   *
   * @throws ConfigurationException if there are too many
   */
  public DeadLetterListing find(DeadLetterFilter filter) {
    DeadLetterListing found = list(scan -> scan.since(filter.since()), filter::matches);
    if (!found.complete()) {
      throw tooMany();
    }
    return found;
  }

  /** Lists the matches within {@link #NEWEST}. */
  public DeadLetterListing newest(DeadLetterFilter filter) {
    return list(scan -> NEWEST.apply(scan.since(filter.since())), filter::matches);
  }

  /**
   * Lists the dead letters at these positions. It parses no other dead letter, but reads every
   * topic, because a duplicate in another one may have been resent. If a topic is missing or
   * forbidden, the states are unknown.
   */
  public DeadLetterListing at(Set<RecordOrigin> positions, UnaryOperator<Scan> bounds) {
    Predicate<SourceRecord> isOtherLetter =
        record -> !positions.contains(record.origin()) && DeadLetterMetadata.isDeadLetter(record);
    try {
      return list(bounds, isOtherLetter, _ -> true);
    } catch (ConfigurationException | CallRefusedException _) {
      return new DeadLetterListing(List.of(), Set.of(), Set.of(), false);
    }
  }

  private DeadLetterListing list(
      UnaryOperator<Scan> bounds,
      Predicate<SourceRecord> skip,
      Predicate<DeadLetterMetadata> filter) {
    List<DeadLetterMetadata> letters = new ArrayList<>();
    ResendMarkers markers = new ResendMarkers();
    Predicate<SourceRecord> visitor =
        record -> {
          Optional<DeadLetterMetadata> letter = DeadLetterMetadata.of(record);
          if (letter.isEmpty()) {
            markers.read(record);
          } else if (filter.test(letter.get())) {
            letters.add(letter.get());
            markers.list(letter.get());
          }
          return letters.size() <= MAX_RESULTS;
        };
    boolean complete = cluster.scan(bounds.apply(Scan.of(topics.get())), skip.or(visitor));
    return new DeadLetterListing(
        letters.stream().sorted(Comparator.comparing(DeadLetterCursor::of)).toList(),
        DeadLetterListing.positions(letters.stream().filter(markers::covers).toList()),
        DeadLetterListing.positions(letters.stream().filter(markers::isDismissed).toList()),
        complete);
  }

  /**
   * Sums up all matches. It keeps no dead letter, and so reads the topics a second time, into a new
   * summary, if they have markers, which follow their dead letters.
   *
   * @throws ConfigurationException if the summary grows too large
   */
  public <S extends Summary> S collect(DeadLetterFilter filter, Supplier<S> newSummary) {
    ResendMarkers markers = ResendMarkers.ofAllDeadLetters();
    S summary = collect(filter, newSummary.get(), markers, markers::read);
    return markers.isEmpty() ? summary : collect(filter, newSummary.get(), markers, _ -> {});
  }

  private <S extends Summary> S collect(
      DeadLetterFilter filter, S summary, ResendMarkers markers, Consumer<SourceRecord> others) {
    Predicate<SourceRecord> add =
        record -> {
          Optional<DeadLetterMetadata> letter = DeadLetterMetadata.of(record);
          if (letter.isEmpty()) {
            others.accept(record);
          } else if (filter.matches(letter.get())) {
            summary.add(
                letter.get(), markers.covers(letter.get()), markers.isDismissed(letter.get()));
          }
          return summary.size() <= MAX_RESULTS;
        };
    if (!cluster.scan(Scan.of(topics.get()).since(filter.since()), add)) {
      throw tooMany();
    }
    return summary;
  }

  /** Returns empty if this position has no record, or one that is not a dead letter. */
  public Optional<SourceRecord> read(RecordOrigin position) {
    return cluster.read(position).filter(DeadLetterMetadata::isDeadLetter);
  }

  private static ConfigurationException tooMany() {
    return new ConfigurationException(
        "More than %d dead letters match. Narrow the selection by time, error code or target topic."
            .formatted(MAX_RESULTS));
  }
}
