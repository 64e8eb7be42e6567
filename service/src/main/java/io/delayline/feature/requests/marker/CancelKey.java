package io.delayline.feature.requests.marker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import java.time.Instant;
import java.util.zip.CRC32C;

/** Identifies the message to cancel by its target topic, {@code delay-id} and due time. */
public record CancelKey(String topic, MessageId id) {

  public static CancelKey of(DelayedMessage message) {
    return new CancelKey(message.target().topic(), message.id());
  }

  public Instant due() {
    return id.due();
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
