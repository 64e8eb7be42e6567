package io.delayline.adapter.aws.sqs;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Duration;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Owns the two SQS SDK clients, which both queues share. Long polls have their own connection pool,
 * so that they cannot starve sends and deletes.
 */
public final class SqsClients implements AutoCloseable {
  /** The maximum long-poll wait of SQS. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(20);

  /** The tick queue needs one connection in addition to those of the delay queue. */
  private static final int TICK_POLLS = 1;

  private final AwsClientFactory clientFactory;
  private final SqsClient polls;
  private final SqsClient calls;

  private SqsClients(AwsClientFactory clientFactory, SqsClient polls, SqsClient calls) {
    this.clientFactory = clientFactory;
    this.polls = polls;
    this.calls = calls;
  }

  /**
   * Creates the clients without calling SQS.
   *
   * @param maxPolls the maximum number of concurrent receives from the delay queue
   * @param maxCalls the maximum number of other concurrent calls
   * @throws io.delayline.runtime.ConfigurationException if the region or the credentials are
   *     missing
   */
  public static SqsClients create(ClockSkewMonitor skewMonitor, int maxPolls, int maxCalls) {
    AwsClientFactory clientFactory = AwsClientFactory.fromEnvironment();
    Duration poll = MAX_WAIT.plus(AwsClientLimits.CALL_TIMEOUT);
    AwsClientLimits polling = new AwsClientLimits(maxPolls + TICK_POLLS, poll);
    return new SqsClients(
        clientFactory,
        clientFactory.client(SqsClient.builder(), skewMonitor, polling),
        clientFactory.client(
            SqsClient.builder(), skewMonitor, AwsClientLimits.withDefaultTimeouts(maxCalls)));
  }

  SqsClient polls() {
    return polls;
  }

  SqsClient calls() {
    return calls;
  }

  String region() {
    return clientFactory.region();
  }

  @Override
  public void close() {
    polls.close();
    calls.close();
    clientFactory.close();
  }
}
