package io.delayline.ops.fact.id;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.config.Config;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.DerivedIds;
import io.delayline.model.MessageId;
import io.delayline.model.RetryId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Scan;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects one message's lifecycle events from the events topic. */
public final class EventHistory {
  private static final JsonMapper JSON = new JsonMapper();

  /** The producer's clock may be ahead of a replica's. */
  private static final Duration CLOCK_SKEW_MARGIN = Duration.ofMinutes(1);

  private static final int MAX_EVENTS = 1_000;

  private final String target;
  private final String delayId;
  private final @Nullable Instant due;
  private final Predicate<RetryId> isRetry;
  private final Deque<JsonNode> events = new ArrayDeque<>();
  private final Set<String> otherDueOrigins = new HashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private Instant scannedTo = Instant.EPOCH;
  private boolean complete;

  /**
   * @param due matched to the second; null for all messages with this id
   */
  public EventHistory(String target, String delayId, @Nullable Instant due) {
    this(target, delayId, due, _ -> false);
  }

  /**
   * @param isRetry tells the retries to include from applications' ids that look like them
   */
  public EventHistory(
      String target, String delayId, @Nullable Instant due, Predicate<RetryId> isRetry) {
    this.isRetry = isRetry;
    this.target = target;
    this.delayId = delayId;
    this.due = due;
  }

  /**
   * Scans the events topic.
   *
   * @param since start of the scan; empty for the beginning of the topic
   * @return the reasons why events may be missing
   */
  public List<String> read(
      Cluster cluster, Config settings, Optional<Instant> since, Duration timeLimit) {
    Config.CancellationSettings config = settings.cancellation();
    if (config.eventsTopic().isEmpty()) {
      return List.of("No history: DELAYLINE_EVENTS_TOPIC is not set.");
    }
    if (!config.history()) {
      notes.add("DELAYLINE_HISTORY is off: only cancellation events are published.");
    }
    Scan scan =
        Scan.of(config.eventsTopic().get())
            .since(since.map(time -> time.minus(CLOCK_SKEW_MARGIN)))
            .within(timeLimit);
    try {
      complete = cluster.forEach(scan, this::accept);
      if (!complete) {
        notes.add(
            "History may be incomplete: the scan timed out at about %s. Continue with 'delayline find --history --since'."
                .formatted(scannedTo));
      } else if (events.isEmpty()) {
        notes.add("No events found for this message.");
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      notes.add("The events topic could not be read: " + e.getMessage());
    }
    return List.copyOf(notes);
  }

  public boolean isComplete() {
    return complete;
  }

  /** Keeps the record if it is an event of this message. */
  void accept(SourceRecord record) {
    scannedTo = record.timestamp();
    if (record.key() == null
        || record.value() == null
        || !mayBeOwnKey(new String(record.key(), UTF_8))) {
      return;
    }
    try {
      JsonNode event = JSON.readTree(new String(record.value(), UTF_8));
      if (!event.path("topic").asText(target).equals(target)
          || !isOwn(new String(record.key(), UTF_8), event)) {
        return;
      }
      if (due == null || !event.has("due") || dueSecond(event) == due.getEpochSecond()) {
        keep(event);
      } else {
        otherDueOrigins.add(event.path(LifecycleEvent.ORIGIN).asText());
      }
    } catch (JsonProcessingException e) {
      // Not a Delayline event.
    }
  }

  private boolean mayBeOwnKey(String key) {
    return key.startsWith(delayId) || delayId.startsWith(key);
  }

  /** The result of a request by id has the application's id as its key, even for a retry. */
  private boolean isOwn(String key, JsonNode event) {
    return key.equals(delayId)
        || event.path("delayId").asText().equals(delayId)
        || DerivedIds.parseRetryId(key)
            .filter(retry -> retry.application().text().equals(delayId))
            .filter(isRetry)
            .isPresent();
  }

  private void keep(JsonNode event) {
    events.addLast(event);
    if (events.size() > MAX_EVENTS) {
      events.removeFirst();
      notes.add("Only the last %,d events are shown.".formatted(MAX_EVENTS));
    }
  }

  /** Returns the due times that the events name, in the order of their first events. */
  public List<Instant> dueTimes() {
    return events.stream()
        .filter(event -> event.path("id").asText().startsWith(delayId + "@"))
        .flatMap(event ->
            Stream.of("due", LifecycleEvent.MOVED_TO)
                .filter(event::has)
                .map(name -> time(event, name)))
        .distinct()
        .toList();
  }

  /** Returns what the results say about the cancel of the message with this due time. */
  Optional<CancelCause> causeOfCancel(Instant exactDue) {
    return events.stream()
        .filter(event -> event.has("due") && time(event, "due").equals(exactDue))
        .flatMap(event ->
            switch (event.path("event").asText()) {
              case "moved" ->
                  Stream.<CancelCause>of(
                      new CancelCause.Replacement(
                          new MessageId(delayId, time(event, LifecycleEvent.MOVED_TO)),
                          Optional.empty()));
              case "cancelled" -> Stream.of(new CancelCause.Cancel());
              default -> Stream.empty();
            })
        .reduce(CancelCause::orReplacement);
  }

  private static long dueSecond(JsonNode event) {
    return Math.floorDiv(event.path("due").asLong(), 1_000L);
  }

  /**
   * Returns the events, oldest first. A rejection event has no due time, so it is omitted if other
   * events of the same origin have a different due time.
   */
  public List<HistoryEvent> events() {
    return events.stream()
        .filter(event ->
            event.has("due")
                || !otherDueOrigins.contains(event.path(LifecycleEvent.ORIGIN).asText()))
        .filter(event -> !isStepAfterCancel(event))
        .sorted(Comparator.comparingLong(event -> event.path("at").asLong()))
        .map(EventHistory::parse)
        .toList();
  }

  /** The relay stores and promotes a cancelled message, and drops it only when it is due. */
  private boolean isStepAfterCancel(JsonNode step) {
    return isKind(step, "parked", "promoted")
        && events.stream()
            .filter(event -> isKind(event, "cancelled", "moved") && isNotAfter(event, step))
            .anyMatch(cancel ->
                cancel.path("id").equals(step.path("id"))
                    && covers(cancel, step.path(LifecycleEvent.ORIGIN)));
  }

  /** The result of a cancel by due time names no record. It covers those accepted before it. */
  private boolean covers(JsonNode cancel, JsonNode origin) {
    return cancel.has(LifecycleEvent.ORIGIN)
        ? cancel.path(LifecycleEvent.ORIGIN).equals(origin)
        : events.stream()
            .anyMatch(event ->
                isKind(event, "accepted")
                    && event.path(LifecycleEvent.ORIGIN).equals(origin)
                    && isNotAfter(event, cancel));
  }

  private static boolean isKind(JsonNode event, String... kinds) {
    return List.of(kinds).contains(event.path("event").asText());
  }

  private static boolean isNotAfter(JsonNode event, JsonNode other) {
    return !time(event, "at").isAfter(time(other, "at"));
  }

  private static HistoryEvent parse(JsonNode event) {
    String kind = event.path("event").asText();
    String detail =
        switch (kind) {
          case "delivered" -> event.path(LifecycleEvent.LATENESS).asLong() + " ms after it was due";
          case "rejected", "ended" -> event.path("reason").asText();
          case "cancelled" ->
              "records written up to %s and due at exactly %s"
                  .formatted(time(event, LifecycleEvent.CREATED_UP_TO), time(event, "due"));
          case "moved" -> "to " + time(event, LifecycleEvent.MOVED_TO);
          case "purged" -> "by purge " + event.path(LifecycleEvent.PURGE).asText();
          case "stopped" ->
              "nothing due after " + time(event, LifecycleEvent.LAST_DUE) + " is delivered";
          case "not-found" -> "no earlier message to cancel or replace";
          default -> "";
        };
    return new HistoryEvent(
        time(event, "at"),
        kind,
        event.path(LifecycleEvent.ORIGIN).textValue(),
        event.has("due") ? time(event, "due") : null,
        detail);
  }

  private static Instant time(JsonNode event, String name) {
    return Instant.ofEpochMilli(event.path(name).asLong());
  }
}
