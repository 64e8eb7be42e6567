package io.delayline.dev;

import io.delayline.config.ConfigSources;
import io.delayline.local.BrokerOptions;
import io.delayline.local.Ports;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.emulator.DynamoDbEmulator;
import io.delayline.local.process.RelayJar;
import io.delayline.ops.base.EnvironmentDiscoveryFile;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.console.ConsoleOptions;
import io.delayline.ops.console.ConsoleServer;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.wiring.InstallationPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Starts a local environment, prints its deliveries and shuts it down. */
final class LocalEnvironmentRunner {
  static final String BUCKET = "delayline";

  private final Path directory;
  private final LocalPorts ports;
  private final DevOptions options;
  private final CloseableStack resources = new CloseableStack();
  private final TimeoutRetrier retrier;
  private volatile Optional<Path> logs = Optional.empty();

  LocalEnvironmentRunner(Path directory, LocalPorts ports, DevOptions options) {
    this.directory = directory;
    this.ports = ports;
    this.options = options;
    this.retrier =
        new TimeoutRetrier(
            () -> options.cluster().isEmpty() && !resources.isClosing(),
            warning -> System.out.println("warning  " + warning));
  }

  /** Blocks until the JVM exits; a shutdown hook stops all components in order. */
  void run() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown, "end"));
    try {
      start().run();
    } catch (RuntimeException e) {
      if (!resources.isClosing()) {
        resources.close();
        throw e;
      }
      // The shutdown hook caused this failure. Wait for it to finish.
      waitForever();
    }
  }

  /** Starts all components and prints their addresses. */
  private LiveDeliveryView start() {
    long startNanos = System.nanoTime();
    Path jar = RelayJar.find();
    DynamoDbEmulator.requireNodeJs();
    try (var progress = ProgressReporter.start("Starting")) {
      options.cluster().ifPresent(cluster -> cluster.requireUnused(System.getenv()));
      EnvironmentDirectory data = resources.open(() -> EnvironmentDirectory.create(directory));
      logs = Optional.of(data.lastRun());
      System.out.printf(
          "Starting %sthe SQS API, the DynamoDB API and %s …%n",
          options.cluster().isEmpty() ? "Kafka, " : "", count(ports.http().size(), "replica"));
      System.out.println(options.profile().description());
      progress.update("Kafka and the emulators");
      World world =
          retrier.call("The services' start", () -> resources.open(() -> startWorld(data.path())));
      Map<String, String> settings = relaySettings(world);
      InstallationPorts installation = resources.open(() -> InstallationPorts.open(settings));
      options.requireTargetsOutside(installation.own().config().topics());

      progress.update("creating topics");
      retrier.run("The setup", () -> world.setUp(settings));
      retrier.run("Creating the target topics", () -> createTargets(installation.cluster()));

      LocalReplicaGroup replicas =
          resources.open(() -> LocalReplicaGroup.start(world, jar, ports.http(), settings));
      replicas.awaitReady(progress::update, () -> requireEmulator(world));
      progress.update("opening the console and the topics");
      ConfigSources.configureAwsSdk(settings);
      ConsoleServer console =
          resources.open(
              () -> ConsoleServer.start(installation, ConsoleOptions.local(ports.console())));
      // Opened before the banner, so that it sees what the user does after reading the banner.
      var warnings = new RelayWarnings(replicas.logs(data.path()));
      LiveDeliveryView view =
          retrier.call(
              "Opening the topics",
              () -> new LiveDeliveryView(installation, options, warnings, retrier));

      // For a replica that the user adds.
      settings.put("DELAYLINE_HTTP_PORT", String.valueOf(Ports.free()));
      resources.open(() -> EnvironmentDiscoveryFile.write(directory, settings));
      String replicaCommand = RelayEnvFile.write(data.path(), settings).command(jar);
      new StartupBanner(world, options, replicas.http(), console.uri(), data.path(), replicaCommand)
          .print(
              installation.own().config().topics(),
              Duration.ofNanos(System.nanoTime() - startNanos));
      replicas.reportExits(resources);
      return view;
    }
  }

  /** The other services run in this process. */
  private static void requireEmulator(World world) {
    if (world.dynamo() instanceof DynamoDbEmulator emulator) {
      emulator.requireAlive();
    }
  }

  private World startWorld(Path data) {
    var layout =
        new WorldOptions(
            data,
            BrokerOptions.defaults().onPort(ports.kafka()),
            ports.sqs(),
            ports.dynamo(),
            WorldOptions.NO_TIMEOUT);
    return options
        .cluster()
        .map(cluster -> World.startWithCluster(layout, cluster.bootstrap()))
        .orElseGet(() -> World.start(layout));
  }

  private Map<String, String> relaySettings(World world) {
    Map<String, String> settings = world.environment();
    // Unlike the other resources, the delay topics are the user's choice.
    settings.remove("DELAYLINE_TOPIC");
    if (options.cluster().isPresent()) {
      settings.put("DELAYLINE_GROUP_ID", ExistingCluster.GROUP);
      // The group outlasts each run's table, and ExistingCluster has looked for other relays.
      settings.put("DELAYLINE_SHARED_RESOURCES", "warn");
    }
    if (options.s3()) {
      resources.run(() -> settings.putAll(world.s3().createBucket(BUCKET)));
    }
    settings.putAll(options.profile().with(System.getenv(), settings.keySet()).settings());
    settings.putIfAbsent("DELAYLINE_TOPIC", World.DELAY_TOPIC);
    IgnoredVariables.warnings(System.getenv(), settings, options.cluster().isPresent())
        .forEach(warning -> System.out.println("warning  " + warning));
    return settings;
  }

  private void createTargets(Cluster cluster) {
    options.topics().forEach(topic -> cluster.create(topic, Map.of()));
    for (String name : options.demoTopics()) {
      cluster.create(new TopicSpec(name, TopicSpec.DEFAULT_PARTITIONS), Topics.LOG_APPEND_TIME);
    }
  }

  private void shutDown() {
    if (resources.isClosing()) {
      return;
    }
    System.out.println("\nStopping …");
    try {
      resources.close();
      System.out.println(
          "Stopped. Pending messages were deleted."
              + logs.map(path -> " The logs are in " + path).orElse(""));
    } catch (RuntimeException e) {
      System.err.println(
          "Stopped, but not cleanly: " + e.getMessage() + ". Pending messages were deleted.");
    }
  }

  private static String count(int n, String noun) {
    return n == 1 ? "1 " + noun : n + " " + noun + "s";
  }

  private static void waitForever() {
    try {
      Thread.currentThread().join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
