package io.delayline.ops.action.smoke;

import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.smoke.SmokeRecord.Outcome;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Compares the records that arrive with those sent over one path. Duplicates are allowed. */
final class SmokePathVerifier {
  /** How long after its due time a cancelled message must stay absent. */
  private static final Duration ABSENCE_PERIOD = Duration.ofSeconds(5);

  private final SmokePath path;
  private final List<SmokeRecord> sent;
  private final Duration maxLateness;
  private final String unwantedDelivery;

  /** The due times with which each record has arrived. A dead letter has none. */
  private final Map<SmokeRecord, Set<Optional<Instant>>> arrived = new HashMap<>();

  private final List<Long> latenessMs = new ArrayList<>();
  private final Set<String> problems = new LinkedHashSet<>();

  SmokePathVerifier(SmokePath path, List<SmokeRecord> sent, Duration maxLateness) {
    this(path, sent, maxLateness, "a cancelled or invalid record was delivered");
  }

  private SmokePathVerifier(
      SmokePath path, List<SmokeRecord> sent, Duration maxLateness, String unwantedDelivery) {
    this.path = path;
    this.sent = sent;
    this.maxLateness = maxLateness;
    this.unwantedDelivery = unwantedDelivery;
  }

  /** A failure names the table, because the command's settings may name another installation's. */
  static SmokePathVerifier forPurge(List<SmokeRecord> sent, Duration maxLateness, String table) {
    return new SmokePathVerifier(
        SmokePath.PURGE,
        sent,
        maxLateness,
        "a purged record was delivered; the purge was stored in the table '%s', so check that the replicas use that table, and report no problem"
            .formatted(table));
  }

  /** Ignores the records of other paths and producers. */
  void observe(WatchedRecord arrival) {
    List<SmokeRecord> sameKey =
        sent.stream()
            .filter(smoke -> Arrays.equals(smoke.record().key(), arrival.record().key()))
            .toList();
    if (!sameKey.isEmpty()) {
      sameKey.stream()
          .filter(smoke -> Arrays.equals(smoke.record().value(), arrival.record().value()))
          .findFirst()
          .ifPresentOrElse(
              smoke -> verify(smoke, arrival),
              () -> problems.add("a record arrived with a changed value"));
    }
  }

  private void verify(SmokeRecord smoke, WatchedRecord arrival) {
    Outcome actual = arrival.error().isPresent() ? Outcome.DEAD_LETTERED : Outcome.DELIVERED;
    if (actual != smoke.expected()) {
      problems.add(
          arrival
              .error()
              .map(error -> "a record was rejected as " + error.code() + ": " + error.detail())
              .orElse(unwantedDelivery));
    }
    byte[] trace = smoke.record().headers().lastHeader(SmokeRecord.TRACE_HEADER).value();
    String traceName = (smoke.isSeries() ? "delayed-" : "") + SmokeRecord.TRACE_HEADER;
    if (WatchedRecord.lastValue(arrival.record(), traceName)
        .filter(value -> Arrays.equals(trace, value))
        .isEmpty()) {
      problems.add("a record's traceparent header was lost or changed; check the interceptors");
    }
    if (arrival.lateness().filter(Duration::isNegative).isPresent()) {
      problems.add("a record was early; compare the clocks of the replicas and the brokers");
    }
    if (path == SmokePath.SPREAD
        && arrival.due().filter(due -> !due.equals(smoke.id().due())).isPresent()) {
      problems.add("a record's due time lacks the offset of its delay-spread");
    }
    if (arrived.computeIfAbsent(smoke, _ -> new HashSet<>()).add(arrival.due())) {
      arrival.lateness().ifPresent(lateness -> latenessMs.add(lateness.toMillis()));
    }
  }

  /** Whether every record has arrived, has stayed absent long enough, or has timed out. */
  boolean isComplete(Instant now, Duration timeout) {
    return sent.stream()
        .allMatch(smoke ->
            arrivals(smoke) >= Math.max(1, smoke.expectedArrivals())
                || now.isAfter(
                    smoke
                        .due()
                        .plus(
                            smoke.expected() == Outcome.NOT_DELIVERED ? ABSENCE_PERIOD : timeout)));
  }

  /**
   * Fails the S3 path if none of its records was in a slice. Delivery does not show that, because
   * replicas use the table when S3 fails.
   */
  void verifyTierUse(Predicate<MessageId> wasInSlice) {
    try {
      if (path == SmokePath.S3 && sent.stream().map(SmokeRecord::id).noneMatch(wasInSlice)) {
        problems.add(
            "no record was stored in S3; run 'delayline check' and read the replicas' logs");
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      problems.add("could not check that S3 was used: " + e.getMessage());
    }
  }

  private int arrivals(SmokeRecord smoke) {
    return arrived.getOrDefault(smoke, Set.of()).size();
  }

  boolean hasArrivals() {
    return !arrived.isEmpty();
  }

  /** Describes the remaining wait, such as "parked (due in 840 s)". */
  String describeWait(Instant now) {
    long seconds = Duration.between(now, sent.getLast().due()).toSeconds();
    return seconds > 0 ? path + " (due in " + seconds + " s)" : path.toString();
  }

  SmokePathResult result() {
    int expected = sent.stream().mapToInt(SmokeRecord::expectedArrivals).sum();
    int count =
        sent.stream().mapToInt(smoke -> Math.min(arrivals(smoke), smoke.expectedArrivals())).sum();
    Long worst = latenessMs.isEmpty() ? null : Collections.max(latenessMs);
    List<String> all = new ArrayList<>(problems);
    if (count < expected) {
      all.add("a record has not arrived; run 'delayline backlog' and read the replicas' logs");
    }
    if (worst != null && worst > maxLateness.toMillis()) {
      all.add(
          "a record was more than "
              + maxLateness.toMillis()
              + " ms late; check the clocks and 'delayline backlog'");
    }
    return new SmokePathResult(path.toString(), expected, count, worst, all);
  }
}
