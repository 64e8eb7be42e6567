package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.producer.KafkaTopicMetadata;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.Timing;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.TopicMetadataContract;
import io.delayline.relay.delivery.TopicMetadataLookup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KafkaTopicMetadataIT extends TopicMetadataContract {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private final RecordSender sender = RecordSender.forTargets(KAFKA.settings(), Timing.TIMEOUT, 0);
  private final KafkaTopicMetadata topics = KafkaTopicMetadata.open(KAFKA.settings(), sender);

  @AfterEach
  void close() {
    topics.close();
    sender.close(Duration.ZERO);
  }

  @Override
  protected TopicMetadataLookup topics() {
    return topics;
  }

  @Override
  protected String create(int partitions) {
    return KAFKA.createTopic("orders", partitions, Map.of());
  }

  @Override
  protected void delete(String topic) {
    SharedKafkaExtension.await(KAFKA.admin().deleteTopics(List.of(topic)).all()::get);
    Awaitility.await().until(() -> !KAFKA.exists(topic));
  }

  @Override
  protected String missing() {
    return SharedKafkaExtension.uniqueName("missing");
  }

  @Override
  protected boolean exists(String topic) {
    return KAFKA.exists(topic);
  }

  @Test
  void reportsAnUnreachableCluster() {
    RecordSender disconnected =
        RecordSender.forTargets(SharedKafkaExtension.unreachable(), Timing.TIMEOUT, 0);
    try (KafkaTopicMetadata unreachable =
        KafkaTopicMetadata.open(SharedKafkaExtension.unreachable(), disconnected)) {
      assertThat(unreachable.isReachable()).isFalse();
      assertThatThrownBy(() -> unreachable.partitions("orders"))
          .isInstanceOf(ServiceUnavailableException.class)
          .hasMessageContaining("orders");
    } finally {
      disconnected.close(Duration.ZERO);
    }
  }
}
