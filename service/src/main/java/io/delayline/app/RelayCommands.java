package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.kafka.admin.TopicSetup;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.cli.ManifestVersion;
import io.delayline.config.Config;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.installation.TopicFault;
import io.delayline.health.CallFailureLogger;
import io.delayline.health.CallFailureMonitor;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Implements the default run command, {@code --check}, {@code --setup} and {@code --shards}. */
public final class RelayCommands implements RelayCli.CommandHandler {
  private static final int EXIT_OK = 0;

  @Override
  public int run(Config config) throws InterruptedException {
    return new ShutdownHook(config.service().shutdownBudget())
        .run(lifecycle -> run(config, lifecycle));
  }

  /**
   * Runs a replica until a stop is requested.
   *
   * @return 0 after a requested stop, 2 after an unrecoverable failure
   * @throws ConfigurationException if the environment does not match the configuration
   */
  public static int run(Config config, ReplicaLifecycle lifecycle) throws InterruptedException {
    LoggerFactory.getLogger(RelayCommands.class).info("{}", startLine(config));
    StartupConnector connector = new StartupConnector(lifecycle);
    Host host = Host.real();
    CallFailureMonitor calls = new CallFailureMonitor(host.nanos());
    try (ReplicaTelemetry telemetry = ReplicaTelemetry.start(config, lifecycle, connector, calls);
        var _ = new CallFailureLogger(calls, host)) {
      Optional<ServiceAdapters> adapters =
          ServiceAdapters.open(config, telemetry, connector, lifecycle, host);
      if (adapters.isPresent()) {
        Config effective = adapters.get().config();
        ServicePorts ports = DecoratedPorts.of(adapters.get().ports(), effective, host, calls);
        var context = new ReplicaContext(effective, ports, host, telemetry.registry(), lifecycle);
        ReplicaFactory.Result built =
            ReplicaFactory.create(context, telemetry.lateness(), AllFeatures::new);
        Replica replica = built.replica();
        telemetry.attach(replica, built.timer(), adapters.get().clock());
        replica.start();
        WarmUp.startIfUseful(effective, lifecycle, host);
        replica.supervise();
        replica.stop(config.service().shutdownBudget());
      }
    }
    return lifecycle.failed() ? RelayCli.EXIT_FATAL : EXIT_OK;
  }

  /** Names the version and the resources. */
  static String startLine(Config config) {
    return "%s is starting with Kafka %s, delay topic %s, consumer group %s, delay queue %s%s, tick queue %s, table %s%s"
        .formatted(
            new ManifestVersion().getVersion()[0],
            KafkaAdapters.settings(config).bootstrapServers(),
            String.join(" and ", config.topics().inOrder().keySet()),
            config.topics().groupId(),
            config.shortDelay().delayQueue(),
            config.burst().queue().map(", burst queue "::concat).orElse(""),
            config.parking().tickQueue(),
            config.parking().table(),
            config.tier().bucket().map(", bucket "::concat).orElse(""));
  }

  /**
   * Runs the {@link InstallationCheck}.
   *
   * @return 0 if it passes, otherwise 1
   * @throws ConfigurationException if a Kafka client rejects its settings
   */
  @Override
  public int check(Config config, PrintStream out) {
    List<CheckFinding> findings = new ArrayList<>();
    Consumer<CheckFinding> print = finding -> out.println(finding.line());
    checkFindings(config, print.andThen(findings::add))
        .forEach(feature -> out.println(feature.line()));
    out.println(CheckFinding.summary(findings));
    boolean passed = findings.stream().noneMatch(each -> each.kind() == CheckFinding.Kind.PROBLEM);
    return passed ? EXIT_OK : RelayCli.EXIT_INVALID;
  }

  /** Like {@link #check}, but reports the findings, and returns the features that are off. */
  public static List<DisabledFeature> checkFindings(
      Config config, Consumer<CheckFinding> findings) {
    KafkaAdapters.validateSettings(config);
    Config effective = resolveForCheck(config, findings);
    new InstallationCheck(effective, findings).run();
    return DisabledFeature.of(effective);
  }

  /** Returns the settings as they are if the table cannot be read, which the check then reports. */
  private static Config resolveForCheck(Config config, Consumer<CheckFinding> findings) {
    try (var aws =
        AwsResources.create(config.newSkewMonitor(), config, new SimpleMeterRegistry())) {
      SettingsResolver table = InstallationFactory.settingsResolver(aws.table());
      try {
        Config effective = table.resolve(config);
        findings.accept(new CheckFinding(CheckFinding.Kind.FOUND, table.describeChange(effective)));
        return effective;
      } catch (ConfigurationException e) {
        findings.accept(new CheckFinding(CheckFinding.Kind.PROBLEM, messageOf(e)));
        return config;
      }
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return config;
    }
  }

  /**
   * Creates the missing topics, except target topics, and returns 0.
   *
   * @throws ConfigurationException if a topic cannot be created
   */
  @Override
  public int setup(Config config, TopicSetupOptions sizes, PrintStream out) {
    KafkaAdapters.validateSettings(config);
    KafkaAdapters.warnings(config).forEach(warning -> out.println("warning  " + warning));
    try (TopicSetup setup =
        TopicSetup.open(KafkaAdapters.settings(config), Duration.ofSeconds(30))) {
      setup.run(KafkaAdapters.ownTopics(config), sizes).forEach(out::println);
      try (TopicValidator check =
          TopicValidator.open(KafkaAdapters.settings(config), ServiceAdapters.ADMIN_TIMEOUT)) {
        unsafeTopics(check, config).forEach(warning -> out.println("warning  " + warning));
        for (String topic : config.topics().delayTopics()) {
          check.createTimeWarning(topic).ifPresent(warning -> out.println("warning  " + warning));
        }
      }
      return EXIT_OK;
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(messageOf(e), e);
    }
  }

  /** A failed reading must not fail the setup, because the start repeats it. */
  private static List<String> unsafeTopics(TopicValidator check, Config config) {
    try {
      return check.run(KafkaAdapters.ownTopics(config)).faults().stream()
          .filter(fault -> fault.kind() == TopicFault.Kind.UNSAFE_DELAY_TOPIC)
          .map(TopicFault::message)
          .toList();
    } catch (ServiceUnavailableException | ConfigurationException _) {
      return List.of();
    }
  }

  /**
   * Raises the shard count and returns 0.
   *
   * @throws ConfigurationException if the count would decrease, the checkpoint is missing or
   *     invalid, or DynamoDB is unavailable
   */
  @Override
  public int shards(Config config, int shards, PrintStream out) {
    ClockSkewMonitor clock = config.newSkewMonitor();
    try (AwsResources aws = AwsResources.create(clock, config, new SimpleMeterRegistry())) {
      DynamoStores table = aws.table().withRetries();
      CheckpointStore checkpoints =
          config.validating(table.checkpoints(), InstantSource.system(), clock);
      return shards(checkpoints, table.name(), shards, out);
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(messageOf(e), e);
    }
  }

  static int shards(CheckpointStore checkpoints, String table, int shards, PrintStream out) {
    try {
      out.println(describe(new ShardExpander(checkpoints).raise(shards), table));
      return EXIT_OK;
    } catch (InvalidCheckpointException e) {
      throw new ConfigurationException(messageOf(e), e);
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(
          messageOf(e) + "; run the command again to complete the change.", e);
    }
  }

  private static String describe(ShardExpander.ExpansionResult raised, String table) {
    return switch (raised) {
      case ShardExpander.ExpansionResult.Expanded(int before, int now) ->
          "The table %s has %d shards now, up from %d.".formatted(table, now, before);
      case ShardExpander.ExpansionResult.AlreadyAtCount(int shards) ->
          "The table %s has %d shards already.".formatted(table, shards);
      case ShardExpander.ExpansionResult.AlreadyHigher(int current) ->
          throw new ConfigurationException(
              "The table %s has %d shards, and their number cannot be lowered: rows in the shards above would no longer be promoted. Keep the count; an unused shard costs only its reads."
                  .formatted(table, current));
      case ShardExpander.ExpansionResult.NoReplicaYet() ->
          throw new ConfigurationException(
              "The table %s has no frontier: no replica has run on it yet. Start one first."
                  .formatted(table));
      case ShardExpander.ExpansionResult.FrontierMissing(int cursors) ->
          throw new ConfigurationException(
              "The table %s has %d cursors but no frontier. A running replica restores it within seconds; then run this command again."
                  .formatted(table, cursors));
    };
  }

  private static String messageOf(RuntimeException e) {
    return String.valueOf(e.getMessage());
  }
}
