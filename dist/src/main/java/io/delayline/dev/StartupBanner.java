package io.delayline.dev;

import io.delayline.config.Config;
import io.delayline.local.World;
import io.delayline.local.emulator.SqsEmulator;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Prints the local environment's endpoints and example commands.
 *
 * @param http one URI per replica
 * @param logs directory of the replicas' logs
 * @param replicaCommand a command that starts another replica
 */
record StartupBanner(
    World world,
    DevOptions options,
    List<URI> http,
    URI console,
    Path logs,
    String replicaCommand) {
  void print(Config.TopicSettings topics, Duration startTime) {
    System.out.printf("Up after %.1f s.%n%n", startTime.toMillis() / 1000.0);
    printServices(topics);
    for (int i = 0; i < http.size(); i++) {
      System.out.println(
          "  replica " + (i + 1) + "  " + http.get(i) + "/api/status  /metrics  /health/ready");
    }
    System.out.println("  logs       " + logs.resolve("replica-*.log"));
    System.out.println();
    System.out.println("  console  " + console);
    System.out.println();
    System.out.println("From another terminal:");
    String target = options.targets().stream().findFirst().orElse("payments");
    printExample(
        "localstack/launch ",
        "add-topic " + (options.targets().contains("payments") ? "refunds" : "payments"));
    printExample("localstack/", "send " + target + " --for 5s --value 'hello'");
    printExample("localstack/", "watch " + target);
    printExample("ops/", "backlog");
    System.out.println("To start another replica:");
    System.out.println("  " + replicaCommand);
    System.out.println();
    System.out.println("Pending messages are deleted on exit. Press Ctrl-C to stop.");
    System.out.println();
  }

  /** Names the broker, so that the command reaches this environment even if others are running. */
  private void printExample(String scriptDirectory, String arguments) {
    // The installed launcher sets this property. A checkout has one script per command instead.
    String launcher = System.getProperty("delayline.command");
    String prefix = launcher == null ? scriptDirectory : launcher + " ";
    System.out.println("  " + prefix + arguments + " --bootstrap " + world.bootstrap());
  }

  private void printServices(Config.TopicSettings topics) {
    System.out.println("  Kafka      " + world.bootstrap());
    System.out.println(
        (topics.delayTopics().size() == 1
                ? "             delay topic "
                : "             delay topics ")
            + String.join(" and ", topics.delayTopics())
            + ", dead letters "
            + String.join(" and ", new TreeSet<>(topics.deadLetterTopics()))
            + ", targets "
            + (options.targets().isEmpty()
                ? "your existing topics"
                : String.join(", ", options.targets())));
    System.out.println(
        "  SQS        "
            + world.sqs().endpoint()
            + " (region "
            + SqsEmulator.REGION
            + ", any credentials), queues "
            + World.DELAY_QUEUE
            + " and "
            + World.TICK_QUEUE);
    System.out.println(
        "  DynamoDB   " + world.dynamo().endpoint() + " (likewise), table " + World.TABLE);
    if (options.s3()) {
      System.out.printf(
          "  S3         %s (access key and secret '%s'), bucket %s%n",
          world.s3().endpoint(),
          world.environment().get("AWS_ACCESS_KEY_ID"),
          LocalEnvironmentRunner.BUCKET);
    }
  }
}
