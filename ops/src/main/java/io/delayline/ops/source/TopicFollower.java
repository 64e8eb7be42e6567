package io.delayline.ops.source;

import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads committed records as they arrive. It throws as {@link Cluster} does. Not thread-safe. */
public interface TopicFollower extends AutoCloseable {
  /** Polls for the whole duration, and visits the records that have arrived. */
  void pollFor(Duration time, Consumer<SourceRecord> visitor);

  @Override
  void close();
}
