package io.delayline.testkit;

import io.delayline.local.BrokerOptions;
import io.delayline.local.BrokerProperties;
import io.delayline.local.Directories;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Ports;
import io.delayline.local.World;
import io.delayline.local.process.ProcessReaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;
import org.awaitility.Awaitility;

/**
 * Three Kafka brokers with TLS, SCRAM and ACLs, and three replicas of every partition.
 *
 * <p>As on MSK, the controller is separate: it is the Kafka node of a {@link World} that was
 * started with {@link #controller()}. Relays connect with {@link #environment()}. Test clients use
 * the world's bootstrap address, which is a plaintext listener of the first broker. Not
 * thread-safe.
 */
public final class SecureCluster implements AutoCloseable {
  /** The relays' SCRAM user. It may do everything that no ACL restricts. */
  public static final String USER = "relay";

  private static final String PASSWORD = "local-only";
  private static final int BROKERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SCRAM_MODULE =
      "org.apache.kafka.common.security.scram.ScramLoginModule required";

  private final Path directory;
  private final Path keystore;
  private final int controllerPort = Ports.free();
  private final List<Integer> plainPorts = Stream.generate(Ports::free).limit(BROKERS).toList();
  private final List<Integer> securePorts = Stream.generate(Ports::free).limit(BROKERS).toList();
  private final List<BrokerProcess> brokers = new ArrayList<>();
  private final ProcessReaper reaper = ProcessReaper.start();

  /** Chooses the ports. The directory must exist, and keeps the brokers' logs. */
  public SecureCluster(Path directory) {
    this.directory = directory.toAbsolutePath();
    this.keystore = this.directory.resolve("brokers.p12");
  }

  /** The options that make a world's Kafka node the controller of this cluster. */
  public BrokerOptions controller() {
    Map<String, String> settings = sharedSettings();
    String listener = listener(BrokerProperties.CONTROLLER, controllerPort);
    settings.putAll(
        Map.of(
            "process.roles",
            "controller",
            "listeners",
            listener,
            "advertised.listeners",
            listener));
    return new BrokerOptions(controllerPort, plainPorts.getFirst(), settings);
  }

  /** Starts the brokers, waits for them and creates the relays' user. */
  public void start(KafkaBroker controller) {
    createCertificate(keystore, PASSWORD);
    for (int i = 0; i < BROKERS; i++) {
      int nodeId = BrokerProperties.NODE_ID + 1 + i;
      Path data = directory.resolve("brokers").resolve(String.valueOf(nodeId));
      KafkaBroker.format(data, nodeId, controller.clusterId());
      Map<String, String> settings = brokerSettings(plainPorts.get(i), securePorts.get(i));
      settings.put(BrokerProperties.NODE_ID_KEY, String.valueOf(nodeId));
      settings.put("log.dirs", data.toString());
      brokers.add(new BrokerProcess(directory, nodeId, settings, reaper));
    }
    brokers.forEach(BrokerProcess::start);
    try (Admin admin = admin()) {
      await(
          "all brokers have started",
          () -> admin.describeCluster().nodes().get().size() == BROKERS);
    }
    setPassword(PASSWORD);
  }

  public List<BrokerProcess> brokers() {
    return List.copyOf(brokers);
  }

  /** The Kafka settings of a relay. */
  public Map<String, String> environment() {
    return environment(PASSWORD);
  }

  /** Like {@link #environment()}, with another password. */
  public Map<String, String> environment(String password) {
    return Map.of(
        "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS",
        addresses(securePorts),
        "DELAYLINE_KAFKA_SECURITY_PROTOCOL",
        "SASL_SSL",
        "DELAYLINE_KAFKA_SASL_MECHANISM",
        "SCRAM-SHA-512",
        "DELAYLINE_KAFKA_SASL_JAAS_CONFIG",
        "%s username=\"%s\" password=\"%s\";".formatted(SCRAM_MODULE, USER, password),
        "DELAYLINE_KAFKA_SSL_TRUSTSTORE_LOCATION",
        keystore.toString(),
        "DELAYLINE_KAFKA_SSL_TRUSTSTORE_PASSWORD",
        PASSWORD);
  }

  /** Changes the password of {@link #USER}. Open connections are not affected. */
  public void setPassword(String password) {
    var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
    try (Admin admin = admin()) {
      await(
          "the password is set",
          () -> {
            admin
                .alterUserScramCredentials(
                    List.of(new UserScramCredentialUpsertion(USER, credential, password)))
                .all()
                .get();
            return true;
          });
    }
  }

  /** Waits until all replicas are in sync, and returns each partition to its preferred leader. */
  public void awaitRecovery() {
    try (Admin admin = admin()) {
      await(
          "all replicas are in sync",
          () -> allPartitions(admin, each -> each.isr().size() == BROKERS));
      await(
          "the preferred replicas lead",
          () -> {
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            return allPartitions(admin, each -> each.replicas().getFirst().equals(each.leader()));
          });
    }
  }

  @Override
  public void close() {
    try (reaper) {
      brokers.forEach(BrokerProcess::kill);
    } finally {
      Directories.delete(directory.resolve("brokers"));
    }
  }

  private Map<String, String> sharedSettings() {
    Map<String, String> settings = new HashMap<>(BrokerProperties.DEFAULTS);
    settings.remove(
        "broker.heartbeat.interval.ms"); // failover takes as long as with Kafka's defaults
    settings.remove("group.initial.rebalance.delay.ms");
    settings.put(
        "listener.security.protocol.map",
        "PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT");
    settings.put("inter.broker.listener.name", "PLAINTEXT");
    settings.put("controller.listener.names", BrokerProperties.CONTROLLER);
    settings.put(
        "controller.quorum.voters",
        BrokerProperties.NODE_ID + "@" + Ports.HOST + ":" + controllerPort);
    settings.put("default.replication.factor", "3");
    settings.put("offsets.topic.replication.factor", "3");
    settings.put("transaction.state.log.replication.factor", "3");
    settings.put("min.insync.replicas", "2");
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    settings.put("allow.everyone.if.no.acl.found", "true");
    settings.put("super.users", "User:ANONYMOUS");
    return settings;
  }

  private Map<String, String> brokerSettings(int plainPort, int securePort) {
    Map<String, String> settings = sharedSettings();
    settings.put("process.roles", "broker");
    settings.put(
        "listeners", listener("PLAINTEXT", plainPort) + "," + listener("SASL_SSL", securePort));
    settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
    settings.put("listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config", SCRAM_MODULE + ";");
    settings.put("ssl.keystore.location", keystore.toString());
    settings.put("ssl.keystore.password", PASSWORD);
    return settings;
  }

  /** The certificate is self-signed, so the clients use the same file as their truststore. */
  public static void createCertificate(Path keystore, String password) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(
        List.of(
            "-genkeypair",
            "-keyalg",
            "EC",
            "-dname",
            "CN=localhost",
            "-ext",
            "SAN=ip:" + Ports.HOST + ",dns:localhost"));
    command.addAll(List.of("-keystore", keystore.toString(), "-storepass", password));
    Path log = keystore.resolveSibling("keytool.log");
    try {
      Process keytool =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      if (keytool.onExit().join().exitValue() != 0) {
        throw new IllegalStateException("Creating the brokers' certificate failed; see " + log);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot run the JDK's keytool", e);
    }
  }

  private Admin admin() {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            addresses(plainPorts),
            "request.timeout.ms",
            5_000,
            "default.api.timeout.ms",
            5_000));
  }

  private static boolean allPartitions(Admin admin, Predicate<TopicPartitionInfo> condition)
      throws ExecutionException, InterruptedException {
    var topics = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    return admin.describeTopics(topics).allTopicNames().get().values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(condition);
  }

  private void await(String description, Callable<Boolean> condition) {
    Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .ignoreException(ExecutionException.class)
        .until(() -> {
          brokers.forEach(BrokerProcess::requireAlive);
          return condition.call();
        });
  }

  private static String listener(String name, int port) {
    return name + "://" + Ports.HOST + ":" + port;
  }

  private static String addresses(List<Integer> ports) {
    return ports.stream().map(port -> Ports.HOST + ":" + port).collect(Collectors.joining(","));
  }
}
