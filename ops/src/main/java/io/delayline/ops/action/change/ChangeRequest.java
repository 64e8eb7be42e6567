package io.delayline.ops.action.change;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A cancel or a replacement that is ready to be sent.
 *
 * @param readResult reads the result of the written request; empty while it is undecided
 */
record ChangeRequest(
    ProducerRecord<byte[], byte[]> record,
    Instant timestamp,
    Function<RecordPosition, Optional<ChangeResult>> readResult) {
  ProducerRecord<byte[], byte[]> stamped() {
    return new ProducerRecord<>(
        record.topic(),
        record.partition(),
        timestamp.toEpochMilli(),
        record.key(),
        record.value(),
        record.headers());
  }

  /** Returns the request as a replica reads it, without its key and value. */
  SourceRecord at(RecordPosition position) {
    List<Header> headers = new ArrayList<>();
    record.headers().forEach(header -> headers.add(new Header(header.key(), header.value())));
    return new SourceRecord(position.origin(), position.timestamp(), null, null, headers);
  }

  /** Returns the result if the relay's own parser rejects the request. */
  Optional<ChangeResult> rejectionBy(RecordDecoder decoder) {
    SourceRecord draft = at(new RecordPosition(timestamp, new RecordOrigin(record.topic(), 0, 0)));
    return decoder.decode(draft, timestamp) instanceof DecodedRecord.Rejected(var rejection)
        ? Optional.of(
            ChangeResult.of(
                ChangeOutcome.REJECTED, null, rejection.reason() + ": " + rejection.detail()))
        : Optional.empty();
  }
}
