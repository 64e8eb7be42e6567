package io.delayline.adapter.kafka.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class NoAutoCreateProducerFactoryTest {
  private static final ProducerRecord<byte[], byte[]> RECORD =
      new ProducerRecord<>("orders", 0, null, new byte[1]);

  @Test
  void aProducerSendsNothingOnceItsClusterIsNotAccepted() throws Exception {
    var isAccepted = new AtomicBoolean(true);
    try (var broker = new DiscardingBroker()) {
      Map<String, Object> settings =
          Map.of(
              "bootstrap.servers",
              broker.bootstrapServers(),
              "key.serializer",
              ByteArraySerializer.class,
              "value.serializer",
              ByteArraySerializer.class,
              "enable.idempotence",
              false,
              "metadata.max.age.ms",
              50,
              "max.block.ms",
              200);
      var opened = NoAutoCreateProducerFactory.open(settings, _ -> isAccepted.get());
      try {
        await()
            .untilAsserted(() ->
                assertThat(opened.producer().send(RECORD)).succeedsWithin(Duration.ofSeconds(1)));

        isAccepted.set(false);

        await()
            .untilAsserted(() ->
                assertThatThrownBy(() -> opened.producer().partitionsFor(RECORD.topic()))
                    .isInstanceOf(TimeoutException.class));
        assertThatThrownBy(() -> opened.producer().send(RECORD).get())
            .hasCauseInstanceOf(TimeoutException.class);
      } finally {
        opened.producer().close(Duration.ZERO);
      }
    }
  }
}
