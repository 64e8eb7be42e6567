package io.delayline.dev;

import io.delayline.local.Directories;
import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.console.ConsoleOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code delayline dev}: runs a local environment until Ctrl-C. */
@Command(
    name = "dev",
    description =
        "Runs Delayline locally: a Kafka broker, SQS and DynamoDB emulators, and relay processes."
            + " Sends twelve demo records, and prints deliveries and the relay's warnings until"
            + " Ctrl-C. Pending messages are deleted on exit; logs are kept until the next run"
            + " ends. It needs Node.js 20 with npm, and downloads its DynamoDB emulator once.%n",
    footer = {
      "",
      "The 'route' column is derived from the delay: 'held' in memory up to 2 s, the "
          + "delay 'queue' up to 22 s (15 min with --real-times), otherwise 'parked' in the "
          + "table. A rejected record shows its error code.",
      "",
      "Examples:",
      "  delayline dev",
      "  delayline dev --topic payments --topic refunds:12 --no-demo",
      "  delayline dev --kafka localhost:9092 --topic payments",
      "",
      "To add a topic while it runs: delayline add-topic NAME[:PARTITIONS]",
      "",
      "Exit codes: 1 startup failed, 2 invalid usage, 130 Ctrl-C, 143 SIGTERM."
    })
final class DevCommand implements Callable<Integer> {
  private static final int KAFKA_PORT = 9092;
  private static final int SQS_PORT = 9324;
  private static final int DYNAMO_PORT = 8000;
  private static final int HTTP_PORT = 8080;
  private static final int MAX_REPLICAS = 16;

  @Option(
      names = "--topic",
      paramLabel = "NAME[:PARTITIONS]",
      description =
          "Create this target topic if it is missing, and print its deliveries. Repeatable."
              + " Default partitions: "
              + TopicSpec.DEFAULT_PARTITIONS
              + ".")
  private List<String> topics = List.of();

  @Option(
      names = "--kafka",
      paramLabel = "HOST:PORT",
      description =
          "Use this broker instead of starting one. The relay's topics are created on it, but no"
              + " demo topics or records, and they stay. It refuses a broker that another relay"
              + " uses.")
  private @Nullable String kafka;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      defaultValue = "2",
      description = "Number of relay processes. Default: ${DEFAULT-VALUE}.")
  private int replicas;

  @Option(names = "--no-demo", description = "Send no sample records.")
  private boolean noDemo;

  @Option(
      names = "--real-times",
      description =
          "Use production timing. By default timing is scaled so that a parked record "
              + "arrives within a minute: SHORT_DELAY_MAX=20s (instead of 15m), TICK_PERIOD=5s "
              + "(1m), TICK_VISIBILITY=5s (5m).")
  private boolean realTimes;

  @Option(
      names = "--s3",
      description =
          "Also start an S3 emulator and enable the S3 tier. Replicas use it where it is cheaper,"
              + " such as for a parked record of 20 KB.")
  private boolean s3;

  @Option(
      names = "--kafka-port",
      paramLabel = "P",
      description =
          "Port of the Kafka broker. Default: " + KAFKA_PORT + ", or a free one when it is taken.")
  private @Nullable Integer kafkaPort;

  @Option(
      names = "--sqs-port",
      paramLabel = "P",
      description =
          "Port of the SQS API. Default: " + SQS_PORT + ", or a free one when it is taken.")
  private @Nullable Integer sqsPort;

  @Option(
      names = "--dynamodb-port",
      paramLabel = "P",
      description =
          "Port of the DynamoDB API. Default: " + DYNAMO_PORT + ", or a free one when it is taken.")
  private @Nullable Integer dynamoPort;

  @Option(
      names = "--http-port",
      paramLabel = "P",
      description =
          "HTTP port of the first replica; the others follow. Default: "
              + HTTP_PORT
              + ", or free ones when taken.")
  private @Nullable Integer httpPort;

  @Option(
      names = "--console-port",
      paramLabel = "P",
      description =
          "Port of the web console. Default: "
              + ConsoleOptions.DEFAULT_PORT
              + ", or a free one when it is taken.")
  private @Nullable Integer consolePort;

  @Override
  public Integer call() {
    if (replicas < 1 || replicas > MAX_REPLICAS) {
      throw new IllegalArgumentException(
          "--replicas is " + replicas + "; must be 1 to " + MAX_REPLICAS);
    }
    if (kafka != null && kafkaPort != null) {
      throw new IllegalArgumentException(
          "--kafka uses an existing broker, and --kafka-port starts a new one. Pass only one.");
    }
    var options =
        new DevOptions(
            Optional.ofNullable(kafka).map(ExistingCluster::new),
            topics.stream().map(TopicSpec::parse).toList(),
            !noDemo && kafka == null,
            s3,
            realTimes ? TimingProfile.REAL : TimingProfile.SCALED);
    PortSelector ports = new PortSelector();
    LocalPorts layout =
        new LocalPorts(
            kafka == null ? ports.choose("--kafka-port", kafkaPort, KAFKA_PORT) : 0,
            ports.choose("--sqs-port", sqsPort, SQS_PORT),
            ports.choose("--dynamodb-port", dynamoPort, DYNAMO_PORT),
            ports.chooseRange("--http-port", httpPort, HTTP_PORT, replicas),
            ports.choose("--console-port", consolePort, ConsoleOptions.DEFAULT_PORT));
    new LocalEnvironmentRunner(Directories.local(), layout, options).run();
    return 0;
  }
}
