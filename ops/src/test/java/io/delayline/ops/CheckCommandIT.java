package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.KafkaBroker;
import io.delayline.local.Ports;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code check} reports missing resources and permissions; {@code setup} creates topics. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CheckCommandIT {
  private static World world;
  private static Site site;

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    world = deployment.world();
    site = deployment.newSite("check");
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @Test
  void passesWhenAllResourcesExist() {
    assertThat(check(0, site.environment()))
        .contains(
            site.delayTopic(),
            site.deadLetterTopic(),
            "check-queue",
            site.tickQueue(),
            site.table())
        .containsPattern("time zone rules 20\\d\\d[a-z]");
  }

  @Test
  void passesDespiteOneFailureOfEveryCall() {
    Set<String> failed = ConcurrentHashMap.newKeySet();
    Fault once =
        (call, api) -> {
          Fault failure = call.action().equals("Query") ? Faults.blackHole() : Faults.unavailable();
          return failure.times(failed.add(call.action()) ? 1 : 0).answer(call, api);
        };
    try (AwsProxy sqs = site.sqsProxy();
        AwsProxy dynamo = site.dynamoProxy()) {
      Map<String, String> environment = site.environment();
      for (AwsProxy proxy : List.of(sqs, dynamo)) {
        proxy.fault(once);
        environment.putAll(proxy.environment());
      }

      check(0, environment);

      assertThat(failed).contains("GetQueueAttributes", "DescribeTable", "Query");
    }
  }

  @Test
  void warnsAboutAnUnknownKafkaSetting() {
    Map<String, String> environment = site.environment();
    environment.put("DELAYLINE_PRODUCER_LINGERMS", "5");

    assertThat(check(0, environment))
        .contains("warning  DELAYLINE_PRODUCER_LINGERMS ", "DELAYLINE_PRODUCER_LINGER_MS.");
  }

  @Test
  void reportsAMissingDelayTopic() {
    assertReported("check-none", Map.of("DELAYLINE_TOPIC", "check-none"));
  }

  @Test
  void reportsAMissingDeadLetterTopic() {
    assertReported("check-no-letters", Map.of("DELAYLINE_DEAD_LETTER_TOPIC", "check-no-letters"));
  }

  @Test
  void reportsAMissingDelayQueue() {
    assertReported("check-no-queue", Map.of("DELAYLINE_DELAY_QUEUE", "check-no-queue"));
  }

  @Test
  void reportsAMissingBurstQueue() {
    assertReported("check-no-bursts", Map.of("DELAYLINE_BURST_QUEUE", "check-no-bursts"));
  }

  @Test
  void reportsAMissingTickQueue() {
    assertReported("check-none.fifo", Map.of("DELAYLINE_TICK_QUEUE", "check-none.fifo"));
  }

  @Test
  void reportsAMissingTable() {
    assertReported("check-no-table", Map.of("DELAYLINE_TABLE", "check-no-table"));
  }

  @Test
  void reportsUnreachableDynamoDb() {
    String unreachable = "http://" + Ports.HOST + ":" + Ports.free();

    assertReported("check-table", Map.of("AWS_ENDPOINT_URL_DYNAMODB", unreachable));
  }

  @Test
  void reportsADeadLetterTopicWithASmallerSizeLimit() {
    world.topics().create(List.of("check-narrow"), 1, Map.of("max.message.bytes", "100000"));

    assertReported("check-narrow", Map.of("DELAYLINE_DEAD_LETTER_TOPIC", "check-narrow"));
  }

  @Test
  void reportsUnreachableKafka() {
    String unreachable = Ports.HOST + ":" + Ports.free();

    assertReported(unreachable, Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", unreachable));
  }

  @Test
  void reportsUnreachableSqs() {
    String unreachable = "http://" + Ports.HOST + ":" + Ports.free();

    assertReported(unreachable, Map.of("AWS_ENDPOINT_URL_SQS", unreachable));
  }

  /** Grants each reported permission, as an operator would, until none is missing. */
  @Test
  void reportsEveryMissingIamPermission() throws IOException {
    Set<String> optional = Set.of("sqs:ListQueueTags", "sqs:TagQueue", "dynamodb:PartiQLSelect");
    Set<String> missing = rolePermissions();
    missing.removeAll(optional);
    try (AwsProxy sqs = site.sqsProxy();
        AwsProxy dynamo = site.dynamoProxy()) {
      Map<String, String> environment = site.environment();
      environment.putAll(sqs.environment());
      environment.putAll(dynamo.environment());
      while (!missing.isEmpty()) {
        sqs.fault(Faults.denied(Set.copyOf(missing)));
        dynamo.fault(Faults.denied(Set.copyOf(missing)));
        String check = check(1, environment);

        assertThat(missing.removeIf(permission -> check.contains("IAM action " + permission + " ")))
            .as("lacking %s: %s", missing, check)
            .isTrue();
      }

      // A role that was made for an earlier release must keep working.
      sqs.fault(Faults.denied(optional));
      dynamo.fault(Faults.denied(optional));
      assertThat(check(0, environment))
          .contains("warning  Cannot check", "Grant sqs:ListQueueTags")
          .contains("warning  The IAM action dynamodb:PartiQLSelect ");
    }
  }

  private static Set<String> rolePermissions() throws IOException {
    return Pattern.compile("\"((?:sqs|dynamodb):\\w+)\"(?! =)") // not condition keys
        .matcher(Files.readString(Path.of("..", "terraform", "relay-role.tf")))
        .results()
        .map(permission -> permission.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void setupCreatesMissingTopics() throws Exception {
    Map<String, String> environment = site.environment();
    environment.put("DELAYLINE_TOPIC", "check-new");

    new InProcessCli(environment).run(0, "setup");
    new InProcessCli(environment).run(0, "setup");

    assertThat(partitions("check-new")).isEqualTo(64);
    assertThat(partitions("check-new.dlt")).isPositive();
    check(0, environment);
  }

  @Test
  void checksTheBucket() {
    Map<String, String> environment = site.environment();
    environment.putAll(world.s3().createBucket("check-tier"));
    assertThat(new InProcessCli(environment).run("check").output())
        .contains("bucket check-tier", "Add a lifecycle rule");

    environment.put("DELAYLINE_S3_BUCKET", "misspelled");
    assertThat(check(1, environment)).contains("There is no bucket 'misspelled'");
  }

  @Test
  void reportsWrongKafkaCredentialsOnce(@TempDir Path directory) throws Exception {
    var secure = new AuthorizingBroker(directory);
    try (var _ = KafkaBroker.start(directory, secure.options(List.of("relay")))) {
      Map<String, String> environment = site.environment();
      environment.putAll(secure.environment());
      environment.put("DELAYLINE_KAFKA_SECURITY_PROTOCOL", "SASL_SSL");
      environment.put("DELAYLINE_KAFKA_SASL_MECHANISM", "PLAIN");
      environment.put(
          "DELAYLINE_KAFKA_SASL_JAAS_CONFIG",
          PlainLoginModule.class.getName() + " required username=\"relay\" password=\"wrong\";");

      assertThat(check(1, environment)).containsOnlyOnce("Kafka authentication failed");
    }
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({"DELAYLINE_LEAD, 20m", "DELAYLINE_PRODUCER_COMPRESSION_TYPE, zip"})
  void checkAndSetupValidateLikeAReplica(String key, String value) {
    RelayProcess replica = site.start(Map.of(key, value));
    await().atMost(Site.START_LIMIT).until(() -> !replica.isAlive());
    var cli = new InProcessCli(site.environment()).with(Map.of(key, value));

    for (String command : List.of("check", "setup")) {
      String error = cli.run(1, command).strip();
      assertThat(error).contains(key).hasLineCount(1);
      assertThat(replica.log().lines()).contains(error);
    }
  }

  private static String check(int exitCode, Map<String, String> environment) {
    return new InProcessCli(environment).run(exitCode, "check");
  }

  private static int partitions(String topic) throws ExecutionException, InterruptedException {
    try (Admin admin = site.kafka().admin()) {
      return admin.describeTopics(Set.of(topic)).allTopicNames().get().values().stream()
          .mapToInt(description -> description.partitions().size())
          .sum();
    }
  }

  private static void assertReported(String name, Map<String, String> changes) {
    Map<String, String> environment = site.environment();
    environment.putAll(changes);

    assertThat(check(1, environment)).contains(name).doesNotContain("\tat ");
  }
}
