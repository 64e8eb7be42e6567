package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.model.DeadLetter;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The cancels, replacements and definitions that producers have written. It knows which messages
 * they may cancel from their headers alone, without the relay's decoder or its markers.
 */
public final class WrittenRequests {
  private record Subject(String target, String id) {}

  /**
   * @param due empty for a request by id
   */
  private record WrittenRequest(TrackedRecord record, Optional<Instant> due) {}

  private final Map<Subject, List<WrittenRequest>> requests = new HashMap<>();

  private final Set<Integer> numbers = new HashSet<>();

  private final Map<Subject, List<TrackedRecord>> recordsWithFixedTimes = new HashMap<>();

  public void add(TrackedRecord record, List<Header> headers) {
    Function<String, Optional<String>> header = name -> Header.lastText(headers, name);
    boolean cancels = header.apply(HeaderNames.CANCEL).isPresent();
    if (!cancels && header.apply(HeaderNames.UNTIL).isPresent()) {
      recordsWithFixedTimes
          .computeIfAbsent(new Subject(record.target, record.id), _ -> new ArrayList<>())
          .add(record);
    }
    if (cancels
        || Stream.of(HeaderNames.REPLACES, HeaderNames.EVERY, HeaderNames.CRON)
            .map(header)
            .anyMatch(Optional::isPresent)) {
      Optional<Instant> due =
          header
              .apply(cancels ? HeaderNames.UNTIL : HeaderNames.REPLACES)
              .filter(value -> !value.startsWith("any"))
              .map(value -> Instant.ofEpochMilli(Long.parseLong(value.split("\\D", 2)[0])));
      var subject =
          new Subject(
              header.apply(HeaderNames.TOPIC).orElse(""),
              withoutAttempt(header.apply(HeaderNames.ID).orElse("")));
      numbers.add(record.number);
      requests
          .computeIfAbsent(subject, _ -> new ArrayList<>())
          .add(new WrittenRequest(record, due));
    }
  }

  /** Whether the record is a request, or an occurrence of a definition. */
  boolean includes(TrackedRecord record) {
    return numbers.contains(record.number);
  }

  /** Whether a request names the message, and follows it by its timestamp or by its offset. */
  boolean mayCancel(TrackedRecord message) {
    return requestsFor(message).findAny().isPresent();
  }

  private Stream<WrittenRequest> requestsFor(TrackedRecord message) {
    return requests
        .getOrDefault(new Subject(message.target, withoutAttempt(message.id)), List.of())
        .stream()
        .filter(request -> request.due().stream().allMatch(message.due::equals))
        .filter(request -> follows(request.record(), message));
  }

  private static boolean follows(TrackedRecord request, TrackedRecord message) {
    return request.number != message.number
        && (!request.created.isBefore(message.created)
            || (request.partition.equals(message.partition) && request.offset > message.offset));
  }

  /**
   * Whether the message was written late but can be cancelled, and another one with its due time
   * may be cancelled by id.
   */
  boolean mayBeRepeat(TrackedRecord message) {
    double delay = seconds(Duration.between(message.created, message.due));
    return delay < Guarantees.POSSIBLE_REPEAT
        && (delay < 0 || delay >= Guarantees.UNCANCELLABLE_DELAY)
        && recordsWithFixedTimes
            .getOrDefault(new Subject(message.target, message.id), List.of())
            .stream()
            .anyMatch(other ->
                other.number != message.number
                    && other.due.equals(message.due)
                    && requestsFor(other).anyMatch(request -> request.due().isEmpty()));
  }

  /**
   * Whether another partition has a request of the same id so close that their order is unknown.
   */
  boolean hasCloseRequest(DeadLetter letter) {
    var subject =
        new Subject(
            Header.lastText(letter.headers(), HeaderNames.TOPIC).orElse(""),
            withoutAttempt(Header.lastText(letter.headers(), HeaderNames.ID).orElse("")));
    var partition = SourcePartition.of(RecordOrigin.parse(letter.origin()).orElseThrow());
    Instant created = Objects.requireNonNull(letter.created());
    return requests.getOrDefault(subject, List.of()).stream()
        .map(WrittenRequest::record)
        .anyMatch(request ->
            !request.partition.equals(partition)
                && Math.abs(request.created.toEpochMilli() - created.toEpochMilli())
                    <= 1_000 * Guarantees.UNKNOWN_ORDER);
  }

  private static String withoutAttempt(String id) {
    return id.split("#", 2)[0];
  }
}
