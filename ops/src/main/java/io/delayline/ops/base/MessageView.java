package io.delayline.ops.base;

import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message as queries report it.
 *
 * @param topic the target topic
 * @param partition the requested target partition, if any
 * @param content null if the content is stored in {@code chunks}
 */
public record MessageView(
    String topic,
    @Nullable Integer partition,
    String id,
    Instant due,
    RecordOrigin origin,
    Instant written,
    @Nullable RecordView content,
    @Nullable ChunkReference chunks) {
  public static MessageView of(DelayedMessage message, boolean payload) {
    SourceRecord source = message.source();
    return new MessageView(
        message.target().topic(),
        message.target().partition(),
        message.id().delayId(),
        message.due(),
        source.origin(),
        source.timestamp(),
        message.chunks().isPresent() ? null : RecordView.of(source, payload),
        message.chunks().orElse(null));
  }

  /** Returns whether this is a definition or an occurrence. */
  public boolean belongsToSeries() {
    return content != null
        && content.headers().stream()
            .anyMatch(header -> HeaderNames.SERIES.contains(header.name()));
  }
}
