package io.delayline.feature.events;

import io.delayline.model.MessageId;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A change in a message's state, published to the events topic.
 *
 * @param properties strings and millisecond values, named as in {@code events.schema.json}. The
 *     event takes the map over without a copy.
 */
public record LifecycleEvent(
    EventType kind, String delayId, SequencedMap<String, Object> properties) {
  /** The latest creation time of the messages that a cancellation applies to. */
  public static final String CREATED_UP_TO = "createdUpTo";

  /** The due time of the replacement message. */
  public static final String MOVED_TO = "movedTo";

  /** The source topic, partition and offset, as in {@code delayed-origin}. */
  public static final String ORIGIN = "origin";

  /** Milliseconds from the due time to the acknowledgement. */
  public static final String LATENESS = "lateness";

  /** The origin of the record that cancels or replaces by id. */
  public static final String REQUEST = "request";

  /** No occurrence of a series that is due after this time is delivered. */
  public static final String LAST_DUE = "lastDue";

  /** On the last result of a request by id: the number of messages that the request found. */
  public static final String RESULTS = "results";

  /** The id of the purge that dropped the message. */
  public static final String PURGE = "purge";

  /** The event type. The constant names are published, so they must not change. */
  public enum EventType {
    /** Consumed and accepted for delivery. */
    ACCEPTED,
    /** Stored in DynamoDB. */
    PARKED,
    /** Moved from DynamoDB to the delay queue. */
    PROMOTED,
    /** Acknowledged by the target topic. */
    DELIVERED,
    /** Acknowledged by the dead-letter topic. */
    REJECTED,
    /** Dropped at its due time, because an operator purged it. */
    PURGED,
    /** Cancelled in time; never delivered. */
    CANCELLED,
    /** Cancelled in time and replaced by another message. */
    MOVED,
    /**
     * The cancellation or replacement came too late, so the message is delivered, unless it expires
     * or is rejected.
     */
    TOO_LATE,
    /** A request found no message in the id index since the previous request by id. */
    NOT_FOUND,
    /** A request by id has stopped or replaced a series. */
    STOPPED,
    /** A series has ended without a request. */
    ENDED;

    /** The value of the JSON field {@code event}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public LifecycleEvent {
    properties = Collections.unmodifiableSequencedMap(properties);
  }

  /**
   * Creates an event with the common properties.
   *
   * @param topic the target topic
   * @param at the event time on this replica's clock
   */
  public static LifecycleEvent of(EventType kind, String topic, MessageId id, Instant at) {
    SequencedMap<String, Object> properties = new LinkedHashMap<>();
    properties.put("id", id.toString());
    properties.put("topic", topic);
    properties.put("delayId", id.delayId());
    properties.put("due", id.due().toEpochMilli());
    properties.put("at", at.toEpochMilli());
    return new LifecycleEvent(kind, id.delayId(), properties);
  }

  /** Creates the only result of a request by id that found no message. */
  public static LifecycleEvent notFound(String topic, String delayId, Instant at) {
    return ofId(EventType.NOT_FOUND, topic, delayId, at).with(RESULTS, 0);
  }

  /** Creates an event that concerns an id rather than one message. */
  public static LifecycleEvent ofId(EventType kind, String topic, String delayId, Instant at) {
    return new LifecycleEvent(kind, delayId, new LinkedHashMap<>())
        .with("topic", topic)
        .with("delayId", delayId)
        .with("at", at.toEpochMilli());
  }

  /** Returns this event with an added time property, if the time is present. */
  public LifecycleEvent with(String name, Optional<Instant> time) {
    return time.map(instant -> with(name, instant.toEpochMilli())).orElse(this);
  }

  /** Returns this event with an added string or number property. */
  public LifecycleEvent with(String name, Object value) {
    SequencedMap<String, Object> more = new LinkedHashMap<>(properties);
    more.put(name, value);
    return new LifecycleEvent(kind, delayId, more);
  }

  public Optional<Instant> time(String name) {
    return properties.get(name) instanceof Long millis
        ? Optional.of(Instant.ofEpochMilli(millis))
        : Optional.empty();
  }
}
