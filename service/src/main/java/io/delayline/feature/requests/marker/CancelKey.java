package io.delayline.feature.requests.marker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.util.zip.CRC32C;

/** Identifies the message to cancel by its target topic, {@code delay-id} and due time. */
public record CancelKey(String topic, MessageId id) {
  /**
   * The shortest cancel window. A cancel written closer than this to the due time never takes
   * effect, so a message with a shorter delay needs no cancellation check.
   */
  public static final Duration MIN_WINDOW = Duration.ofSeconds(5);

  public static CancelKey of(DelayedMessage message) {
    return new CancelKey(message.target().topic(), message.id());
  }

  public Instant due() {
    return id.due();
  }

  /** Returns the time after which no cancel takes effect. */
  public Instant deadline() {
    return due().minus(MIN_WINDOW);
  }

  /** Returns the shard that has the markers for this key. */
  public MarkerShard shard() {
    CRC32C hash = new CRC32C();
    hash.update(StoredMarker.subjectOf(this).getBytes(UTF_8));
    return new MarkerShard(due().getEpochSecond(), (int) (hash.getValue() % MarkerPlace.SHARDS));
  }

  /** Returns whether the keys differ at most in the milliseconds of their due times. */
  public boolean equalsToTheSecond(CancelKey other) {
    return due().getEpochSecond() == other.due().getEpochSecond()
        && id.delayId().equals(other.id.delayId())
        && topic.equals(other.topic);
  }
}
