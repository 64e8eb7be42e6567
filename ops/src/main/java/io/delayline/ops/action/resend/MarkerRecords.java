package io.delayline.ops.action.resend;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.ResendMarkers;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Builds the records of {@link ResendMarkers}, for the partition of their dead letter. */
final class MarkerRecords {
  private MarkerRecords() {}

  static ProducerRecord<byte[], byte[]> markerOf(DeadLetterMetadata letter) {
    return of(letter.position(), ResendMarkers.markerOf(letter));
  }

  static ProducerRecord<byte[], byte[]> dismissalOf(DeadLetterMetadata letter, boolean undo) {
    return of(letter.position(), ResendMarkers.dismissalOf(letter, undo));
  }

  @SuppressWarnings("NullAway") // Kafka takes null for the key and the value
  private static ProducerRecord<byte[], byte[]> of(RecordOrigin letter, List<Header> headers) {
    var marker = new ProducerRecord<byte[], byte[]>(letter.topic(), letter.partition(), null, null);
    headers.forEach(header -> marker.headers().add(header.name(), header.value()));
    return marker;
  }
}
