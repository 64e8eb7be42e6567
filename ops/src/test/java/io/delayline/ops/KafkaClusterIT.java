package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.codec.SampleMessages;
import io.delayline.local.Ports;
import io.delayline.local.drill.KafkaClients;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.ClusterContract;
import io.delayline.ops.source.KafkaCluster;
import io.delayline.ops.source.RecordWriter;
import io.delayline.ops.source.Scan;
import io.delayline.testkit.TcpProxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class KafkaClusterIT extends ClusterContract {
  private final KafkaClients clients;
  private final Cluster cluster;
  private final List<Producer<byte[], byte[]>> transactions = new ArrayList<>();

  KafkaClusterIT(OpsTestDeployment deployment) {
    clients = new KafkaClients(deployment.bootstrap());
    cluster = connect(deployment.bootstrap());
  }

  private static Cluster connect(String bootstrap) {
    var own = CommandSettings.of(Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", bootstrap));
    return new KafkaCluster(own::kafka, () -> "contract-" + UUID.randomUUID(), 0);
  }

  @AfterEach
  void close() {
    transactions.forEach(Producer::close);
    cluster.close();
  }

  /** Each client makes one connection to the bootstrap address, and the others to the broker's. */
  @Test
  void successiveReadersShareTheirClientsAndSeeAddedPartitions() {
    String topic = "shared-" + UUID.randomUUID();
    cluster.create(new TopicSpec(topic, 1), Map.of());
    try (var bootstrap = TcpProxy.forPort(Integer.parseInt(clients.bootstrap().split(":", -1)[1]));
        var admin = clients.admin();
        var proxied = connect(Ports.HOST + ":" + bootstrap.port())) {
      for (int partitions = 2; partitions <= 4; partitions++) {
        assertThat(
                admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions))).all())
            .succeedsWithin(Duration.ofMinutes(1));
        append(new SourcePartition(topic, partitions - 1), Instant.now());
        List<SourceRecord> records = new ArrayList<>();

        proxied.forEach(Scan.of(topic), records::add);

        assertThat(records).hasSize(partitions - 1);
      }
      assertThat(bootstrap.connections()).isEqualTo(2);
    }
  }

  @Test
  void limitsTheFetchesOfAnOpenConsumerAndStillScansLargerBatches() {
    String topic = "fetches-" + UUID.randomUUID();
    cluster.create(new TopicSpec(topic, 2), Map.of());
    byte[] value = SampleMessages.random(new Random(1), 100_000);
    cluster.produce(
        IntStream.range(0, 40)
            .mapToObj(i -> new ProducerRecord<>(topic, i % 2, new byte[1], value))
            .toList());

    try (var consumer = OperatorClients.consumer(cluster.settings())) {
      consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)));
      consumer.seekToBeginning(consumer.assignment());
      OperatorClients.fetchLimiter(consumer, cluster.settings()).accept(64 << 10);

      assertThat(consumer.poll(Duration.ofMinutes(1)).count()).isOne();
    }
    List<SourceRecord> records = new ArrayList<>();
    cluster.forEach(Scan.of(topic), records::add);
    assertThat(records).hasSize(40);
  }

  @Override
  protected Cluster cluster() {
    return cluster;
  }

  @Override
  protected void append(SourcePartition partition, Instant timestamp) {
    cluster.produce(List.of(record(partition, timestamp)));
  }

  @Override
  protected void appendUncommitted(SourcePartition partition, Instant timestamp) {
    Producer<byte[], byte[]> producer = cluster.producer(partition.topic());
    transactions.add(producer);
    producer.initTransactions();
    producer.beginTransaction();
    RecordWriter.write(producer, List.of(record(partition, timestamp)));
  }

  @Override
  protected void deleteBefore(SourcePartition partition, long offset) {
    var key = new TopicPartition(partition.topic(), partition.partition());
    try (var admin = clients.admin()) {
      assertThat(admin.deleteRecords(Map.of(key, RecordsToDelete.beforeOffset(offset))).all())
          .succeedsWithin(Duration.ofMinutes(1));
    }
  }

  private static ProducerRecord<byte[], byte[]> record(SourcePartition partition, Instant time) {
    return new ProducerRecord<>(
        partition.topic(), partition.partition(), time.toEpochMilli(), new byte[1], new byte[1]);
  }
}
