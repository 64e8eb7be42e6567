package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.local.KafkaBroker;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.MessageSource.BackgroundCall;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.testkit.SecureCluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two delay topics loses its ACL, on real brokers. Only partition 1 has commits. */
@Tag("slow")
class DeniedDelayTopicIT {
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static final long COMMITTED = 7;

  private static SecureCluster cluster;
  private static KafkaBroker controller;
  private static Admin superuser;
  private static Admin relay;

  private final String group = "group-" + NAMES.incrementAndGet();
  private final String shop = group + "-shop";
  private final String billing = group + "-billing";
  private final AclBinding denial = billingAcl(AclOperation.ALL, AclPermissionType.DENY);

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = new SecureCluster(directory);
    controller = KafkaBroker.start(directory.resolve("controller"), cluster.controller());
    cluster.start(controller);
    superuser = Admin.create(Map.of("bootstrap.servers", controller.bootstrap()));
    relay = Admin.create(new HashMap<String, Object>(relaySettings()));
  }

  private static Map<String, String> relaySettings() {
    Map<String, String> settings = new HashMap<>();
    cluster.environment().forEach((name, value) -> settings.put(kafkaName(name), value));
    return settings;
  }

  private static String kafkaName(String variable) {
    return variable.replace("DELAYLINE_KAFKA_", "").replace('_', '.').toLowerCase(Locale.ROOT);
  }

  @AfterAll
  static void stop() {
    try (var _ = controller;
        var _ = cluster;
        var _ = superuser) {
      relay.close();
    }
  }

  @BeforeEach
  void createTopics() throws Exception {
    superuser
        .createTopics(
            List.of(new NewTopic(shop, 2, (short) 3), new NewTopic(billing, 2, (short) 3)))
        .all()
        .get();
    var commit = new OffsetAndMetadata(COMMITTED);
    var commits =
        Map.of(new TopicPartition(shop, 1), commit, new TopicPartition(billing, 1), commit);
    await()
        .ignoreExceptions()
        .untilAsserted(() -> superuser.alterConsumerGroupOffsets(group, commits).all().get());
  }

  @Test
  void theKnownPartitionsOfADeniedTopicAreOfflineUntilItIsAllowedAgain() throws Exception {
    GroupProgressReader reader = reader(relay);
    awaitReading(reader, online(0), online(COMMITTED));

    superuser.createAcls(List.of(denial)).all().get();
    awaitReading(reader, offline(0), offline(COMMITTED));

    superuser.deleteAcls(List.of(denial.toFilter())).all().get();
    awaitReading(reader, online(0), online(COMMITTED));
  }

  @Test
  void aTopicThatWasNeverDescribedHasOneOfflinePartition() throws Exception {
    superuser.createAcls(List.of(denial)).all().get();

    await()
        .ignoreException(ServiceUnavailableException.class)
        .untilAsserted(() -> assertThat(reader(relay).read()).isEqualTo(expected(offline(0))));
  }

  /**
   * Brokers learn of an ACL at different times, so any one of a reading's four calls may be denied:
   * for the partitions, the high watermarks, the last stable offsets or the commits.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void oneDeniedCallMakesTheTopicOffline(int deniedCall) throws Exception {
    var callsUntilDenial = new AtomicInteger(-1);
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (_, method, arguments) ->
                    method.invoke(
                        callsUntilDenial.decrementAndGet() == 0 ? relay : superuser, arguments));
    GroupProgressReader reader = reader(admin);
    awaitReading(reader, online(0), online(COMMITTED));
    superuser.createAcls(List.of(denial)).all().get();

    await()
        .ignoreException(ServiceUnavailableException.class)
        .untilAsserted(() -> {
          callsUntilDenial.set(deniedCall);
          assertThat(reader.read()).isEqualTo(expected(offline(0), offline(COMMITTED)));
        });
  }

  /** A permission to write to all topics, for example, still lets the relay describe this one. */
  @Test
  void aTopicThatMayOnlyBeDescribedFailsNeitherPollsNorTheCommitsOfAnother() throws Exception {
    var ofShop = new SourcePartition(shop, 0);
    var ofBilling = new SourcePartition(billing, 0);
    var commit = Map.of(ofShop, PartitionOffsets.at(0), ofBilling, PartitionOffsets.at(0));
    AclBinding onlyDescribe = billingAcl(AclOperation.DESCRIBE, AclPermissionType.ALLOW);
    superuser.createAcls(List.of(onlyDescribe)).all().get();
    var settings = new KafkaSettings(relaySettings(), Map.of(), Map.of(), Map.of());
    try (var source = KafkaMessageSource.open(settings, group, List.of(shop, billing), Set.of())) {
      source.join(new IgnoredRebalances());

      pollUntil(
          source,
          () -> {
            source.commit(commit, false);
            assertThat(source.failures().get(BackgroundCall.FETCH))
                .contains(billing, "Not authorized");
            assertThat(source.acknowledged()).containsOnlyKeys(ofShop);
          });

      superuser.deleteAcls(List.of(onlyDescribe.toFilter())).all().get();
      pollUntil(
          source,
          () -> {
            source.commit(commit, false);
            assertThat(source.failures()).doesNotContainKey(BackgroundCall.FETCH);
            assertThat(source.acknowledged()).containsOnlyKeys(ofShop, ofBilling);
          });
    }
  }

  /** A poll that throws fails the test. */
  private static void pollUntil(MessageSource source, Runnable assertions) {
    await()
        .pollInSameThread()
        .untilAsserted(() -> {
          source.poll(Set.of(), Duration.ofMillis(100));
          assertions.run();
        });
  }

  private static final class IgnoredRebalances implements MessageSource.RebalanceListener {
    @Override
    public void assigned(Collection<SourcePartition> partitions) {}

    @Override
    public void revoked(Collection<SourcePartition> partitions) {}

    @Override
    public void lost(Collection<SourcePartition> partitions) {}
  }

  private AclBinding billingAcl(AclOperation operation, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, billing, PatternType.LITERAL),
        new AccessControlEntry("User:" + SecureCluster.USER, "*", operation, permission));
  }

  private GroupProgressReader reader(Admin admin) {
    return new GroupProgressReader(admin, group, List.of(shop, billing), System::nanoTime);
  }

  private void awaitReading(GroupProgressReader reader, PartitionProgress... ofBilling) {
    await()
        .ignoreException(ServiceUnavailableException.class)
        .untilAsserted(() -> assertThat(reader.read()).isEqualTo(expected(ofBilling)));
  }

  /** The shop's topic is always read in full. */
  private Map<SourcePartition, PartitionProgress> expected(PartitionProgress... ofBilling) {
    Map<SourcePartition, PartitionProgress> reading = new HashMap<>();
    reading.put(new SourcePartition(shop, 0), online(0));
    reading.put(new SourcePartition(shop, 1), online(COMMITTED));
    for (int partition = 0; partition < ofBilling.length; partition++) {
      reading.put(new SourcePartition(billing, partition), ofBilling[partition]);
    }
    return reading;
  }

  private static PartitionProgress online(long committed) {
    return new PartitionProgress(OptionalLong.of(0), 0, PartitionOffsets.at(committed));
  }

  private static PartitionProgress offline(long committed) {
    return new PartitionProgress(
        OptionalLong.empty(), Long.MAX_VALUE, PartitionOffsets.at(committed));
  }
}
