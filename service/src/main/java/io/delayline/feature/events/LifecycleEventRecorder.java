package io.delayline.feature.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.relay.RelayListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Publishes a lifecycle event for each step of each message, if enabled. Never blocks. Thread-safe.
 */
public final class LifecycleEventRecorder implements RelayListener {
  /** Publishes nothing. */
  public static final LifecycleEventRecorder NONE =
      new LifecycleEventRecorder(Optional.empty(), InstantSource.system(), bundle -> List.of());

  private final Optional<EventPublisher> events;
  private final InstantSource wall;
  private final Function<Bundle, List<DelayedMessage>> reader;

  private LifecycleEventRecorder(
      Optional<EventPublisher> events,
      InstantSource wall,
      Function<Bundle, List<DelayedMessage>> reader) {
    this.events = events;
    this.wall = wall;
    this.reader = reader;
  }

  /**
   * Creates an enabled recorder.
   *
   * @param reader decodes a bundle; returns an empty list if the bundle is unreadable
   */
  public static LifecycleEventRecorder of(
      EventPublisher events, InstantSource wall, Function<Bundle, List<DelayedMessage>> reader) {
    return new LifecycleEventRecorder(Optional.of(events), wall, reader);
  }

  @Override
  public void accepted(DelayedMessage message) {
    events.ifPresent(publisher -> publish(publisher, event(EventType.ACCEPTED, message)));
  }

  @Override
  public void parked(Bundle bundle) {
    publishForEach(EventType.PARKED, bundle);
  }

  /** S3 has acknowledged the object that holds the message. */
  public void parked(DelayedMessage message) {
    events.ifPresent(publisher -> publish(publisher, event(EventType.PARKED, message)));
  }

  @Override
  public void promoted(Bundle bundle) {
    publishForEach(EventType.PROMOTED, bundle);
  }

  private void publishForEach(EventType kind, Bundle bundle) {
    events.ifPresent(publisher ->
        reader.apply(bundle).forEach(message -> publish(publisher, event(kind, message))));
  }

  @Override
  public void delivered(DelayedMessage message, Duration late) {
    events.ifPresent(publisher -> {
      Supplier<LifecycleEvent> event = lazyEvent(EventType.DELIVERED, message);
      publisher.publishLazily(
          () -> event.get().with(LifecycleEvent.LATENESS, late.toMillis()), () -> {});
    });
  }

  /** The purge with this id has dropped a message. */
  public void purged(DelayedMessage message, String purgeId) {
    events.ifPresent(publisher ->
        publish(publisher, event(EventType.PURGED, message).with(LifecycleEvent.PURGE, purgeId)));
  }

  @Override
  public void rejected(DeadLetter letter) {
    events.ifPresent(publisher -> {
      // The ID on a cancel record identifies the message to cancel, which was not rejected.
      boolean cancels = header(letter, HeaderNames.CANCEL).isPresent();
      String delayId =
          header(letter, HeaderNames.ID).filter(id -> !cancels).orElse(letter.origin());
      SequencedMap<String, Object> properties = new LinkedHashMap<>();
      header(letter, HeaderNames.TOPIC).ifPresent(name -> properties.put("topic", name));
      properties.put("delayId", delayId);
      properties.put("at", wall.instant().toEpochMilli());
      properties.put(LifecycleEvent.ORIGIN, letter.origin());
      properties.put("reason", letter.rejection().reason().name());
      publish(publisher, new LifecycleEvent(EventType.REJECTED, delayId, properties));
    });
  }

  private static Optional<String> header(DeadLetter letter, String name) {
    return HeaderNormalizer.effective(letter.headers()).stream()
        .filter(header -> header.name().equals(name))
        .map(Header::value)
        .filter(value -> value != null && value.length > 0)
        .map(value -> new String(value, UTF_8))
        .findFirst();
  }

  private LifecycleEvent event(EventType kind, DelayedMessage message) {
    return lazyEvent(kind, message).get();
  }

  /** The result does not refer to the message, so a waiting event keeps no payload in memory. */
  private Supplier<LifecycleEvent> lazyEvent(EventType kind, DelayedMessage message) {
    String topic = message.target().topic();
    MessageId id = message.id();
    RecordOrigin origin = message.source().origin();
    Instant at = wall.instant();
    return () ->
        LifecycleEvent.of(kind, topic, id, at).with(LifecycleEvent.ORIGIN, origin.toString());
  }

  private static void publish(EventPublisher publisher, LifecycleEvent event) {
    publisher.publish(event, () -> {});
  }
}
