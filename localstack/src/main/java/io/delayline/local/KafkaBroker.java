package io.delayline.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.metadata.storage.Formatter;
import org.jspecify.annotations.Nullable;

/**
 * A real single-node Kafka broker (KRaft, combined mode) in this JVM, with topic auto-creation
 * disabled. It keeps its port and data across a restart, so stopping it simulates an outage. Not
 * thread-safe.
 */
public final class KafkaBroker implements AutoCloseable {
  private static final String META_PROPERTIES = "meta.properties";

  static {
    // Kafka exits the JVM on a fatal error. Throw instead, because the JVM is shared.
    Exit.setExitProcedure(KafkaBroker::throwInsteadOfExit);
    Exit.setHaltProcedure(KafkaBroker::throwInsteadOfExit);
  }

  private final Path dataDir;
  private final int port;
  private final int advertisedPort;
  private final Map<String, String> properties;
  private @Nullable KafkaRaftServer server;

  private KafkaBroker(Path dataDir, BrokerOptions options) {
    this.dataDir = dataDir.toAbsolutePath();
    this.port = options.port() == 0 ? Ports.free() : options.port();
    this.advertisedPort = options.advertisedPort() == 0 ? port : options.advertisedPort();
    Map<String, String> listeners = BrokerProperties.listeners(port, advertisedPort, Ports.free());
    this.properties = properties(listeners, options.properties());
  }

  private KafkaBroker(Path dataDir, int port, KafkaBroker first, Map<String, String> overrides) {
    this.dataDir = dataDir.toAbsolutePath();
    this.port = port;
    this.advertisedPort = port;
    this.properties =
        properties(first.properties, BrokerProperties.secondBroker(port, this.dataDir.toString()));
    this.properties.putAll(overrides);
  }

  /** Starts a broker on a free port. */
  public static KafkaBroker start(Path dataDir) {
    return start(dataDir, BrokerOptions.defaults());
  }

  /**
   * Starts a broker and waits until clients can connect. Creates and formats {@code dataDir} if it
   * is new.
   *
   * @throws IllegalStateException if startup fails
   */
  public static KafkaBroker start(Path dataDir, BrokerOptions options) {
    KafkaBroker broker = new KafkaBroker(dataDir, options);
    broker.format(Uuid.randomUuid().toString());
    broker.start();
    return broker;
  }

  /**
   * Adds a second broker to this running broker's cluster. Stopping the second broker leaves its
   * partitions without a leader.
   */
  public KafkaBroker startBeside(Path data) {
    return startBeside(data, Ports.free(), Map.of());
  }

  /** Like {@link #startBeside(Path)}, on this port and with further properties. */
  public KafkaBroker startBeside(Path data, int port, Map<String, String> overrides) {
    KafkaBroker broker = new KafkaBroker(data, port, this, overrides);
    broker.format(clusterId());
    broker.start();
    return broker;
  }

  public int nodeId() {
    return Integer.parseInt(properties.getOrDefault(BrokerProperties.NODE_ID_KEY, ""));
  }

  /** The advertised address, for {@code bootstrap.servers}. */
  public String bootstrap() {
    return Ports.HOST + ":" + advertisedPort;
  }

  /** The port the broker itself listens on, behind the proxy if there is one. */
  public int port() {
    return port;
  }

  /** Restarts the broker with the same port and data, unless it is running. */
  public void start() {
    if (server != null) {
      return;
    }
    KafkaRaftServer starting = new KafkaRaftServer(new KafkaConfig(properties, false), Time.SYSTEM);
    try {
      starting.startup();
    } catch (RuntimeException e) {
      starting.shutdown();
      throw new IllegalStateException("Kafka did not start on " + Ports.HOST + ":" + port, e);
    }
    server = starting;
  }

  /** Stops the broker if it is running. Connections are refused until {@link #start()}. */
  public void stop() {
    if (server == null) {
      return;
    }
    server.shutdown();
    server.awaitShutdown();
    server = null;
  }

  @Override
  public void close() {
    stop();
  }

  private static void throwInsteadOfExit(int code, @Nullable String message) {
    throw new IllegalStateException(
        "Kafka tried to exit the JVM (status " + code + "): " + message);
  }

  public String clusterId() {
    Properties written = new Properties();
    try (InputStream in = Files.newInputStream(dataDir.resolve(META_PROPERTIES))) {
      written.load(in);
      return written.getProperty("cluster.id");
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot read %s. Check its permissions, or delete its directory to reset the local broker."
              .formatted(dataDir.resolve(META_PROPERTIES)),
          e);
    }
  }

  private void format(String clusterId) {
    format(dataDir, nodeId(), clusterId);
  }

  /** Creates and formats a node's data directory, unless it exists. */
  public static void format(Path dataDir, int nodeId, String clusterId) {
    if (Files.exists(dataDir.resolve(META_PROPERTIES))) {
      return;
    }
    try {
      Files.createDirectories(dataDir);
      new Formatter()
          .setPrintStream(
              new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
          .setClusterId(clusterId)
          .setNodeId(nodeId)
          .setDirectories(List.of(dataDir.toString()))
          .setMetadataLogDirectory(dataDir.toString())
          .setControllerListenerName(BrokerProperties.CONTROLLER)
          .run();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write Kafka's data directory " + dataDir, e);
    } catch (Exception e) {
      throw new IllegalStateException("Cannot format Kafka's data directory " + dataDir, e);
    }
  }

  private Map<String, String> properties(
      Map<String, String> listeners, Map<String, String> overrides) {
    Map<String, String> all = new TreeMap<>(BrokerProperties.DEFAULTS);
    all.put("log.dirs", dataDir.toString());
    all.putAll(listeners);
    all.putAll(overrides);
    return all;
  }
}
