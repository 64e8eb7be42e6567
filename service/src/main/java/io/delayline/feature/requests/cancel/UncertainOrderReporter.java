package io.delayline.feature.requests.cancel;

import io.delayline.model.PrintableText;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Reports the requests whose order relative to their message is unknown. If both are written to
 * different partitions at the same time, nothing shows which one the application sent first.
 * Thread-safe.
 */
public final class UncertainOrderReporter {
  /** The batches of one producer can reach their partitions this far apart, in either order. */
  private static final Duration LOGGED_WITHIN = Duration.ofMillis(100);

  /** Even the batches of one produce request can get timestamps that are this far apart. */
  private static final Duration PROBLEM_WITHIN = Duration.ofMillis(10);

  private static final Duration REPORTED_FOR = Duration.ofMinutes(5);
  private static final int LINES_PER_MINUTE = 1_000;
  private static final int IDS_IN_PROBLEM = 5;
  private static final String ADVICE =
      "Give all records of an id the same key. A null key does not keep their order.";

  private final RateLimitedLogger warnings;
  private final InstantSource wall;

  /**
   * The recently reported pairs. They prevent a second report when the other record's lookup, or a
   * repeated lookup, finds the same pair.
   */
  private final SequencedSet<Set<RecordPosition>> recentPairs = new LinkedHashSet<>();

  // The latest ids with each result, and until when the problem names them.
  private final SequencedMap<String, Instant> covered = new LinkedHashMap<>();
  private final SequencedMap<String, Instant> missed = new LinkedHashMap<>();

  private long lines;

  UncertainOrderReporter(RateLimitedLogger warnings, InstantSource wall) {
    this.warnings = warnings;
    this.wall = wall;
  }

  public static boolean isUncertain(RecordPosition one, RecordPosition other) {
    return one.isInOtherPartitionWithin(LOGGED_WITHIN, other);
  }

  /**
   * Reports a request and a message of one id if their order is uncertain.
   *
   * @param isCovered whether the relay takes the message for the earlier record
   */
  public void check(
      String target, String id, RecordPosition request, RecordPosition message, boolean isCovered) {
    if (isUncertain(request, message)) {
      report(PrintableText.quoted(id) + " for " + target, request, message, isCovered);
    }
  }

  private synchronized void report(
      String name, RecordPosition request, RecordPosition message, boolean isCovered) {
    if (!recentPairs.add(Set.of(request, message))) {
      return;
    }
    if (recentPairs.size() > LINES_PER_MINUTE) {
      recentPairs.removeFirst();
    }
    warnings.log(
        "order-" + lines++ % LINES_PER_MINUTE,
        "The request %s and the message %s with the id %s have %s timestamps in different partitions. The request %s. %s"
            .formatted(
                request.origin(),
                message.origin(),
                name,
                request.isInOtherPartitionWithin(Duration.ZERO, message) ? "equal" : "close",
                isCovered
                    ? "cancels the message, which may have been sent after it"
                    : "misses the message, which may have been sent before it",
                ADVICE));
    if (request.isInOtherPartitionWithin(PROBLEM_WITHIN, message)) {
      SequencedMap<String, Instant> ids = isCovered ? covered : missed;
      ids.putLast(name, wall.instant().plus(REPORTED_FOR));
      if (ids.size() > IDS_IN_PROBLEM) {
        ids.pollFirstEntry();
      }
    }
  }

  public synchronized Optional<String> problem() {
    String ids = describe("Last cancelled", covered) + describe("Last missed", missed);
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Requests and their messages have close or equal timestamps in different partitions, so their order is a guess. %s The log names the ids.%s"
                .formatted(ADVICE, ids));
  }

  private String describe(String title, SequencedMap<String, Instant> ids) {
    ids.values().removeIf(until -> !wall.instant().isBefore(until));
    return ids.isEmpty() ? "" : " " + title + ": " + String.join(", ", ids.keySet()) + ".";
  }
}
