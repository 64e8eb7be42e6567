package io.delayline.ops;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.InProcess;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Site;
import io.delayline.ops.AuthorizingBroker.Access;
import io.delayline.ops.BashRunner.ScriptResult;
import io.delayline.ops.SecurityPage.Grant;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.cli.CommandNames;
import io.delayline.ops.cli.DelaylineCli;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.order.WriteOrder;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs every command with exactly the ACLs and the settings of docs/operator/security.md. */
@Tag("slow")
@ExtendWith(SoftAssertionsExtension.class)
class KafkaAclsIT {
  private static final String GROUP = "acls";
  private static final String TRANSACTION = "an-application";
  private static final String RECOVER = "recover --damaged-at 1s";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The principals in the manual whose rows each user has. The first is the one under test. */
  private static final Map<String, List<String>> USERS =
      Map.of(
          "relay", List.of("Relay"),
          "setup", List.of("Setup", "Relay"),
          "reader", List.of("Read-only operator"),
          "operator", List.of("Operator", "Read-only operator"),
          "billing", List.of("Producer"));

  private static final Map<String, String> FEATURES =
      Map.of(
          "DELAYLINE_CANCEL", "packed",
          "DELAYLINE_ID_INDEX", "on",
          "DELAYLINE_EVENTS_TOPIC", "delay.events",
          "DELAYLINE_HISTORY", "on",
          "DELAYLINE_RETRY_ONCE", "1s; dead-letter=retries.dlt");

  /** {@code check} asks Kafka for this permission, but does not use it. */
  private static final Grant ONLY_FOR_CHECK =
      new Grant("Operator", "Events topic", AclOperation.WRITE);

  @InjectSoftAssertions private SoftAssertions softly;

  private final List<RelayProcess> processes = new ArrayList<>();
  private final SecurityPage page = SecurityPage.read();
  private final Map<String, String> settings = new HashMap<>();

  /** The arguments of the commands that have succeeded. */
  private final Set<String> succeeded = ConcurrentHashMap.newKeySet();

  @AfterEach
  void stopProcesses() {
    processes.forEach(RelayProcess::close);
  }

  @Test
  void theListedAclsAreSufficientAndAllUsed() throws Exception {
    Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "acls-");
    var broker = new AuthorizingBroker(directory);
    try (World world =
            World.start(new WorldOptions(directory, broker.options(USERS.keySet()), 0, 0));
        Site site = Site.in(world, GROUP);
        Admin admin = site.kafka().admin()) {
      admin.createAcls(USERS.keySet().stream().flatMap(this::acls).toList()).all().get();
      world.topics().create(List.of("orders", "invoices"), 1, Map.of());
      Stream.of(
              site.environment(),
              ScaledTimes.EIGHT_SECONDS,
              FEATURES,
              page.settings(),
              broker.environment())
          .forEach(settings::putAll);

      run("setup", "setup --partitions 2 --dead-letter-partitions 1 --replication 1");
      softly.assertAll(); // No relay starts without its topics.
      runTestRelay(directory);
      RelayProcess relay = start("relay", "run", directory);
      relay.awaitReady(Site.START_LIMIT);
      succeeded.add("run");
      var smoke =
          CompletableFuture.supplyAsync(
              () -> run("operator", "smoke --max-lateness 1m --timeout 1m"));
      softly
          .assertThat(run("relay", "check"))
          .contains("delay.shop", "orders, carts.*")
          .as("without the optional ACL")
          .contains("Kafka hides other consumer groups", "Checks that could not be made: 1")
          .doesNotContain("All is well");
      sendMessages();
      softly.assertThat(smoke.get()).contains("Skipped or not enabled: s3\n");
      softly.assertAll(); // The next steps would only time out.
      changeMessages(site);
      readMessages();
      changeSeriesAndPurges();
      administer();
      browseConsole(directory);
      relay.stop();
      renameTheGroupAndBack(admin);
      raiseRetention();
      findOpenTransaction(site);
      recoverExpiredOffsets(admin);
      readHowCompleteTopicsAre();
      listAfterADeletion(admin);

      assertThatTheAclsSufficedAndWereUsed();
      checkWithout(ONLY_FOR_CHECK, admin);
      assertRefused("billing", "send orders --for 0s --value x --delay-topic delay.shop");
      assertRefused("reader", "cancel orders --id kept");
      refuseToRecoverWithoutPermissions(admin);
      refuseASecondInstallation(world, site, admin);
      setUpWithoutDescribeConfigs(admin);
      softly.assertThat(commandsNotRun()).as("commands that this test must run").isEmpty();
    }
  }

  private void assertThatTheAclsSufficedAndWereUsed() {
    // To warn of rejections, send and resend describe the topics. They work without that.
    softly
        .assertThat(AuthorizingBroker.DENIED)
        .filteredOn(access -> !(isSender(access) && isDescription(access.operation())))
        .filteredOn(access -> !access.resource().name().endsWith("for-a-permission-check"))
        .isEmpty();
    softly
        .assertThat(page.grants())
        .filteredOn(grant -> !wasUsed(grant))
        .containsExactly(ONLY_FOR_CHECK);
  }

  private void sendMessages() {
    run("operator", "send orders --for 1h --id kept --value x");
    softly
        .assertThat(run("billing", "send invoices --for 7s --key k --id paid --value x"))
        .contains("delay.billing")
        .doesNotContain("warning");
    // Otherwise, the order of the two records with the id "kept" would be unknown.
    Deadline.after(WriteOrder.UNKNOWN_WITHIN).await();
    String cancel = "send orders --delay-topic delay.billing --id kept --for 0s --value x";
    ScriptResult rejected = command("billing", cancel + " --header delay-replaces=any");
    softly.assertThat(rejected.exitCode()).isOne();
    softly
        .assertThat(rejected.output())
        .contains("will be rejected with TARGET_NOT_ALLOWED", "Sent ");
  }

  private void changeMessages(Site site) {
    awaitRecords(site, "delay.billing.dlt", 2); // with that of the smoke test

    // The message is still there, and only its own delay topic can move it.
    softly.assertThat(run("operator", "reschedule orders --id kept --for 2h")).contains("MOVED");
    run(
        "operator",
        "dead-letters resend --code TARGET_NOT_ALLOWED --set delay-topic=invoices --yes");
    awaitRecords(site, "invoices", 2);
    softly
        .assertThat(command("operator", "cancel invoices --id unknown").output())
        .contains("NOT FOUND");
    softly.assertThat(RecordFixture.read(site.kafka(), "orders")).isEmpty();
  }

  private void readMessages() {
    softly
        .assertThat(run("reader", "find invoices --id paid --history"))
        .contains("DELIVERED", "accepted");
    softly.assertThat(run("reader", "dead-letters list")).contains("BAD_TIME");
    run("reader", "dead-letters show delay.billing.dlt-0-0");
    run("reader", "watch invoices --from-beginning --count 1");
    softly.assertThat(run("reader", "pending --topic orders --to 3h")).contains("kept");
    softly.assertThat(run("reader", "export --topic orders")).contains("kept");
    run("reader", "inspect --control");
    run("reader", "config");
    softly.assertThat(run("reader", "backlog --json")).contains("\"lagError\":null");
    softly
        .assertThat(command("reader", "find delay.billing-0-0").output())
        .doesNotContain("authorized");
  }

  private void changeSeriesAndPurges() throws IOException {
    run("operator", "send orders --every 1d --id daily --value x");
    Awaitility.await().atMost(TIMEOUT).until(() -> run("reader", "series list").contains("daily"));
    run("reader", "series show orders --id daily");
    run("operator", "series stop orders --id daily --yes");
    run("operator", "send orders --for 1h --id dropped --value x");
    run("operator", "cancel orders --id dropped");
    run("operator", "dead-letters dismiss --code BAD_TIME --yes");
    run("operator", "purge carts.old --written-from 1h --written-to now --yes");
    softly.assertThat(run("reader", "purge list")).contains("carts.old");
    JsonNode purges = new InProcessCli(environment("reader")).json("purge list");
    String id = purges.findValuesAsText("id").getLast();
    run("operator", "purge undo " + id);
  }

  private void administer() {
    run("operator", "check");
    softly.assertThat(run("operator", "setup --accept-change")).contains("no change");
    run("operator", "add-topic delayline-smoke");
    run("operator", "shards 8");
    // This command takes no settings.
    if (InProcess.run(settings, () -> DelaylineCli.execute("completion")).exitCode() == 0) {
      succeeded.add("completion");
    }
  }

  private void renameTheGroupAndBack(Admin admin) throws Exception {
    grant(admin, "operator", AclOperation.READ, named(ResourceType.GROUP, "renamed").getFirst());
    var operator = new InProcessCli(environment("operator"));

    softly
        .assertThat(
            operator.with(Map.of("DELAYLINE_GROUP_ID", "renamed")).run(0, "setup --accept-change"))
        .contains("Copied the offsets");
    operator.run(0, "setup --accept-change");
    admin.deleteConsumerGroups(List.of("renamed")).all().get();
  }

  /** The cluster then hides its default retention, and whether a topic inherits a config. */
  private void setUpWithoutDescribeConfigs(Admin admin) throws Exception {
    var topics = new ResourcePattern(ResourceType.TOPIC, "hidden", PatternType.PREFIXED);
    grant(admin, "billing", AclOperation.CREATE, topics);
    grant(admin, "billing", AclOperation.DESCRIBE, topics);
    Map<String, String> environment = environment("billing");
    environment.keySet().removeIf(name -> name.matches(".*_(TARGETS|EVENTS_TOPIC|HISTORY|ONCE)"));
    environment.put("DELAYLINE_TOPIC", "hidden");

    softly
        .assertThat(new InProcessCli(environment).run(0, "setup --partitions 1"))
        .contains("Topic hidden.dlt has retention.ms=34560000000", "needs DescribeConfigs");
  }

  private static void grant(
      Admin admin, String user, AclOperation operation, ResourcePattern resource) throws Exception {
    var entry = new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW);
    var acl = new AclBinding(resource, entry);
    admin.createAcls(List.of(acl)).all().get();
    Awaitility.await().until(() -> !admin.describeAcls(acl.toFilter()).values().get().isEmpty());
  }

  private void checkWithout(Grant grant, Admin admin) throws Exception {
    List<AclBinding> acls = acls("operator", grant).toList();
    admin.deleteAcls(acls.stream().map(AclBinding::toFilter).toList()).all().get();
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> command("operator", "check").output().contains("delay.events is not allowed"));
  }

  /** It refuses a group that replicas have used, so it runs first. */
  private void runTestRelay(Path directory) {
    try (RelayProcess relay = start("relay", "test-relay", directory)) {
      awaitLine(relay, "The test relay is ready at ");
      succeeded.add("test-relay");
    }
  }

  private void browseConsole(Path directory) throws Exception {
    try (RelayProcess console = start("reader", "console --port 0", directory);
        HttpClient http = HttpClient.newHttpClient()) {
      String address = awaitLine(console, "console  ");
      String token = address.substring(address.lastIndexOf('=') + 1);
      for (String view : List.of("overview", "topics", "series", "dead-letters")) {
        var request =
            HttpRequest.newBuilder(URI.create(address).resolve("/api/" + view))
                .header("Authorization", "Bearer " + token);
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        softly.assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      }
      succeeded.add("console");
    }
  }

  /** Starts a command that runs until it is stopped. */
  private RelayProcess start(String user, String arguments, Path directory) {
    Stream<String> java =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-Ddelayline.log=" + directory.resolve("commands.log"),
            "-Dlogback.configurationFile=../localstack/src/main/resources/logback.xml",
            "-cp",
            System.getProperty("java.class.path"),
            DelaylineCli.class.getName());
    var command = new ProcessBuilder(Stream.concat(java, Stream.of(arguments.split(" "))).toList());
    command.environment().keySet().removeIf(name -> name.matches("(AWS|DELAYLINE)_.*"));
    command.environment().putAll(environment(user));
    processes.add(RelayProcess.start(arguments.replace(' ', '_'), command, directory));
    return processes.getLast();
  }

  /** Returns the rest of the line. */
  private static String awaitLine(RelayProcess process, String start) {
    Awaitility.await()
        .atMost(Site.START_LIMIT)
        .until(() -> !process.isAlive() || process.log().contains(start));
    return process
        .log()
        .lines()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(process.log()));
  }

  /** {@code dev} is in the module {@code dist}, and has its own installation. */
  private List<String> commandsNotRun() {
    List<String> names = CommandNames.all();
    List<String> left = new ArrayList<>(names);
    left.remove("dev"); // It starts its own broker.
    for (String arguments : succeeded) {
      names.stream()
          .filter(name -> (arguments + " ").startsWith(name + " "))
          .max(Comparator.comparingInt(String::length))
          .ifPresent(left::remove);
    }
    return left;
  }

  private void raiseRetention() throws Exception {
    try (InstallationPorts ports = portsOf("operator");
        Admin admin =
            Admin.create(new HashMap<String, Object>(ports.cluster().settings().common()))) {
      for (String name : List.of("delay.shop", "delay.shop.dlt")) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        admin.describeConfigs(List.of(topic)).all().get(); // as kafka-configs.sh does
        var change =
            new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
      }
    }
  }

  /** Makes the calls of the runbook's kafka-transactions.sh, except for the abort. */
  private void findOpenTransaction(Site site) throws Exception {
    var partition = new TopicPartition("delay.shop", 0);
    try (var producer = site.kafka().producer(Map.of("transactional.id", TRANSACTION));
        InstallationPorts ports = portsOf("reader");
        Admin admin =
            Admin.create(new HashMap<String, Object>(ports.cluster().settings().common()))) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(partition.topic(), 0, null, new byte[1])).get();
      long id =
          admin
              .describeTransactions(List.of(TRANSACTION))
              .description(TRANSACTION)
              .get()
              .producerId();
      softly
          .assertThat(
              admin
                  .describeProducers(List.of(partition))
                  .partitionResult(partition)
                  .get()
                  .activeProducers())
          .anyMatch(each -> each.producerId() == id);
      softly
          .assertThat(admin.listTransactions().all().get())
          .anyMatch(each -> each.producerId() == id);
      producer.abortTransaction();
    }
  }

  /** The relay has the optional ACL for all groups, but may not describe another group's topic. */
  private void refuseASecondInstallation(World world, Site first, Admin admin) throws Exception {
    admin
        .createAcls(
            List.of(relayAcl(AclOperation.DESCRIBE, "*"), relayAcl(AclOperation.READ, "second")))
        .all()
        .get();
    world.topics().create(List.of("unrelated"), 1, Map.of());
    first.start(environment("relay")).awaitReady(Site.START_LIMIT);
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            first.kafka().bootstrap(),
            "group.id",
            "unrelated",
            "group.protocol",
            "consumer");
    try (Site second = Site.in(world, "second");
        var consumer =
            new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of("unrelated"));
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() ->
              consumer.poll(Duration.ofMillis(100)).isEmpty() && !consumer.assignment().isEmpty());
      Map<String, String> environment = environment("relay");
      environment.keySet().removeIf(name -> name.matches("AWS_.*|.*_(QUEUE|TABLE|GROUP_ID)"));

      RelayProcess replica = second.start(environment);

      Awaitility.await()
          .atMost(Site.START_LIMIT)
          .until(() -> !replica.isAlive() || replica.isReady());
      softly.assertThat(replica.isAlive()).isFalse();
      softly
          .assertThat(replica.log())
          .contains("The consumer group 'acls' is reading the delay topic 'delay.shop'");
    }
  }

  private static AclBinding relayAcl(AclOperation operation, String group) {
    return new AclBinding(
        named(ResourceType.GROUP, group).getFirst(),
        new AccessControlEntry("User:relay", "*", operation, AclPermissionType.ALLOW));
  }

  private void recoverExpiredOffsets(Admin admin) throws Exception {
    softly.assertThat(run("reader", RECOVER + " --dry-run")).doesNotContain("is not allowed");
    expireOffsets(admin);
    run("operator", RECOVER + " --yes");
    softly.assertThat(offsets(admin)).hasSize(4);
  }

  private void readHowCompleteTopicsAre() {
    try (InstallationPorts ports = portsOf("reader")) {
      var kafka = new TopicRetention(ports.cluster(), ports.wall());
      softly.assertThat(kafka.completeSince("delay.billing.dlt")).isEmpty();

      softly.assertThat(kafka.completeSince("invoices")).isEmpty();
    }
  }

  private void refuseToRecoverWithoutPermissions(Admin admin) throws Exception {
    expireOffsets(admin);
    String group = "Read (for IAM: kafka-cluster:AlterGroup) on the group acls is not allowed";
    ScriptResult refused = command("reader", RECOVER + " --yes");
    softly.assertThat(refused.exitCode()).isOne();
    softly.assertThat(refused.output()).contains(group).hasLineCount(1);
    softly.assertThat(run("reader", RECOVER + " --dry-run")).contains(group);
    softly.assertThat(offsets(admin)).isEmpty();

    try (InstallationPorts ports = portsOf("relay")) {
      var kafka = new TopicRetention(ports.cluster(), ports.wall());
      softly
          .assertThatThrownBy(() -> kafka.completeSince("invoices"))
          .hasMessageContainingAll("DescribeConfigs", "topic invoices");
    }

    // A producer may describe its own delay topic, but not the other one.
    softly
        .assertThat(command("billing", RECOVER + " --dry-run").output())
        .contains(
            "Read (for IAM: kafka-cluster:ReadData) on the topic delay.shop is not allowed",
            "Read (for IAM: kafka-cluster:ReadData) on the topic delay.billing is not allowed",
            "Describe (for IAM: kafka-cluster:DescribeGroup) on the group acls is not allowed");
  }

  private static void expireOffsets(Admin admin) throws Exception {
    admin.deleteConsumerGroups(List.of(GROUP)).all().get();
  }

  private static Set<TopicPartition> offsets(Admin admin) throws Exception {
    return admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().keySet();
  }

  private static void awaitRecords(Site site, String topic, int count) {
    Awaitility.await(count + " records in " + topic)
        .atMost(TIMEOUT)
        .until(() -> RecordFixture.read(site.kafka(), topic).size() >= count);
  }

  private void assertRefused(String user, String arguments) {
    ScriptResult result = command(user, arguments);
    softly.assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
    softly.assertThat(result.output()).contains("delay.shop").containsIgnoringCase("authoriz");
  }

  private String run(String user, String arguments) {
    ScriptResult result = command(user, arguments);
    softly
        .assertThat(result.exitCode())
        .as("%s%nDenied: %s", result.output(), AuthorizingBroker.DENIED)
        .isZero();
    return result.output();
  }

  private ScriptResult command(String user, String arguments) {
    ScriptResult result = new InProcessCli(environment(user)).run(arguments);
    if (result.exitCode() == 0) {
      succeeded.add(arguments);
    }
    return result;
  }

  /** Omits the AWS variables, which a client would keep as properties of this JVM. */
  private InstallationPorts portsOf(String user) {
    Map<String, String> environment = environment(user);
    environment.keySet().removeIf(name -> name.startsWith("AWS_"));
    return InstallationPorts.open(environment);
  }

  private Map<String, String> environment(String user) {
    Map<String, String> environment = new HashMap<>(settings);
    environment.put(
        "DELAYLINE_KAFKA_SASL_JAAS_CONFIG",
        user.equals("relay")
            ? page.relayLogin(user, AuthorizingBroker.PASSWORD)
            : page.personalLogin(user, AuthorizingBroker.PASSWORD));
    return environment;
  }

  private Stream<AclBinding> acls(String user) {
    return page.grants().stream()
        .filter(grant -> USERS.getOrDefault(user, List.of()).contains(grant.principal()))
        .flatMap(grant -> acls(user, grant));
  }

  private static Stream<AclBinding> acls(String user, Grant grant) {
    var entry =
        new AccessControlEntry("User:" + user, "*", grant.operation(), AclPermissionType.ALLOW);
    return resources(grant).stream().map(resource -> new AclBinding(resource, entry));
  }

  /** Only a topic's configs show whether its retention covers the messages in SQS. */
  private void listAfterADeletion(Admin admin) throws Exception {
    var toTheEnd = RecordsToDelete.beforeOffset(-1);
    admin
        .deleteRecords(
            Map.of(
                new TopicPartition("delay.billing", 0),
                toTheEnd,
                new TopicPartition("delay.billing", 1),
                toTheEnd))
        .all()
        .get();
    run("billing", "send invoices --for 1h --value later");
    softly
        .assertThat(command("reader", "pending").output())
        .contains("delay.billing may have deleted records");
  }

  private static boolean wasUsed(Grant grant) {
    return AuthorizingBroker.ALLOWED.stream()
        .anyMatch(access ->
            USERS.containsKey(access.user())
                && USERS.get(access.user()).getFirst().equals(grant.principal())
                && access.operation() == grant.operation()
                && resources(grant).contains(access.resource()));
  }

  private static boolean isSender(Access access) {
    return Set.of("billing", "operator").contains(access.user());
  }

  private static boolean isDescription(AclOperation operation) {
    return operation == AclOperation.DESCRIBE || operation == AclOperation.DESCRIBE_CONFIGS;
  }

  private static List<ResourcePattern> resources(Grant grant) {
    return switch (grant.resource()) {
      case "Delay topics" -> named(ResourceType.TOPIC, "delay.shop", "delay.billing");
      case "Its delay topic" -> named(ResourceType.TOPIC, "delay.billing");
      case "Dead-letter topics" ->
          named(ResourceType.TOPIC, "delay.shop.dlt", "delay.billing.dlt", "retries.dlt");
      case "Events topic" -> named(ResourceType.TOPIC, "delay.events");
      case "Target topics" -> named(ResourceType.TOPIC, "orders", "invoices", "delayline-smoke");
      case "Topic `delayline-smoke`" -> named(ResourceType.TOPIC, "delayline-smoke");
      case "All transactional ids" -> named(ResourceType.TRANSACTIONAL_ID, "*", TRANSACTION);
      case "Consumer group" -> named(ResourceType.GROUP, GROUP);
      case "Transactional id `delayline-dead-letters-<group>`" ->
          named(ResourceType.TRANSACTIONAL_ID, "delayline-dead-letters-" + GROUP);
      default -> throw new AssertionError("The manual names an unknown resource: " + grant);
    };
  }

  private static List<ResourcePattern> named(ResourceType type, String... names) {
    return Stream.of(names)
        .map(name -> new ResourcePattern(type, name, PatternType.LITERAL))
        .toList();
  }
}
