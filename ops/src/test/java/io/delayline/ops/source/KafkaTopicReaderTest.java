package io.delayline.ops.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KafkaTopicReaderTest {
  private static final TopicPartition PARTITION = new TopicPartition("delay", 0);

  private int offsetRequests;
  private int fetches;
  private long end = 100;
  private boolean isReachable = true;
  private final List<Duration> offsetTimeouts = new ArrayList<>();

  /** Each fetch returns ten records. */
  private final MockConsumer<byte[], byte[]> consumer =
      new MockConsumer<>("earliest") {
        @Override
        public synchronized Map<TopicPartition, Long> endOffsets(
            Collection<TopicPartition> partitions) {
          offsetRequests++;
          return Map.of(PARTITION, end);
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(
            Collection<TopicPartition> partitions, Duration timeout) {
          offsetTimeouts.add(timeout);
          return endOffsets(partitions);
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
          fetches++;
          if (!isReachable) {
            return ConsumerRecords.empty();
          }
          long first = position(PARTITION);
          for (long offset = first; offset < Math.min(end, first + 10); offset++) {
            addRecord(new ConsumerRecord<>("delay", 0, offset, new byte[0], new byte[0]));
          }
          return super.poll(timeout);
        }
      };

  private final TopicReader reader =
      new KafkaTopicReader(
          consumer,
          new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of()),
          _ -> 1,
          consumer::close);

  @BeforeEach
  void createTopic() {
    consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
  }

  private Optional<Long> read(long offset) {
    return reader.read(new RecordOrigin("delay", 0, offset)).map(each -> each.origin().offset());
  }

  @Test
  void readsOfNearbyRecordsShareTheirRequests() {
    for (long offset = 0; offset < 100; offset++) {
      assertThat(read(offset)).contains(offset);
    }
    assertThat(offsetRequests).isOne();
    assertThat(fetches).isEqualTo(10);
  }

  @Test
  void aReadOfAnUnreachablePartitionWaitsOnlyForItsTimeout() {
    isReachable = false;

    assertThatThrownBy(
            () -> reader.withTimeout(Duration.ZERO).read(new RecordOrigin("delay", 0, 1)))
        .isInstanceOf(ServiceUnavailableException.class);

    assertThat(offsetTimeouts).containsExactly(Duration.ZERO);
    assertThat(fetches).isOne();
  }

  @Test
  void findsARecordThatWasWrittenAfterAnEarlierRead() {
    assertThat(read(99)).contains(99L);
    assertThat(read(100)).isEmpty();
    end = 101;
    assertThat(read(100)).contains(100L);
  }
}
