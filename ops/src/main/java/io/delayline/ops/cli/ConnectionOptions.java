package io.delayline.ops.cli;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.cli.ProcessInput;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.ops.base.EnvironmentDiscoveryFile;
import io.delayline.ops.wiring.InstallationPorts;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that select an installation. Options override environment variables, which override
 * the configuration file. If none of them names an installation, a running local environment is
 * used.
 */
final class ConnectionOptions {
  /** The system property that lists the directories of local environments. The launchers set it. */
  private static final String DISCOVERY_PATH = "delayline.discovery.path";

  private static final Pattern INSTALLATION_VARIABLE =
      Pattern.compile(BOOTSTRAP_SERVERS + "|DELAYLINE_(TABLE|\\w+_QUEUE)|AWS_ENDPOINT_URL\\w*");

  @Option(
      names = "--config",
      paramLabel = "FILE",
      order = 100,
      description =
          "The relay's settings, as NAME=VALUE lines. DELAYLINE_* and AWS_* variables override"
              + " them.")
  private @Nullable Path file;

  @Option(
      names = "--bootstrap",
      paramLabel = "HOST:PORT",
      order = 101,
      description =
          "Kafka bootstrap servers. Default: from the settings, or else the running local"
              + " environment.")
  private @Nullable String bootstrap;

  @Option(
      names = "--region",
      paramLabel = "REGION",
      order = 102,
      description = "The AWS region. Default: AWS_REGION.")
  private @Nullable String region;

  private boolean defaultsToLocal = true;

  /** Uses a local environment only if {@code --bootstrap} names it. */
  ConnectionOptions withoutLocalDefault() {
    defaultsToLocal = false;
    return this;
  }

  /** Reads the settings and validates them as a replica with this JVM's heap would. */
  Config readRelayConfig() {
    ConfigSources sources = loadSources();
    sources.configureAwsSdk();
    return new ConfigReader(Runtime.getRuntime().maxMemory(), KafkaSettings::lockReason)
        .read(sources.settings());
  }

  InstallationPorts open() {
    return InstallationPorts.open(loadSources());
  }

  /** Lists the settings that {@link #open} uses. */
  EffectiveSettings effectiveSettings() {
    EffectiveSettings settings = new EffectiveSettings();
    Optional<Map<String, String>> local = selectLocal(System.getenv(), runningEnvironments());
    if (local.isPresent()) {
      settings.addVariables("local environment", local.get());
      return settings;
    }
    if (file != null) {
      settings.addFile(file);
    }
    settings.addVariables("environment", ProcessInput.environment());
    if (bootstrap != null) {
      settings.addVariables("option --bootstrap", Map.of(BOOTSTRAP_SERVERS, bootstrap));
    }
    if (region != null) {
      settings.addVariables("option --region", Map.of("AWS_REGION", region));
    }
    return settings;
  }

  private ConfigSources loadSources() {
    ConfigSources sources = ConfigSources.load(Optional.ofNullable(file), selectInstallation());
    sources.warnings().forEach(warning -> System.err.println("warning  " + warning));
    return sources;
  }

  /** Points the AWS SDK at the installation, and returns its environment variables. */
  private Map<String, String> selectInstallation() {
    Map<String, String> environment = new HashMap<>(ProcessInput.environment());
    Optional<Map<String, String>> local = selectLocal(environment, runningEnvironments());
    if (local.isPresent()) {
      if (bootstrap == null
          && (environment.containsKey("AWS_PROFILE") || environment.containsKey("AWS_REGION"))) {
        System.err.println("Using the local environment. To use AWS, pass --config or --region.");
      }
      ignoredVariablesWarning(environment, local.get()).ifPresent(System.err::println);
      ConfigSources.configureAwsSdk(local.get());
      return local.get();
    }
    if (bootstrap != null) {
      environment.put(BOOTSTRAP_SERVERS, bootstrap);
    }
    if (region != null) {
      ConfigSources.configureAwsSdk(Map.of("AWS_REGION", region));
    }
    return environment;
  }

  /** Names the shell's settings that differ from those of the local environment. */
  static Optional<String> ignoredVariablesWarning(
      Map<String, String> shell, Map<String, String> local) {
    return shell.entrySet().stream()
        .filter(each ->
            each.getKey().matches("DELAYLINE_\\w+")
                && !each.getValue().equals(local.get(each.getKey())))
        .map(Map.Entry::getKey)
        .sorted()
        .reduce((names, next) -> names + ", " + next)
        .map(names ->
            "warning  The command uses the local environment's settings, and ignores "
                + names
                + ".");
  }

  /** Returns the settings of the local environment that the user means, if any. */
  Optional<Map<String, String>> selectLocal(
      Map<String, String> environment, Stream<Map<String, String>> running) {
    if (file != null || region != null) {
      return Optional.empty();
    }
    if (bootstrap != null) {
      String address = normalize(bootstrap);
      return running
          .filter(
              settings -> address.equals(normalize(settings.getOrDefault(BOOTSTRAP_SERVERS, ""))))
          .findFirst();
    }
    boolean configured =
        environment.keySet().stream().anyMatch(INSTALLATION_VARIABLE.asMatchPredicate());
    return defaultsToLocal && !configured ? running.findFirst() : Optional.empty();
  }

  /**
   * Whether the AWS SDK points at a running local environment. Call this after reading settings.
   */
  boolean usesEmulators() {
    String variable = "AWS_ENDPOINT_URL_DYNAMODB";
    String endpoint = System.getProperty("aws.endpointUrlDynamoDb", System.getenv(variable));
    return endpoint != null
        && runningEnvironments().anyMatch(settings -> endpoint.equals(settings.get(variable)));
  }

  private static String normalize(String address) {
    return address.replace("localhost:", "127.0.0.1:");
  }

  private static Stream<Map<String, String>> runningEnvironments() {
    return Stream.ofNullable(System.getProperty(DISCOVERY_PATH))
        .flatMap(Pattern.compile(File.pathSeparator)::splitAsStream)
        .map(Path::of)
        .flatMap(EnvironmentDiscoveryFile::running);
  }
}
