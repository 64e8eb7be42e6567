package io.delayline.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Topics;
import io.delayline.local.drill.KafkaClients;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.WatchWiring;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The view of {@code dev} on a broker where another application's topic fails. */
@Tag("slow")
class DeliveryWatcherIT {
  private static final Map<String, String> WITH_ACLS =
      Map.of(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found", "true");

  private final List<String> warnings = new ArrayList<>();
  private final List<String> shown = new ArrayList<>();
  @TempDir private Path directory;
  private KafkaBroker broker;
  private Admin admin;
  private InstallationPorts ports;
  private TopicWatcher watcher;

  @BeforeEach
  void start() {
    broker = KafkaBroker.start(directory.resolve("1"), new BrokerOptions(0, 0, WITH_ACLS));
    admin = new KafkaClients(broker.bootstrap()).admin();
    ports = InstallationPorts.open(Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", broker.bootstrap()));
    create("orders");
    watcher = WatchWiring.withNewTopics(ports, List.of("orders"), warnings::add);
    create("other");
  }

  @AfterEach
  void stop() {
    watcher.close();
    ports.close();
    admin.close();
    broker.close();
  }

  @Test
  void goesOnWhileATopicIsDeniedAndCatchesUpAfterwards() throws Exception {
    assertShows("other");
    for (AclOperation operation : List.of(AclOperation.READ, AclOperation.ALL)) {
      var denial =
          new AclBinding(
              new ResourcePattern(ResourceType.TOPIC, "other", PatternType.LITERAL),
              new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY));
      admin.createAcls(List.of(denial)).all().get();
      assertWarnsAndGoesOn("after-" + operation);
      admin.deleteAcls(List.of(denial.toFilter())).all().get();
      pollFor(Duration.ofSeconds(1));
      assertShows("other");
    }
  }

  @Test
  void goesOnAfterCorruptBatches() throws IOException {
    create("checksum");
    send("checksum");
    invertByte("checksum", 70);
    send("other");
    invertByte("other", 8); // the batch's length

    assertWarnsAndGoesOn("later");
    assertShows("checksum");
  }

  @Test
  void goesOnAfterDeletionsAndOutages() throws ExecutionException, InterruptedException {
    assertShows("other");
    send("other");
    send("other");
    var all = Map.of(new TopicPartition("other", 0), RecordsToDelete.beforeOffset(3));
    admin.deleteRecords(all).all().get();
    assertShows("other");
    admin.deleteTopics(List.of("other")).all().get();
    assertShows("orders");

    try (KafkaBroker second = broker.startBeside(directory.resolve("2"))) {
      var offline = new NewTopic("offline", Map.of(0, List.of(second.nodeId())));
      admin.createTopics(List.of(offline)).all().get();
    }
    create("later");
    assertShows("later");

    broker.stop();
    pollFor(Duration.ofSeconds(3));
    broker.start();
    assertShows("orders");
  }

  private void assertWarnsAndGoesOn(String newTopic) {
    warnings.clear();
    pollUntil(() -> warnings.stream().anyMatch(warning -> warning.contains("other")));
    assertShows("orders");
    create(newTopic);
    assertShows(newTopic);
  }

  private void assertShows(String topic) {
    shown.clear();
    send(topic);
    pollUntil(() -> shown.contains(topic));
  }

  private void pollUntil(BooleanSupplier condition) {
    Deadline deadline = Deadline.after(Duration.ofSeconds(60));
    while (!condition.getAsBoolean()) {
      assertThat(deadline.hasPassed()).as("timeout; warnings: %s", warnings).isFalse();
      pollFor(Duration.ofMillis(200));
    }
  }

  private void pollFor(Duration time) {
    watcher
        .pollFor(time, WatchedRecord::isFromRelay)
        .forEach(arrival -> shown.add(arrival.record().origin().topic()));
  }

  private void create(String topic) {
    new Topics(broker.bootstrap()).create(List.of(topic), 1, Map.of());
  }

  private void send(String topic) {
    var record = new ProducerRecord<byte[], byte[]>(topic, new byte[20]);
    record.headers().add("delayed-until", "1".getBytes(UTF_8));
    ports.cluster().produce(List.of(record));
  }

  private void invertByte(String topic, int position) throws IOException {
    Path segment = directory.resolve("1/" + topic + "-0/" + "0".repeat(20) + ".log");
    try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(position);
      int original = file.read();
      file.seek(position);
      file.write(~original);
    }
  }
}
