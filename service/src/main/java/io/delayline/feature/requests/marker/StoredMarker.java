package io.delayline.feature.requests.marker;

import io.delayline.feature.requests.marker.CancelMarker.Scope;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Optional;

/**
 * The two stored fields of a {@link CancelMarker}. They encode the marker's scope so that a release
 * that does not know the scope cancels no additional messages.
 *
 * @param subject the due time, the target and the id, with a suffix for a single message
 * @param upTo the position, with a tag after its topic if the marker covers its whole millisecond,
 *     if the order is unknown, or if the message is a possible repeat
 */
public record StoredMarker(String subject, RecordPosition upTo) {

  private static final String SINGLE_MESSAGE_SUFFIX = " only";

  /** Starts a tag. This character is illegal in topic names, and sorts after every legal one. */
  private static final char TAG = '~';

  // Earlier releases take a marker with one of these tags for that of a message from another topic.
  private static final String UNKNOWN_ORDER_TAG = TAG + "order1";
  private static final String REPEAT_TAG = TAG + "repeat1";

  public static StoredMarker of(CancelMarker marker) {
    String subject = subjectOf(marker.subject());
    RecordPosition position = marker.position();
    return switch (marker.scope()) {
      case Scope.BeforeCancel _ -> new StoredMarker(subject, position);
      case Scope.SingleMessage _ -> new StoredMarker(subject + SINGLE_MESSAGE_SUFFIX, position);
      case Scope.UnknownOrder _ ->
          new StoredMarker(subject + SINGLE_MESSAGE_SUFFIX, tagged(position, UNKNOWN_ORDER_TAG));
      case Scope.Repeat _ ->
          new StoredMarker(subject + SINGLE_MESSAGE_SUFFIX, tagged(position, REPEAT_TAG));
      case Scope.UpToMillisecond(String tag) ->
          new StoredMarker(subject, tagged(position, TAG + tag));
    };
  }

  /**
   * Encodes a key in at most 530 bytes. The id is length-prefixed because it can contain any
   * character, and no subject may be a prefix of another.
   */
  static String subjectOf(CancelKey key) {
    return key.due().toEpochMilli() + " " + targetAndIdOf(key);
  }

  static String targetAndIdOf(CancelKey key) {
    String delayId = key.id().delayId();
    return key.topic() + " " + delayId.length() + ":" + delayId;
  }

  /** Returns empty if the subject is malformed, or has an unknown suffix. */
  public Optional<CancelMarker> decode() {
    int topicStart = subject.indexOf(' ') + 1;
    int lengthStart = subject.indexOf(' ', topicStart) + 1;
    int idStart = subject.indexOf(':', lengthStart) + 1;
    try {
      Instant due = Instant.ofEpochMilli(Long.parseLong(subject, 0, topicStart - 1, 10));
      int idEnd = idStart + Integer.parseInt(subject, lengthStart, idStart - 1, 10);
      var id = new MessageId(subject.substring(idStart, idEnd), due);
      var key = new CancelKey(subject.substring(topicStart, lengthStart - 1), id);
      return switch (subject.substring(idEnd)) {
        case "" -> Optional.of(withTagAsScope(key));
        case SINGLE_MESSAGE_SUFFIX -> Optional.of(forSingleMessage(key));
        default -> Optional.empty();
      };
    } catch (NumberFormatException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  private CancelMarker forSingleMessage(CancelKey key) {
    String topic = upTo.origin().topic();
    int tag = topic.indexOf(TAG);
    Scope scope =
        switch (tag < 0 ? "" : topic.substring(tag)) {
          case UNKNOWN_ORDER_TAG -> Scope.UNKNOWN_ORDER;
          case REPEAT_TAG -> Scope.REPEAT;
          default -> Scope.SINGLE_MESSAGE;
        };
    return scope instanceof Scope.SingleMessage
        ? CancelMarker.forSingleMessage(key, upTo)
        : new CancelMarker(key, scope, withTopic(upTo, topic.substring(0, tag)));
  }

  private CancelMarker withTagAsScope(CancelKey key) {
    String topic = upTo.origin().topic();
    int tag = topic.indexOf(TAG);
    return tag < 0
        ? CancelMarker.of(key, upTo)
        : new CancelMarker(
            key,
            new Scope.UpToMillisecond(topic.substring(tag + 1)),
            withTopic(upTo, topic.substring(0, tag)));
  }

  private static RecordPosition tagged(RecordPosition position, String tag) {
    return withTopic(position, position.origin().topic() + tag);
  }

  private static RecordPosition withTopic(RecordPosition position, String topic) {
    RecordOrigin origin = position.origin();
    return new RecordPosition(
        position.timestamp(), new RecordOrigin(topic, origin.partition(), origin.offset()));
  }

  String sortKey() {
    return subject + " " + upTo.timestamp().toEpochMilli() + " " + upTo.origin();
  }
}
