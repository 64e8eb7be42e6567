package io.delayline.client;

import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Passes a client's records through the relay's header code, as if they were written now. */
final class RelayHeaders {
  static final Instant NOW = Instant.parse("2027-03-01T10:00:00Z");

  private RequestDecoder decoder;
  private long offset;

  /**
   * @param fast the retry policy of that name
   */
  RelayHeaders(RetryPolicy fast) {
    var targets = new TargetRules(Set.of("delay"), Set.of(), List.of("*"));
    var messages =
        new MessageDecoder(targets, List.of(), Duration.ofDays(400), Map.of("fast", fast));
    decoder = new RequestDecoder(messages, true);
  }

  RelayHeaders withIdIndex() {
    decoder = decoder.withIdIndex(TopicPatterns.ALL);
    return this;
  }

  ConsumerRecord<String, String> deliver(ProducerRecord<?, ?> record) {
    return deliver(message(record));
  }

  ConsumerRecord<String, String> deliver(DelayedMessage message) {
    var delivered = new ConsumerRecord<>(message.target().topic(), 3, 0, "key", "value");
    OutgoingHeaders.delivered(message)
        .forEach(header -> delivered.headers().add(header.name(), header.value()));
    return delivered;
  }

  DelayedMessage message(ProducerRecord<?, ?> record) {
    DecodedRecord decoded = decode(record);
    return decoded.messageToDeliver().orElseThrow(() -> new AssertionError(decoded));
  }

  DecodedRecord decode(ProducerRecord<?, ?> record) {
    List<Header> headers =
        Arrays.stream(record.headers().toArray())
            .map(header -> new Header(header.key(), header.value()))
            .toList();
    var origin = new RecordOrigin(record.topic(), 0, offset++);
    return decoder.decode(new SourceRecord(origin, NOW, null, null, headers), NOW);
  }
}
