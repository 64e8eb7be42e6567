package io.delayline.ops.action.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against a broker with ACLs enabled. */
@Tag("slow")
class KafkaPermissionCheckerIT {
  private static final Map<String, String> ACL_CONFIG =
      Map.of(
          "authorizer.class.name",
          "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found",
          "true");

  private static final KafkaPermissionChecker CHECKER =
      new KafkaPermissionChecker(List.of("delay"), List.of("dead", "not-there"), "group");

  @TempDir private static Path data;

  @Test
  void namesEachMissingPermission() throws Exception {
    try (KafkaBroker broker = KafkaBroker.start(data, new BrokerOptions(0, 0, ACL_CONFIG));
        Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
      var topics = List.of(new NewTopic("delay", 1, (short) 1), new NewTopic("dead", 1, (short) 1));
      admin.createTopics(topics).all().get();
      assertThat(missing(broker)).isEmpty();

      admin
          .createAcls(
              List.of(
                  allowOnly(AclOperation.WRITE, ResourceType.TOPIC, "delay"),
                  allowOnly(AclOperation.READ, ResourceType.TOPIC, "dead"),
                  allowOnly(AclOperation.DESCRIBE, ResourceType.GROUP, "group")))
          .all()
          .get();

      Awaitility.await()
          .untilAsserted(() ->
              assertThat(missing(broker))
                  .containsExactly(
                      "The Kafka operation Read (for IAM: kafka-cluster:ReadData) on the topic"
                          + " delay is not allowed. Grant it to the relay's principal.",
                      "The Kafka operation Write (for IAM: kafka-cluster:WriteData) on the topic"
                          + " dead is not allowed. Grant it to the relay's principal.",
                      "The Kafka operation Read (for IAM: kafka-cluster:AlterGroup) on the group"
                          + " group is not allowed. Grant it to the relay's principal."));
    }
  }

  private static List<String> missing(KafkaBroker broker) {
    var settings =
        new KafkaSettings(
            Map.of("bootstrap.servers", broker.bootstrap()), Map.of(), Map.of(), Map.of());
    return CHECKER.missing(settings, Duration.ofMinutes(1));
  }

  /** Once a resource has an ACL, all other operations on it are denied. */
  private static AclBinding allowOnly(AclOperation operation, ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
  }
}
