package io.delayline.loadtest.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Reads all that a small topic holds so far. */
record TopicHistory(KafkaClients kafka, String topic) {
  private static final JsonMapper JSON = new JsonMapper();

  List<Arrival> arrivals() {
    return records().stream().map(Arrival::of).toList();
  }

  List<JsonNode> events() {
    List<JsonNode> events = new ArrayList<>();
    try {
      for (var record : records()) {
        events.add(JSON.readTree(record.value()));
      }
    } catch (IOException e) {
      throw new IllegalStateException("An event on " + topic + " is not JSON", e);
    }
    return events;
  }

  private List<ConsumerRecord<byte[], byte[]>> records() {
    List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    var consumer = kafka.reader(List.of(topic));
    try {
      consumer
          .endOffsets(consumer.assignment())
          .forEach((partition, end) -> {
            while (consumer.position(partition) < end) {
              consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
          });
      return records;
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }
}
