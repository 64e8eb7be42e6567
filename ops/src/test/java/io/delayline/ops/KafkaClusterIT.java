package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.KafkaClients;
import io.delayline.model.SourcePartition;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.ClusterContract;
import io.delayline.ops.source.KafkaCluster;
import io.delayline.ops.source.RecordWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class KafkaClusterIT extends ClusterContract {
  private final KafkaClients clients;
  private final Cluster cluster;
  private final List<Producer<byte[], byte[]>> transactions = new ArrayList<>();

  KafkaClusterIT(OpsTestDeployment deployment) {
    clients = new KafkaClients(deployment.bootstrap());
    var own =
        CommandSettings.of(Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", deployment.bootstrap()));
    cluster = new KafkaCluster(own::kafka, () -> "contract-" + UUID.randomUUID(), 0);
  }

  @AfterEach
  void close() {
    transactions.forEach(Producer::close);
    cluster.close();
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
