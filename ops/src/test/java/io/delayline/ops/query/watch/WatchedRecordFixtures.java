package io.delayline.ops.query.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds records as they come out of the relay. */
final class WatchedRecordFixtures {
  private WatchedRecordFixtures() {}

  /** Headers are given as name, value, name, value, …. */
  static WatchedRecord on(String topic, Instant timestamp, String... headers) {
    return WatchedRecord.of(
        new SourceRecord(
            new RecordOrigin(topic, 1, 17),
            timestamp,
            "key".getBytes(UTF_8),
            "value".getBytes(UTF_8),
            OpsFixtures.headers(headers)),
        Set.of("delay.dlt"));
  }

  static WatchedRecord delivered(Instant due, long msAfterDue, long createdMsBefore) {
    return on(
        "orders",
        due.plusMillis(msAfterDue),
        "delayed-id",
        "order-7@" + due.toEpochMilli(),
        "delayed-until",
        String.valueOf(due.toEpochMilli()),
        "delayed-created",
        String.valueOf(due.minusMillis(createdMsBefore).toEpochMilli()));
  }

  static WatchedRecord with(WatchedRecord arrival, Header... more) {
    SourceRecord old = arrival.record();
    List<Header> headers = Stream.concat(old.headers().stream(), Stream.of(more)).toList();
    return WatchedRecord.of(
        new SourceRecord(old.origin(), old.timestamp(), old.key(), old.value(), headers),
        Set.of("delay.dlt"));
  }
}
