package io.delayline.ops.source;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ServiceUnavailableException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordWriterTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefusalNamesTheTopicTheCauseAndTheFix(boolean arrivesBeforeTheSend) {
    var refusal = new ClusterAuthorizationException("Cluster authorization failed.");
    var producer =
        new MockProducer<byte[], byte[]>() {
          @Override
          public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record) {
            if (arrivesBeforeTheSend) {
              throw new KafkaException("The producer is in an error state", refusal);
            }
            return CompletableFuture.failedFuture(refusal);
          }
        };
    var record = new ProducerRecord<byte[], byte[]>("delay.shop", new byte[0]);

    assertThatThrownBy(() -> RecordWriter.write(producer, List.of(record)))
        .isInstanceOf(ServiceUnavailableException.class)
        .hasMessageContainingAll(
            "topic delay.shop", "your permission to write", "Cause: Cluster authorization failed.");
  }

  @Test
  void anInterruptIsNotReportedAsAFailureOfKafka() {
    var producer = new MockProducer<byte[], byte[]>();
    producer.sendException = new InterruptException("interrupted while waiting for metadata");
    Thread.interrupted(); // The exception's constructor sets the flag.
    var record = new ProducerRecord<byte[], byte[]>("delay.shop", new byte[0]);

    assertThatThrownBy(() -> RecordWriter.write(producer, List.of(record)))
        .isSameAs(producer.sendException);
  }
}
