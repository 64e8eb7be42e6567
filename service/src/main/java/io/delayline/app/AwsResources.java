package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.config.Config;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Tuning;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;

/**
 * Owns the AWS clients and opens the configured queues and table.
 *
 * <p>Opening a resource throws {@link io.delayline.runtime.ConfigurationException} if retrying
 * cannot help, and {@link io.delayline.model.ServiceUnavailableException} otherwise.
 */
public record AwsResources(
    SqsClients sqs,
    DynamoClients dynamo,
    Optional<S3ObjectStore> s3,
    Config config,
    MeterRegistry registry)
    implements AutoCloseable {
  /**
   * Connections to each service, besides the long polls. They are opened on demand. The limit
   * exceeds the sum of the stages' concurrency limits, so a backfill cannot starve an urgent call.
   */
  private static final int MAX_CONNECTIONS = 448;

  /** Builds the clients without calling SQS or DynamoDB. */
  public static AwsResources create(ClockSkewMonitor clock, Config config, MeterRegistry registry) {
    int queues = config.burst().queue().isPresent() ? 2 : 1;
    return new AwsResources(
        SqsClients.create(
            clock, queues * (Tuning.RECEIVERS + Tuning.STANDBY_RECEIVERS), MAX_CONNECTIONS),
        DynamoClients.create(clock, MAX_CONNECTIONS),
        config.tier().bucket().map(_ -> S3ObjectStore.create(clock, registry)),
        config,
        registry);
  }

  public SqsDelayQueue delayQueue() {
    return SqsDelayQueue.open(sqs, config.shortDelay().delayQueue(), registry);
  }

  /** Call it only if a burst queue is configured. */
  public SqsDelayQueue burstQueue() {
    return SqsDelayQueue.open(sqs, config.burst().queue().orElseThrow(), registry);
  }

  public SqsTickQueue tickQueue() {
    return SqsTickQueue.open(sqs, config.parking().tickQueue(), registry);
  }

  /** The bucket is not probed, because a replica must start during an S3 outage. */
  public ObjectStore objects() {
    return s3.isPresent() ? s3.get() : ObjectStore.NONE;
  }

  public DynamoStores table() {
    return DynamoStores.open(dynamo, config.parking().table(), registry);
  }

  @Override
  public void close() {
    sqs.close();
    dynamo.close();
    s3.ifPresent(S3ObjectStore::close);
  }
}
