package io.delayline.loadtest.cli;

import io.delayline.loadtest.deployment.LoadTestKafkaClients;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.MonitoredReplica;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.local.drill.DelayQueueProbe;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Command-line options that describe the deployment under test. */
final class RelayOptions {
  private static final String PREFIX = "DELAYLINE_";
  private static final String SDK_PREFIX = "AWS_";

  @Option(
      names = "--target",
      paramLabel = "TOPIC",
      description =
          "Target topic; repeatable. With --bootstrap it must exist, and its consumers must"
              + " tolerate test records.")
  private List<String> targets = new ArrayList<>();

  @Option(names = "--topic", paramLabel = "TOPIC", description = "The delay topic. Default: delay.")
  private String topic = "delay";

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "The relays' consumer group. Default: delayline.")
  private String group = "delayline";

  @Option(
      names = "--metrics",
      paramLabel = "URL",
      description =
          "The /metrics URL of a relay, for backlog and cost figures. Repeat it for every relay, or"
              + " the cost is incomplete.")
  private List<URI> metrics = new ArrayList<>();

  @Option(
      names = "--queue",
      paramLabel = "NAME",
      description =
          "The delay queue, to sample its depth. Uses the standard AWS SDK configuration, such as"
              + " AWS_REGION.")
  private @Nullable String queue;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "With --local: the number of relays. Default: 1.")
  private int replicas = 1;

  @Option(
      names = "--relay",
      paramLabel = "KEY=VALUE",
      description =
          "With --local: a relay setting, such as SHORT_DELAY_MAX=20s, or an AWS SDK variable;"
              + " repeatable.")
  private Map<String, String> settings = new TreeMap<>();

  @Option(
      names = "--s3",
      description = "With --local: starts an S3 emulator and turns the S3 tier on.")
  private boolean s3;

  boolean usesS3() {
    return s3;
  }

  SystemUnderTest existingDeployment(LoadTestKafkaClients cluster) {
    if (targets.isEmpty()) {
      throw new IllegalArgumentException("Specify a target topic with --target");
    }
    return new SystemUnderTest(
        cluster,
        new SystemUnderTest.KafkaResources(topic, topic + ".dlt", targets, group),
        metrics.stream().map(MonitoredReplica::at).toList(),
        queue == null ? () -> 0 : messagesIn(queue));
  }

  private static LongSupplier messagesIn(String queue) {
    SqsClient client = SqsClient.create();
    String url = client.getQueueUrl(request -> request.queueName(queue)).queueUrl();
    return new DelayQueueProbe(client, url)::messages;
  }

  int replicas() {
    if (replicas < 1) {
      throw new IllegalArgumentException("--replicas is " + replicas + "; it must be at least 1");
    }
    return replicas;
  }

  /** Creates a local deployment without starting replicas. */
  TestDeployment localDeployment(LocalTestbed testbed) {
    Map<String, String> environment = new TreeMap<>();
    if (s3) {
      environment.putAll(testbed.world().s3().createBucket("run"));
    }
    settings.forEach((key, value) -> environment.put(variable(key), value));
    return new TestDeployment(
        testbed, "run", environment, targets.isEmpty() ? List.of("target") : targets);
  }

  private static String variable(String key) {
    return key.startsWith(PREFIX) || key.startsWith(SDK_PREFIX) ? key : PREFIX + key;
  }
}
