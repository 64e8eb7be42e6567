package io.delayline.loadtest.capacity;

import picocli.CommandLine.Option;

/** Command-line options for the {@link AwsBillingChoices}. */
final class AwsBillingOptions {
  @Option(names = "--s3", description = "Uses the S3 tier wherever the relay would.")
  private boolean s3;

  @Option(
      names = "--provisioned",
      description = "Prices the table as provisioned capacity at 70 %% utilization.")
  private boolean provisioned;

  @Option(
      names = "--route",
      paramLabel = "ROUTE",
      description =
          "How tasks reach AWS: nat (the default), gateway (endpoints for S3 and DynamoDB),"
              + " endpoints (also one for SQS) or public (no traffic charge).")
  private NetworkRoute route = AwsBillingChoices.DEFAULT.route();

  @Option(
      names = "--queue-message-bytes",
      paramLabel = "BYTES",
      description =
          "The delay queue's message size limit, which decides when a record is stored in chunks"
              + " (${DEFAULT-VALUE}).")
  private int queueMessageBytes = AwsBillingChoices.DEFAULT.queueMessageBytes();

  @Option(
      names = "--own-zone",
      description = "Tasks fetch from a broker in their own zone, which the cluster must allow.")
  private boolean ownZone;

  AwsBillingChoices setup() {
    return new AwsBillingChoices(s3, provisioned, route, queueMessageBytes, ownZone);
  }
}
