package io.delayline.local.e2e;

import static io.delayline.local.e2e.DelayTopicFixture.awaitMetric;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The group's lag and the relay's lag metric. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class ConsumerLagIT {
  private static final String LAG = "delayline_kafka_lag";

  @Test
  void commitsPastTransactionMarkersAndAbortedRecords(World world) throws Exception {
    try (var test = new DelayTopicFixture(world, "markers");
        var producer = test.site.kafka().producer(Map.of("transactional.id", "markers"))) {
      RelayProcess relay = test.start(Map.of());
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(test.record(0, "committed".getBytes(UTF_8))).get();
      producer.commitTransaction();
      test.awaitCommitted(0, 2);

      producer.beginTransaction();
      producer.send(test.record(1, "aborted".getBytes(UTF_8))).get();
      test.send(1, "behind");
      DelayTopicFixture.eventually(
          () -> assertThat(relay.log()).contains("an open transaction blocks"));
      awaitMetric(relay, LAG, 0); // More replicas could not read those records either.
      producer.abortTransaction();
      test.awaitCommitted(1, 3);
      awaitMetric(relay, LAG, 0);
      assertThat(test.delivered.await(2))
          .extracting(ObservedRecord::value)
          .containsExactly("committed", "behind");
    }
  }

  @Test
  void lagGrowsWhileAPartitionIsPausedAndExcludesDeletedRecords(World world) throws Exception {
    try (var test = new DelayTopicFixture(world, "paused");
        AwsProxy sqs = test.site.sqsProxy();
        var producer = test.site.kafka().producer(Map.of())) {
      Map<String, String> settings = new HashMap<>(sqs.environment());
      settings.put("DELAYLINE_MAX_UNCOMMITTED", "100");
      RelayProcess relay = test.start(settings);
      // While SQS takes no messages, a record with a short delay cannot be settled.
      sqs.fault(Faults.unavailable().of("SendMessageBatch"));
      var headers =
          TestRecordBuilder.to(test.target, "delay-for", "10m").build(test.topic).headers();
      producer.send(new ProducerRecord<>(test.topic, 0, new byte[1], new byte[1], headers)).get();
      test.send(Map.of(), 0, Collections.nCopies(99, new byte[1]));
      awaitMetric(relay, "delayline_partitions_paused", 1);
      awaitMetric(relay, LAG, 100);
      // A fetch sent before the pause waits for 500 ms, and would buffer the next records.
      Thread.sleep(3_000);
      test.send(0, "deleted 1", "deleted 2", "kept");
      awaitMetric(relay, LAG, 103);

      var partition = new TopicPartition(test.topic, 0);
      test.admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(102))).all().get();
      awaitMetric(relay, LAG, 1);
      sqs.fault(Fault.NONE);
      test.awaitDelivered("kept");
      test.awaitCommitted(0, 103);
      assertThat(relay.log()).contains("Offset 100 of " + partition + " is out of range");
    }
  }
}
