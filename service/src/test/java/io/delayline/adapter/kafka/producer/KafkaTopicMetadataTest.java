package io.delayline.adapter.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.ClusterPin;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.TopicMetadataLookup;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** The admin client and the producers may be given different credentials. */
class KafkaTopicMetadataTest {
  private static final class DeniedDescribeResult extends DescribeTopicsResult {
    DeniedDescribeResult(KafkaFuture<TopicDescription> answer) {
      super(null, Map.of("orders", answer));
    }
  }

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(
          orders(), true, null, new ByteArraySerializer(), new ByteArraySerializer());
  private final ClusterPin cluster = new ClusterPin(_ -> {});
  private final KafkaTopicMetadata topics =
      new KafkaTopicMetadata(
          new ClusterAdmin(unauthorizedAdmin(), Duration.ofSeconds(1), Optional::empty),
          new RecoveringProducer(
              () -> new ProducerWithMetadata(producer, KafkaTopicMetadataTest::orders),
              Duration.ofSeconds(1),
              () -> 0),
          cluster);

  private static Cluster orders() {
    Node node = new Node(1, "broker", 9092);
    Node[] nodes = {node};
    List<PartitionInfo> partitions =
        List.of(
            new PartitionInfo("orders", 0, node, nodes, nodes),
            new PartitionInfo("orders", 1, node, nodes, nodes));
    return new Cluster("id", List.of(node), partitions, Set.of(), Set.of());
  }

  private static Admin unauthorizedAdmin() {
    KafkaFutureImpl<TopicDescription> answer = new KafkaFutureImpl<>();
    answer.completeExceptionally(new TopicAuthorizationException("orders"));
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) -> new DeniedDescribeResult(answer));
  }

  @Test
  void usesTheProducerIfTheAdminClientIsUnauthorized() {
    assertThat(topics.partitions("orders")).isEqualTo(2);
  }

  @Test
  void confirmsNothingOnceAnotherClusterHasAnswered() {
    assertThat(cluster.accepts(ClusterPin.Client.CONSUMER, "blue")).isTrue();
    assertThat(cluster.accepts(ClusterPin.Client.CONSUMER, null)).isTrue();
    assertThat(topics.confirmPartitions("orders")).isEqualTo(2);

    assertThat(cluster.accepts(ClusterPin.Client.CONSUMER, "green")).isFalse();

    assertThatThrownBy(() -> topics.confirmPartitions("orders"))
        .isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void reportsUnauthorizedIfBothClientsAreDenied() {
    producer.partitionsForException = new TopicAuthorizationException("orders");

    assertThat(topics.partitions("orders")).isEqualTo(TopicMetadataLookup.UNAUTHORIZED);
  }
}
