package io.delayline.ops.recovery.survey;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.fact.output.Output;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.order.RecordPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * The cancel results that replicas have reported in the events topic. Only results that do not
 * follow from the request's timestamp are kept. A recovery must not contradict them. Immutable once
 * it is read.
 *
 * <p>A replica that reads a cancel again on a damaged table can report {@code too-late} after
 * {@code cancelled}. The first result holds, because the application may have acted on it.
 */
final class ReportedCancelResults {
  /**
   * @param origin the origin of the message for a request by id; empty for a request by due time
   */
  private record Subject(String target, String delayedId, String origin) {
    static Subject of(JsonNode event) {
      return new Subject(
          event.path("topic").asText(),
          event.path("id").asText(),
          event.path(LifecycleEvent.ORIGIN).asText());
    }
  }

  private final Duration window;
  private final Set<Subject> tooLate = new HashSet<>();

  /** The timestamp of the latest request that was in time, in epoch milliseconds. */
  private final Map<Subject, Long> cancelledUpTo = new HashMap<>();

  private ReportedCancelResults(Duration window) {
    this.window = window;
  }

  /**
   * Reads the results from the events topic. Most cancels succeed, so a second pass keeps only the
   * successes of cancels that were also reported as too late.
   */
  static ReportedCancelResults read(RecoveryContext context, PastResults topics) {
    var results = new ReportedCancelResults(context.config().cancellation().window());
    Optional<Instant> since = Optional.of(context.waitingFrom().minus(results.window));
    Optional<String> events = context.config().cancellation().eventsTopic();
    events.ifPresent(topic -> topics.read(topic, since, parsing(results::onFirstReading)));
    // The second pass reads the whole topic, because a success can precede its repeat by any time.
    events
        .filter(_ -> !results.tooLate.isEmpty())
        .ifPresent(
            topic -> topics.read(topic, Optional.empty(), parsing(results::onSecondReading)));
    return results;
  }

  /**
   * Reads the successes for some messages, including those that follow from the timestamp.
   *
   * @param isWanted takes a message's {@code delayed-id}, and its origin if the request was by id
   */
  static ReportedCancelResults readSuccesses(
      RecoveryContext context,
      PastResults topics,
      BiPredicate<String, Optional<RecordOrigin>> isWanted) {
    var results = new ReportedCancelResults(context.config().cancellation().window());
    Consumer<JsonNode> keepIfWanted =
        event -> {
          Subject subject = Subject.of(event);
          if (event.has(LifecycleEvent.CREATED_UP_TO)
              && isWanted.test(subject.delayedId(), RecordOrigin.parse(subject.origin()))) {
            results.keepSuccess(event);
          }
        };
    Optional<String> events = context.config().cancellation().eventsTopic();
    events.ifPresent(topic -> topics.read(topic, Optional.empty(), parsing(keepIfWanted)));
    return results;
  }

  private static Consumer<Output> parsing(Consumer<JsonNode> visitor) {
    return output -> {
      try {
        visitor.accept(
            QueryJson.MAPPER.readTree(
                Objects.requireNonNullElse(output.record().value(), new byte[0])));
      } catch (IOException _) {
        // The record is not an event of the relay.
      }
    };
  }

  private void onFirstReading(JsonNode event) {
    long windowStart = event.path("due").asLong() - window.toMillis();
    if (event.path("event").asText().equals(LifecycleEvent.EventType.TOO_LATE.label())) {
      tooLate.add(Subject.of(event));
    } else if (event.path(LifecycleEvent.CREATED_UP_TO).asLong(Long.MIN_VALUE) >= windowStart) {
      keepSuccess(event);
    }
  }

  private void onSecondReading(JsonNode event) {
    Subject subject = Subject.of(event);
    // A late request by due time names no origin, and must not void an earlier cancel by id.
    var byDue = new Subject(subject.target(), subject.delayedId(), "");
    if (event.has(LifecycleEvent.CREATED_UP_TO)
        && (tooLate.contains(subject) || tooLate.contains(byDue))) {
      keepSuccess(event);
    }
  }

  private void keepSuccess(JsonNode event) {
    cancelledUpTo.merge(
        Subject.of(event), event.path(LifecycleEvent.CREATED_UP_TO).asLong(), Math::max);
  }

  /**
   * Returns whether a replica has reported the cancel as in time; empty if its timestamp decides.
   *
   * @param upTo the position of a request by due time, or of the message that a request by id found
   */
  Optional<Boolean> wasInTime(CancelKey key, RecordPosition upTo) {
    var byId = new Subject(key.topic(), key.id().toString(), upTo.origin().toString());
    var byDue = new Subject(key.topic(), key.id().toString(), "");
    if (cancelledUpTo.containsKey(byId)
        || cancelledUpTo.getOrDefault(byDue, Long.MIN_VALUE) >= upTo.timestamp().toEpochMilli()) {
      return Optional.of(true);
    }
    return tooLate.contains(byId) || tooLate.contains(byDue)
        ? Optional.of(false)
        : Optional.empty();
  }
}
