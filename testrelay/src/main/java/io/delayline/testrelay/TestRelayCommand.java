package io.delayline.testrelay;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.cli.ProcessInput;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code delayline test-relay}: runs a relay for application tests until it is stopped. */
@Command(
    name = "test-relay",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs a relay for application tests, with a clock that the test can advance. It needs only"
            + " a Kafka broker, takes a replica's settings, and keeps messages in memory. It"
            + " delivers early by design, so it refuses a cluster that a real relay uses.%n",
    footer = {
      "",
      "Routes, which return JSON and have no authentication:",
      "  POST /clock/advance?by=3d  Read all acknowledged records, move the clock, and",
      "                             wait until Kafka has what is due. 0s only waits.",
      "  POST /clock/advance?to=2040-01-01T09:00:00Z  The same, to a future time.",
      "  GET  /clock                Read the clock. It keeps running between advances.",
      "  POST /reset                Drop all messages, series, cancels and purges, and",
      "                             return to real time. Kafka keeps its records.",
      "  POST /reset?replayFrom=TIME&replayTo=TIME  Reset, then read the records of",
      "                             that range of real time again, as if it ended now.",
      "  POST /purges/add?topic=orders&writtenFrom=1h&writtenTo=now",
      "  GET  /purges",
      "  POST /purges/undo?id=ID    Purges use the test clock and apply at once.",
      "A failure has the status 400, 403, 409 or 503, and its cause in \"error\".",
      "",
      "Send records after GET /clock succeeds; earlier ones are ignored unless they are"
          + " replayed. Let the producer set timestamps: delays then count from the test clock."
          + " A message that is due within DELAYLINE_CANCEL_WINDOW cannot"
          + " be cancelled.",
      "",
      "An advance passes each due time in order, so nothing expires because of it. It may pass"
          + " 100,000 occurrences with 1 GiB in all. It does not wait for your consumers, so"
          + " advance once for each step of a retry policy.",
      "",
      "Missing delay, dead-letter and events topics are created with one partition. A message"
          + " for a missing target is listed in \"waitingForTopics\", and is dead-lettered after"
          + " DELAYLINE_TARGET_GRACE. Test relays that share a broker each need their own"
          + " DELAYLINE_TOPIC.",
      "",
      "Unlike a real relay, it delivers in order and almost never twice, a stop is in time for"
          + " the next occurrence, and each occurrence waits for a missing target on its own."
          + " Delivered records have real timestamps; their delayed-* headers and the events use"
          + " the test clock. It has no parked and promoted events, metrics or console, and"
          + " does not answer find or pending.",
      "",
      "Example:",
      "  delayline test-relay --bootstrap localhost:9092 --port 8080 --topic orders",
      "",
      "Exit codes: 1 startup failed, 2 invalid usage, 130 Ctrl-C, 143 SIGTERM."
    })
final class TestRelayCommand implements Callable<Integer> {
  private static final int MAX_PORT = 65_535;

  @Option(
      names = "--bootstrap",
      paramLabel = "HOST:PORT",
      description = "The test's Kafka broker. Default: DELAYLINE_KAFKA_BOOTSTRAP_SERVERS.")
  private @Nullable String bootstrap;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "0 selects a free port. Default: DELAYLINE_HTTP_PORT, or 8080.")
  private @Nullable Integer port;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description = "The address to listen on. Default: loopback. In a container, use 0.0.0.0.")
  private InetAddress bind = InetAddress.getLoopbackAddress();

  @Option(
      names = "--topic",
      paramLabel = "NAME[:PARTITIONS]",
      description =
          "A target topic to create if it is missing. Default: one partition. Repeatable.")
  private List<String> topics = new ArrayList<>();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The relay's configuration file. DELAYLINE_* variables take precedence.")
  private @Nullable Path file;

  @Option(
      names = "--stop-on-eof",
      description = "Stop when standard input closes, as it does when a parent process is killed.")
  private boolean stopOnEof;

  @Override
  public Integer call() throws InterruptedException {
    if (port != null && (port < 0 || port > MAX_PORT)) {
      throw new IllegalArgumentException("--port is " + port + "; expected 0 to " + MAX_PORT + ".");
    }
    if (stopOnEof) {
      Thread.ofPlatform().name("stdin").daemon().start(TestRelayCommand::exitOnEof);
    }
    Config config = readConfig();
    List<TopicSpec> targets = topics.stream().map(TestRelayCommand::parseTopic).toList();
    for (TopicSpec target : targets) {
      new DelayTopicSelector(config)
          .rejection(target.name())
          .ifPresent(rejection -> {
            throw new IllegalArgumentException(
                "--topic is not a valid target: " + rejection.detail());
          });
    }
    var address =
        new InetSocketAddress(bind, Objects.requireNonNullElse(port, config.service().httpPort()));
    try (var server = new TestRelayServer(config, address, targets, TestRelayCommand::warn)) {
      // The client's JUnit extension waits for this line.
      System.out.println("The test relay is ready at " + server.uri());
      server.run();
    }
    return 0;
  }

  /** With one partition, a test reads the records in the order of their delivery. */
  private static TopicSpec parseTopic(String text) {
    return TopicSpec.parse(text.contains(":") ? text : text + ":1");
  }

  private Config readConfig() {
    Map<String, String> environment = new HashMap<>(ProcessInput.environment());
    if (bootstrap != null) {
      environment.put(BOOTSTRAP_SERVERS, bootstrap);
    }
    ConfigSources sources = ConfigSources.load(Optional.ofNullable(file), environment);
    sources.warnings().forEach(TestRelayCommand::warn);
    if (!sources.settings().containsKey(BOOTSTRAP_SERVERS)) {
      throw new IllegalArgumentException(
          "The test relay needs a Kafka broker. Pass its address with --bootstrap HOST:PORT.");
    }
    return new ConfigReader(Runtime.getRuntime().maxMemory(), KafkaSettings::lockReason)
        .read(sources.settings());
  }

  private static void warn(String warning) {
    System.err.println("warning  " + TerminalText.line(warning, 2_000));
  }

  private static void exitOnEof() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      warn("Standard input cannot be read, so the test relay stops: " + e.getMessage());
    }
    System.exit(0);
  }
}
