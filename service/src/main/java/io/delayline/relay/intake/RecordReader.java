package io.delayline.relay.intake;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.util.Optional;

/** Rereads single records from the delay topics, outside the consumer group. Not thread-safe. */
public interface RecordReader {
  /**
   * Reads a record that was polled before, blocking for a few seconds at most.
   *
   * @return empty if retention has deleted the offset or the topic was recreated
   * @throws io.delayline.model.ServiceUnavailableException if Kafka is unavailable
   */
  Optional<SourceRecord> read(RecordOrigin origin);
}
