package io.delayline.adapter.kafka.consumer;

import io.delayline.model.SourceLog;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;

/** Reports each log that the consumer reads, and each change to it. Used by the polling thread. */
final class SourceLogReporter {
  private final Consumer<SourceLog> listener;
  private final Map<String, SourceLog> reported = new HashMap<>();
  private final Set<String> withCreateTime = new HashSet<>();

  SourceLogReporter(Consumer<SourceLog> listener) {
    this.listener = listener;
  }

  void report(Collection<SourceLog> positioned, ConsumerRecords<?, ?> polled) {
    for (var partition : polled.partitions()) {
      if (polled.records(partition).stream()
          .limit(1)
          .anyMatch(record -> String.valueOf(record.timestampType()).equals("CreateTime"))) {
        withCreateTime.add(partition.topic());
      }
    }
    for (SourceLog log : positioned) {
      String topic = log.topic();
      var now = new SourceLog(topic, log.id(), withCreateTime.contains(topic));
      if (!log.id().isEmpty() && !now.equals(reported.put(topic, now))) {
        listener.accept(now);
      }
    }
  }
}
