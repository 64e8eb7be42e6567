package io.delayline.ops.action.smoke;

import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A test record and what must become of it. Its value is random and identifies it on arrival.
 *
 * @param due the latest time at which it can be due
 */
record SmokeRecord(ProducerRecord<byte[], byte[]> record, Instant due, Outcome expected) {
  /** Stands for the application's headers, which must arrive unchanged. */
  static final String TRACE_HEADER = "traceparent";

  enum Outcome {
    DELIVERED,
    DEAD_LETTERED,
    NOT_DELIVERED
  }

  SmokeRecord dueAt(Instant other) {
    return new SmokeRecord(record, other, expected);
  }

  boolean isSeries() {
    return record.headers().lastHeader(HeaderNames.EVERY) != null;
  }

  /** The second occurrence of a series shows that the relay continues it. */
  int expectedArrivals() {
    if (expected == Outcome.NOT_DELIVERED) {
      return 0;
    }
    return isSeries() ? 2 : 1;
  }

  /** The id of a record with {@code delay-id}, which equals its key. */
  MessageId id() {
    return new MessageId(
        new String(record.key(), StandardCharsets.UTF_8), due.truncatedTo(ChronoUnit.MILLIS));
  }
}
