package io.delayline.ops.action.change;

import io.delayline.config.Config;
import io.delayline.model.DurationFormat;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.GroupCommit;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends cancels and replacements, and waits until the replicas have read them. The committed
 * offsets show that, so the results do not depend on events, which are optional and best effort.
 *
 * @param timeout how long to wait for the next result
 * @param progress receives a short status whenever that changes
 */
record ChangeRequestSender(
    ChangeSources sources, Duration timeout, Consumer<String> progress, RequestSpacing spacing) {
  private static final long FIRST_PAUSE_MILLIS = 25;
  private static final long MAX_PAUSE_MILLIS = 1_000;
  private static final Duration CLOCK_SKEW_MARGIN = Duration.ofMinutes(2);
  private static final String BEHIND_BACKFILL =
      "It waits behind a backfill in its partition; 'delayline backlog' shows the consumer lag.";

  /** A request in the delay topic, and what is known of its result. */
  static final class WrittenRequest {
    private final ChangeRequest request;
    private final RecordPosition position;
    private volatile @Nullable ChangeResult result;
    private volatile String causeOfWait =
        "Check that replicas run and have no consumer lag, and that no open transaction blocks the"
            + " delay topic.";

    private WrittenRequest(ChangeRequest request, RecordPosition position) {
      this.request = request;
      this.position = position;
    }
  }

  ChangeRequestSender(ChangeSources sources, Duration timeout, Consumer<String> progress) {
    this(sources, timeout, progress, new RequestSpacing(sources.host()));
  }

  /** Sends a request unless the relay's own parser rejects it. */
  ChangeResult send(
      ProducerRecord<byte[], byte[]> record,
      Instant timestamp,
      Function<RecordPosition, Optional<ChangeResult>> readResult) {
    var request = new ChangeRequest(record, timestamp, readResult);
    return request
        .rejectionBy(sources.config().recordDecoder())
        .orElseGet(() -> await(write(List.of(request))).getFirst());
  }

  /** Throws as {@link Cluster#produce} does. */
  List<WrittenRequest> write(List<ChangeRequest> requests) {
    if (requests.isEmpty()) {
      return List.of();
    }
    List<RecordPosition> positions =
        sources.cluster().produce(requests.stream().map(ChangeRequest::stamped).toList());
    return IntStream.range(0, requests.size())
        .mapToObj(i -> new WrittenRequest(requests.get(i), positions.get(i)))
        .toList();
  }

  /** Returns the results in the order of the requests. */
  List<ChangeResult> await(List<WrittenRequest> requests) {
    if (requests.isEmpty()) {
      return List.of();
    }
    Deadline separation = spacing.beforeLaterRecords();
    var decided = new AtomicInteger();
    Runnable onResult = () -> progress.accept(status(requests, decided.incrementAndGet()));
    progress.accept(status(requests, 0));
    List<WrittenRequest> open = new ArrayList<>(requests);
    Deadline deadline = sources.deadline(timeout);
    long pause = FIRST_PAUSE_MILLIS;
    Sleeper sleeper = sources.host().newSleeper();
    try {
      do {
        sleeper.sleep(Duration.ofMillis(pause));
        pause = Math.min(pause + pause / 8, MAX_PAUSE_MILLIS);
        notingFailure(open, () -> poll(open, sources.cluster().commits(), onResult));
        if (open.removeIf(each -> each.result != null)) {
          deadline = sources.deadline(timeout);
        }
      } while (!open.isEmpty() && !deadline.hasPassed());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted; the request may still take effect.", e);
    }
    separation.await();
    return requests.stream()
        .map(each -> Objects.requireNonNullElseGet(each.result, () -> timedOut(each)))
        .toList();
  }

  private static String status(List<WrittenRequest> requests, int decided) {
    return requests.size() == 1
        ? "the request is written (%s), and Ctrl-C does not withdraw it"
            .formatted(requests.getFirst().position.origin())
        : "all %d requests are written, and %d have a result".formatted(requests.size(), decided);
  }

  private static void notingFailure(List<WrittenRequest> requests, Runnable read) {
    try {
      read.run();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      String cause = "Reading the result failed: " + e.getMessage();
      requests.forEach(each -> each.causeOfWait = cause);
    }
  }

  /** A deferred request by id can be applied ahead of a backfill, long before it is committed. */
  private void poll(
      List<WrittenRequest> open, Map<SourcePartition, GroupCommit> commits, Runnable onResult) {
    List<WrittenRequest> applied = new ArrayList<>();
    Set<WrittenRequest> settled = new HashSet<>();
    for (WrittenRequest each : open) {
      RecordOrigin origin = each.position.origin();
      GroupCommit commit = commits.getOrDefault(SourcePartition.of(origin), GroupCommit.at(0));
      SourceRecord sent = each.request.at(each.position);
      boolean isPassed = commit.offsets().readAhead() > origin.offset();
      if (isPassed && commit.offsets().next() <= origin.offset()) {
        each.causeOfWait = BEHIND_BACKFILL;
      }
      if (commit.hasSettled(sent)) {
        settled.add(each);
      }
      if (settled.contains(each) || (isPassed && DeferrableRecords.isRequestById(sent))) {
        applied.add(each);
      }
    }
    if (!applied.isEmpty()) {
      readResults(applied, settled, onResult);
    }
  }

  private void readResults(
      List<WrittenRequest> applied, Set<WrittenRequest> settled, Runnable onResult) {
    Map<String, DeadLetterMetadata> letters = deadLettersOf(applied);
    sources.withdrawals().renew();
    ConcurrentReads.forEach(
        applied,
        each ->
            Optional.ofNullable(letters.get(each.position.origin().toString()))
                .map(letter -> rejected(each, letter))
                .or(() -> each.request.readResult().apply(each.position))
                .filter(result ->
                    settled.contains(each) || result.holdsDespiteUnreadRecords(each.position))
                .ifPresent(result -> {
                  each.result = result;
                  onResult.run();
                }));
  }

  private Map<String, DeadLetterMetadata> deadLettersOf(List<WrittenRequest> requests) {
    Set<String> origins =
        requests.stream()
            .map(each -> each.position.origin().toString())
            .collect(Collectors.toSet());
    Optional<Instant> since =
        requests.stream()
            .map(each -> each.position.timestamp().minus(CLOCK_SKEW_MARGIN))
            .min(Comparator.naturalOrder());
    return sources
        .deadLetters()
        .list(scan -> scan.since(since), letter -> origins.contains(letter.origin()))
        .all()
        .stream()
        .collect(
            Collectors.toMap(DeadLetterMetadata::origin, letter -> letter, (first, _) -> first));
  }

  private static ChangeResult rejected(WrittenRequest request, DeadLetterMetadata letter) {
    return ChangeResult.of(
        ChangeOutcome.REJECTED,
        request.position.origin(),
        "%s: %s The dead letter is %s."
            .formatted(letter.code(), letter.detail(), letter.position()));
  }

  private ChangeResult timedOut(WrittenRequest request) {
    RecordOrigin origin = request.position.origin();
    return ChangeResult.of(
        ChangeOutcome.TIMED_OUT,
        origin,
        "The request %s had no result within %s, but can still take effect. %s%s"
            .formatted(origin, DurationFormat.of(timeout), request.causeOfWait, guarantee()));
  }

  private String guarantee() {
    Config config = sources.config();
    return config.cancellation().waitsForIntake()
        ? " A message that is due at least %s after the request waits for it%s."
            .formatted(
                DurationFormat.of(config.cancelPolicy().guaranteedMargin()),
                config
                    .cancellation()
                    .maxWait()
                    .map(max -> ", up to " + DurationFormat.of(max))
                    .orElse(""))
        : "";
  }
}
