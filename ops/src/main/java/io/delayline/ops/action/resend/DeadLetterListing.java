package io.delayline.ops.action.resend;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * The dead letters that match a filter.
 *
 * @param all oldest first
 * @param resent positions of those that were already resent
 * @param dismissed positions of those that are dismissed; none of them was resent
 * @param complete false if a limit ended the scan
 */
public record DeadLetterListing(
    List<DeadLetterMetadata> all,
    Set<RecordOrigin> resent,
    Set<RecordOrigin> dismissed,
    boolean complete) {
  /** Bounds memory use. */
  static final int MAX_RESULTS = 200_000;

  private static final Comparator<DeadLetterMetadata> OLDEST_FIRST =
      Comparator.comparing(DeadLetterCursor::of);

  /**
   * Scans all dead-letter topics to their end. Throws as {@link TopicScanner} does.
   *
   * @throws ConfigurationException if too many dead letters match
   */
  public static DeadLetterListing find(DeploymentClient client, DeadLetterFilter filter) {
    DeadLetterListing found = scan(client, filter.since(), ScanLimit.NONE, filter::matches);
    if (!found.complete()) {
      throw tooMany();
    }
    return found;
  }

  static ConfigurationException tooMany() {
    return new ConfigurationException(
        "More than %d dead letters match. Narrow the selection by time, error code or target topic."
            .formatted(MAX_RESULTS));
  }

  /** Scans each dead-letter topic within a limit. Throws as {@link TopicScanner} does. */
  public static DeadLetterListing scan(
      DeploymentClient client,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<DeadLetterMetadata> filter) {
    return collect(client, since, limit, _ -> false, filter);
  }

  /**
   * Like {@link #scan}, for the dead letters at these positions. It parses no other dead letter,
   * but reads every topic, because a duplicate in another one may have been resent. If a topic is
   * missing or forbidden, the states are unknown.
   */
  public static DeadLetterListing at(
      DeploymentClient client, Set<RecordOrigin> positions, ScanLimit limit) {
    Predicate<SourceRecord> isOtherLetter =
        record -> !positions.contains(record.origin()) && DeadLetterMetadata.isDeadLetter(record);
    try {
      return collect(client, Optional.empty(), limit, isOtherLetter, _ -> true);
    } catch (ConfigurationException | TopicAuthorizationException _) {
      return new DeadLetterListing(List.of(), Set.of(), Set.of(), false);
    }
  }

  private static DeadLetterListing collect(
      DeploymentClient client,
      Optional<Instant> since,
      ScanLimit limit,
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
    boolean complete =
        TopicScanner.scan(
            client.kafka(), client.deadLetterTopics(), since, limit, skip.or(visitor));
    return new DeadLetterListing(
        letters.stream().sorted(OLDEST_FIRST).toList(),
        positions(letters.stream().filter(markers::covers).toList()),
        positions(letters.stream().filter(markers::isDismissed).toList()),
        complete);
  }

  static Set<RecordOrigin> positions(List<DeadLetterMetadata> letters) {
    return letters.stream().map(DeadLetterMetadata::position).collect(Collectors.toSet());
  }

  boolean isResent(DeadLetterMetadata letter) {
    return resent.contains(letter.position());
  }

  boolean isDismissed(DeadLetterMetadata letter) {
    return dismissed.contains(letter.position());
  }

  boolean isOpen(DeadLetterMetadata letter) {
    return !isResent(letter) && !isDismissed(letter);
  }

  public DeadLetterState stateAt(RecordOrigin position) {
    if (resent.contains(position)) {
      return DeadLetterState.RESENT;
    }
    if (dismissed.contains(position)) {
      return DeadLetterState.DISMISSED;
    }
    boolean isListed = all.stream().anyMatch(letter -> letter.position().equals(position));
    return complete && isListed ? DeadLetterState.OPEN : DeadLetterState.UNKNOWN;
  }

  public List<DeadLetterMetadata> notResent() {
    return all.stream().filter(letter -> !isResent(letter)).toList();
  }

  /** Returns those that are neither resent nor dismissed. */
  public List<DeadLetterMetadata> open() {
    return all.stream().filter(this::isOpen).toList();
  }

  /** Returns those that a dismissal, or its undo, would change. */
  public List<DeadLetterMetadata> toDismiss(boolean undo) {
    return undo ? all.stream().filter(this::isDismissed).toList() : open();
  }
}
