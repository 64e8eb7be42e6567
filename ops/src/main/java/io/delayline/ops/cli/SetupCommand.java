package io.delayline.ops.cli;

import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.app.InstallationFactory;
import io.delayline.config.Config;
import io.delayline.feature.installation.ChangeAcceptance;
import io.delayline.feature.installation.Pause;
import io.delayline.model.PrintableText;
import io.delayline.ops.action.setup.AwsSetup;
import io.delayline.ops.action.setup.BucketReferences;
import io.delayline.ops.action.setup.OwnTopicSetup;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline setup}: creates the missing topics and, on request, AWS resources. */
@Command(
    name = "setup",
    description =
        "Creates the missing delay, dead-letter and events topics. Without --accept-change, it"
            + " never changes anything that exists, so it can run before every deployment.%n",
    footer =
        """

        --aws needs, for the resources that the settings name:
          sqs       CreateQueue, GetQueueUrl, GetQueueAttributes
          dynamodb  CreateTable, DescribeTable, UpdateTimeToLive, DescribeTimeToLive,
                    UpdateContinuousBackups
          s3        CreateBucket, ListBucket, PutLifecycleConfiguration,
                    GetLifecycleConfiguration, PutBucketPolicy

        Example: delayline setup --aws --partitions 16 --replication 3

        Exit codes: 0 success, 1 failure, 2 invalid usage.\
        """)
final class SetupCommand implements Callable<Integer> {
  @Option(
      names = "--aws",
      description =
          "Also create the missing queues, table and bucket as Terraform would, but no alarms"
              + " and no IAM role. The table gets deletion protection.")
  private boolean aws;

  @Option(
      names = "--accept-change",
      description =
          "Let replicas start with another Kafka cluster, consumer group or table, or without a"
              + " former queue, delay topic or bucket. It copies the offsets to a new group, and"
              + " fails if the former replicas are in the way or waiting messages would be lost.")
  private boolean acceptsChange;

  @Mixin private TopicSetupArguments topics = new TopicSetupArguments();

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() throws InterruptedException {
    TopicSetupOptions options = topics.toOptions();
    Config config = connection.readRelayConfig();
    if (aws) {
      try (var _ = ProgressReporter.start("Creating AWS resources")) {
        AwsSetup.run(config, SetupCommand::print);
      }
    }
    try (var _ = ProgressReporter.start("Creating topics")) {
      OwnTopicSetup.run(config, options, System.out);
    }
    if (acceptsChange) {
      try (var _ = ProgressReporter.start("Checking the change");
          InstallationPorts ports = connection.open()) {
        var search = new BucketReferences(ports.table().maintenance());
        InstallationFactory.examine(
            config,
            own ->
                new ChangeAcceptance(
                        own,
                        search::lastDue,
                        SetupCommand::print,
                        InstantSource.system(),
                        Pause.real())
                    .run());
      }
    }
    return 0;
  }

  private static void print(String line) {
    System.out.println(PrintableText.sanitize(line, 2_000));
  }
}
