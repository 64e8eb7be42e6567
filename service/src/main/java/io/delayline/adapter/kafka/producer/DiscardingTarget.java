package io.delayline.adapter.kafka.producer;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.DiscardingBroker;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.TopicMetadataLookup;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Target topics inside this process, and a producer that can reach nothing else. */
public final class DiscardingTarget implements TopicMetadataLookup, AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final DiscardingBroker broker;
  private final RecordSender sender;

  /**
   * @param real only its compression is used. Credentials, interceptors and metric reporters must
   *     not see this producer.
   */
  public DiscardingTarget(KafkaSettings real) throws IOException {
    broker = new DiscardingBroker();
    Map<String, String> producer = new HashMap<>();
    real.producerCompression()
        .ifPresent(type -> producer.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, type));
    producer.put(ProducerConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
    producer.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, broker.bootstrapServers());
    sender =
        RecordSender.forTargets(
            new KafkaSettings(Map.of(), Map.of(), producer, Map.of()), TIMEOUT, 0);
  }

  public String bootstrapServers() {
    return broker.bootstrapServers();
  }

  public Emitter emitter() {
    return new KafkaEmitter(sender);
  }

  @Override
  public int partitions(String topic) {
    return sender.producers().get().producer().partitionsFor(topic).size();
  }

  @Override
  public boolean isReachable() {
    return true;
  }

  @Override
  public void close() throws IOException {
    sender.close(TIMEOUT);
    broker.close();
  }
}
