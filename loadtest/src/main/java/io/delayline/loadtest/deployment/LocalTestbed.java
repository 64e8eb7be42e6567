package io.delayline.loadtest.deployment;

import io.delayline.local.BrokerOptions;
import io.delayline.local.Directories;
import io.delayline.local.Ports;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.AwsProxy;
import io.delayline.testkit.InMemoryQueues;
import io.delayline.testkit.InMemoryTable;
import io.delayline.testkit.SecureCluster;
import io.delayline.testkit.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The local environment of a load test or drill: a {@link World} and the proxies that degrade its
 * network.
 */
public final class LocalTestbed implements AutoCloseable {
  /**
   * Kafka's defaults, unlike those of other tests. The rebalance delay lets members that rejoin
   * together get one assignment; a second rebalance would duplicate in-flight records.
   */
  private static final Map<String, String> DRILL_BROKER_SETTINGS =
      Map.of("auto.create.topics.enable", "true", "group.initial.rebalance.delay.ms", "3000");

  private final World world;
  private final Path directory;
  private final AwsLatencyProxies awsProxies;
  private final Duration awsLatency;
  private final @Nullable TcpProxy kafkaProxy;
  private @Nullable SecureCluster cluster;
  private @Nullable AwsProxy inMemoryQueues;
  private @Nullable AwsProxy inMemoryTable;

  private LocalTestbed(WorldOptions options, Duration awsLatency, @Nullable TcpProxy kafkaProxy) {
    this.world = World.start(options);
    this.directory = options.directory();
    this.awsProxies = new AwsLatencyProxies(world);
    this.awsLatency = awsLatency;
    this.kafkaProxy = kafkaProxy;
    awsProxies.set(awsLatency);
  }

  /**
   * Starts an environment whose clients connect directly to Kafka.
   *
   * @param awsLatency added to every AWS call of the relays; with zero they bypass the proxies
   */
  public static LocalTestbed forLoadTests(Duration awsLatency) {
    return new LocalTestbed(
        WorldOptions.in(createDirectory(Directories.local(), "run")), awsLatency, null);
  }

  /**
   * Starts an environment whose broker is behind {@link #kafkaProxy()}, in a new directory below
   * {@code parent}.
   */
  public static LocalTestbed forDrills(Path parent, String name) {
    Path directory = createDirectory(parent, name);
    int port = Ports.free();
    TcpProxy proxy = TcpProxy.forPort(port);
    BrokerOptions broker = new BrokerOptions(port, proxy.port(), DRILL_BROKER_SETTINGS);
    try {
      return new LocalTestbed(new WorldOptions(directory, broker, 0, 0), Duration.ZERO, proxy);
    } catch (RuntimeException e) {
      proxy.close();
      throw e;
    }
  }

  /** Like {@link #forDrills}, but with the three brokers of {@link #cluster()} and no proxy. */
  public static LocalTestbed withCluster(Path parent, String name) {
    Path directory = createDirectory(parent, name);
    SecureCluster cluster = new SecureCluster(directory);
    LocalTestbed testbed =
        new LocalTestbed(
            new WorldOptions(directory, cluster.controller(), 0, 0), Duration.ZERO, null);
    testbed.cluster = cluster;
    try {
      cluster.start(testbed.world.kafka());
      return testbed;
    } catch (RuntimeException e) {
      testbed.close();
      throw e;
    }
  }

  private static Path createDirectory(Path parent, String name) {
    try {
      return Files.createTempDirectory(Files.createDirectories(parent), name + "-");
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot create a directory in " + parent, e);
    }
  }

  public World world() {
    return world;
  }

  /** Holds the relays' logs, which remain after {@link #close()}. */
  public Path directory() {
    return directory;
  }

  public AwsLatencyProxies awsProxies() {
    return awsProxies;
  }

  /** Returns the variables that give a relay {@link InMemoryQueues} with typical latency. */
  public Map<String, String> inMemoryQueues() {
    return serve(new InMemoryQueues(AwsLatencyProxies.TYPICAL));
  }

  /** An alternative to {@link #inMemoryQueues} for a burst, whose backlog fills every receive. */
  public Map<String, String> inMemoryQueuesWithFullReceives() {
    return serve(InMemoryQueues.withFullReceives(AwsLatencyProxies.TYPICAL));
  }

  private Map<String, String> serve(InMemoryQueues queues) {
    if (inMemoryQueues == null) {
      inMemoryQueues = AwsProxy.ofSqs(world.sqs().endpoint());
      inMemoryQueues.fault(queues);
    }
    return inMemoryQueues.environment();
  }

  /** Returns the variables that give a relay a new {@link InMemoryTable} with typical latency. */
  public Map<String, String> inMemoryTable() {
    if (inMemoryTable == null) {
      inMemoryTable = AwsProxy.ofDynamo(world.dynamo().endpoint());
    }
    inMemoryTable.fault(new InMemoryTable(AwsLatencyProxies.TYPICAL));
    return inMemoryTable.environment();
  }

  /** The latency requested at startup. */
  public Duration awsLatency() {
    return awsLatency;
  }

  public TcpProxy kafkaProxy() {
    return Objects.requireNonNull(kafkaProxy, "Only drill environments have a Kafka proxy");
  }

  public SecureCluster cluster() {
    return Objects.requireNonNull(cluster, "This environment has a single broker");
  }

  @Override
  public void close() {
    try (kafkaProxy;
        world;
        var _ = cluster;
        var _ = inMemoryQueues;
        var _ = inMemoryTable) {
      awsProxies.close();
    }
  }
}
