package io.delayline.testkit;

import io.delayline.local.LocalAwsResources;
import io.delayline.local.Ports;
import io.delayline.local.Queues;
import io.delayline.local.Tables;
import io.delayline.local.emulator.DynamoDbEmulator;
import io.delayline.local.emulator.SqsEmulator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs a {@link DeploymentSmokeCheck} and a {@link GroupMembersCheck} against a broker that {@code
 * localstack/check-kafka} has started, with the embedded SQS and DynamoDB.
 */
public final class BrokerSmokeCheck {
  private BrokerSmokeCheck() {}

  /** Takes the broker's address and a directory for logs. Exits with 0 if the trial passed. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[1]);
    boolean passed;
    try (SqsEmulator sqs = SqsEmulator.start(Ports.free());
        DynamoDbEmulator dynamo =
            DynamoDbEmulator.start(Ports.free(), directory.resolve("dynamodb.log"))) {
      LocalAwsResources.create(new Queues(sqs.endpoint()), new Tables(dynamo.endpoint()));
      Map<String, String> environment =
          Map.of(
              "DELAYLINE_CANCEL", // GroupMembersCheck turns it on.
              "off",
              "AWS_REGION",
              SqsEmulator.REGION,
              "AWS_ENDPOINT_URL_SQS",
              sqs.endpoint().toString(),
              "AWS_ENDPOINT_URL_DYNAMODB",
              dynamo.endpoint().toString(),
              "AWS_ACCESS_KEY_ID",
              "test",
              "AWS_SECRET_ACCESS_KEY",
              "test");
      passed = new DeploymentSmokeCheck(environment, arguments[0], directory).passes();
      if (passed) {
        new GroupMembersCheck(environment, arguments[0], directory).run();
      }
    }
    System.exit(passed ? 0 : 1);
  }
}
