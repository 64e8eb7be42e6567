package io.delayline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.BrokerOptions;
import io.delayline.local.Directories;
import io.delayline.local.KafkaBroker;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.KafkaClients;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.process.RelayJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Smoke test for existing queues and an existing table: runs a relay with an embedded broker and
 * verifies delivery on every path. {@code terraform/check} runs it.
 */
public final class DeploymentSmokeCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_ROUNDS = 3;
  private static final int RECORDS = 100;
  private static final int RECORD_BYTES = 1_000;

  /** Chunked with a 256 KiB queue, and sent whole with a 1 MiB queue. */
  private static final int LARGE_RECORD_BYTES = 300_000;

  /** Delays range from zero to this value; those over 10 s are parked. */
  private static final int MAX_DELAY_MILLIS = 20_000;

  private static final String TARGET = "trial";
  private static final String COMPACTED_TARGET = "trial-compacted";
  private static final Set<String> EXPECTED_ERRORS = Set.of("MISSING_TARGET", "TARGET_REFUSED");

  private final Map<String, String> environment;
  private final String bootstrap;
  private final Path directory;

  DeploymentSmokeCheck(Map<String, String> environment, String bootstrap, Path directory) {
    this.environment = new HashMap<>(environment);
    this.environment.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", bootstrap);
    this.environment.putAll(ScaledTimes.EIGHT_SECONDS);
    this.bootstrap = bootstrap;
    this.directory = directory;
  }

  /**
   * Takes the relay's configuration from the environment, overriding the Kafka address and the
   * timing settings. Exits with 0 if {@code delayline check} passes and every record is delivered
   * correctly.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory(Directories.local(), "trial-");
    boolean passed;
    try (KafkaBroker kafka =
        KafkaBroker.start(directory.resolve("kafka"), BrokerOptions.defaults())) {
      Map<String, String> environment = new HashMap<>(System.getenv());
      environment.keySet().removeIf(key -> !key.startsWith("DELAYLINE_") && !isAwsVariable(key));
      passed = new DeploymentSmokeCheck(environment, kafka.bootstrap(), directory).passes();
      // Each argument is a program that needs the broker too, and gets its address.
      for (String program : arguments) {
        passed &= new ProcessBuilder(program, kafka.bootstrap()).inheritIO().start().waitFor() == 0;
      }
    }
    Directories.delete(directory);
    System.exit(passed ? 0 : 1);
  }

  private static boolean isAwsVariable(String key) {
    return key.startsWith("AWS_");
  }

  boolean passes() throws IOException, InterruptedException {
    new Topics(bootstrap).create(List.of(TARGET), 1, Topics.LOG_APPEND_TIME);
    return commandSucceeds("setup", "--partitions", "8") && commandSucceeds("check") && delivers();
  }

  private boolean commandSucceeds(String... arguments) throws IOException, InterruptedException {
    var command = new ProcessBuilder(Directories.local().resolveSibling("launch").toString());
    command.command().addAll(List.of(arguments));
    command
        .environment()
        .keySet()
        .removeIf(key -> key.startsWith("DELAYLINE_") || isAwsVariable(key));
    command.environment().putAll(environment);
    return command.inheritIO().start().waitFor() == 0;
  }

  private boolean delivers() {
    Ledger ledger = new Ledger();
    KafkaClients clients = new KafkaClients(bootstrap);
    String topic = environment.getOrDefault("DELAYLINE_TOPIC", "delay");
    try (RelayProcess relay = RelayProcess.start(RelayJar.find(), "relay", environment, directory);
        Sender sender = new Sender(clients, topic, ledger);
        TargetTopicReader verifier = new TargetTopicReader(clients, List.of(TARGET), ledger)) {
      relay.awaitReady(TIMEOUT);
      // The first delivery shows that the relay has joined its group, so delays decide the paths.
      Random random = new Random(1);
      sender.sendSpread(TARGET, 1, RECORD_BYTES, 0, 1, random);
      verifier.readUntilComplete(TIMEOUT);
      sendInvalidRecords(clients, topic);
      // A starved relay reads the records so late that none is left to park.
      for (int round = 0; round < MAX_ROUNDS && !usedAllPaths(relay); round++) {
        sender.sendSpread(TARGET, RECORDS, RECORD_BYTES, 0, MAX_DELAY_MILLIS, random);
        sender.sendSpread(TARGET, 4, LARGE_RECORD_BYTES, 5_000, MAX_DELAY_MILLIS, random);
        verifier.readUntilComplete(TIMEOUT);
      }

      Set<String> errors = deadLetterErrors(clients, topic + ".dlt");
      Counters counters = Counters.of(List.of(relay));
      System.out.println(ledger.verdict());
      System.out.printf(
          "held: %.0f, queued: %.0f, parked: %.0f, dead letters: %s%n",
          counters.delivered("held"), counters.delivered("queue"), counters.parked(), errors);
      boolean passed =
          ledger.verdict().broken().isEmpty()
              && usedAllPaths(relay)
              && errors.equals(EXPECTED_ERRORS);
      if (!passed) {
        System.out.println(ledger.verdict().broken() + relay.lastLines());
      }
      relay.awaitReady(TIMEOUT);
      return relay.stop() == 0 && passed;
    }
  }

  private static boolean usedAllPaths(RelayProcess relay) {
    Counters counters = Counters.of(List.of(relay));
    return counters.delivered("held") > 0
        && counters.delivered("queue") > 0
        && counters.parked() > 0;
  }

  /** Sends one record that the relay rejects and one that the broker rejects on delivery. */
  private void sendInvalidRecords(KafkaClients clients, String topic) {
    new Topics(bootstrap).create(List.of(COMPACTED_TARGET), 1, Map.of("cleanup.policy", "compact"));
    ProducerRecord<byte[], byte[]> withoutTarget = new ProducerRecord<>(topic, new byte[1]);
    withoutTarget.headers().add("delay-for", "1s".getBytes(UTF_8));
    ProducerRecord<byte[], byte[]> withoutKey = new ProducerRecord<>(topic, new byte[1]);
    withoutKey.headers().add("delay-for", "1s".getBytes(UTF_8));
    withoutKey.headers().add("delay-topic", COMPACTED_TARGET.getBytes(UTF_8));
    try (var producer = clients.producer(Map.of())) {
      var _ = producer.send(withoutTarget);
      var _ = producer.send(withoutKey);
    }
  }

  private static Set<String> deadLetterErrors(KafkaClients clients, String topic) {
    Set<String> errors = new TreeSet<>();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try (var consumer = clients.reader(List.of(topic))) {
      while (errors.size() < EXPECTED_ERRORS.size() && System.nanoTime() - deadline < 0) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          errors.add(new String(record.headers().lastHeader("delayed-error").value(), UTF_8));
        }
      }
    }
    return errors;
  }
}
