package io.delayline.ops.source.table;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.adapter.aws.sqs.QueueAttributes;
import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.config.Config;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.source.QueueDepth;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.resilience.ResilientObjectStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** The AWS clients of a command. Each is created on first use. Thread-safe. */
public final class AwsClients implements AutoCloseable {
  private final Config config;
  private final ClockSkewMonitor clock;
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private final Lazy<DynamoClients> dynamo;
  private final Lazy<SqsClients> sqs;
  private final Lazy<S3ObjectStore> objects;
  private final Supplier<ObjectStore> retriedObjects;

  public AwsClients(Config config) {
    this.config = config;
    this.clock = config.newSkewMonitor();
    this.dynamo = new Lazy<>(() -> DynamoClients.create(clock, ConcurrentReads.MAX_READS));
    this.sqs =
        new Lazy<>(() -> SqsClients.create(clock, /* maxPolls= */ 0, ConcurrentReads.MAX_READS));
    this.objects = new Lazy<>(() -> S3ObjectStore.create(clock, metrics));
    this.retriedObjects =
        new Lazy<>(() ->
            new ResilientObjectStore(objects.get(), _ -> ResourceCaller.unmonitored(Host.real())));
  }

  public Table table(String name) {
    Supplier<DynamoStores> plain = new Lazy<>(() -> DynamoStores.open(dynamo.get(), name, metrics));
    return new DynamoTable(
        name,
        plain,
        DynamoStores::withRetries,
        retriedObjects,
        new Lazy<>(() -> new DynamoTableMaintenance(dynamo.get(), name, metrics)));
  }

  public DelayQueue delayQueue() {
    return SqsDelayQueue.open(sqs.get(), config.shortDelay().delayQueue(), metrics);
  }

  /**
   * Reads a queue's counts without receiving any message.
   *
   * @param queue a queue name or URL
   */
  public QueueDepth depthOf(String queue) {
    var attributes = QueueAttributes.fetch(sqs.get(), metrics, queue);
    return new QueueDepth(
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED).orElse(0),
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES).orElse(0),
        attributes.number(QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE).orElse(0));
  }

  /** Returns the meters that count the calls and capacity units. */
  public MeterRegistry metrics() {
    return metrics;
  }

  @Override
  public void close() {
    dynamo.ifPresent(DynamoClients::close);
    sqs.ifPresent(SqsClients::close);
    objects.ifPresent(S3ObjectStore::close);
  }

  private final class DynamoTable implements Table {
    private final String name;
    private final Supplier<DynamoStores> plain;
    private final Supplier<DynamoStores> stores;
    private final Supplier<ObjectStore> bucket;
    private final Supplier<TableMaintenance> maintenance;

    DynamoTable(
        String name,
        Supplier<DynamoStores> plain,
        UnaryOperator<DynamoStores> retries,
        Supplier<ObjectStore> bucket,
        Supplier<TableMaintenance> maintenance) {
      this.maintenance = maintenance;
      this.bucket = bucket;
      this.name = name;
      this.plain = plain;
      this.stores = new Lazy<>(() -> retries.apply(plain.get()));
    }

    @Override
    public boolean isConfigured() {
      return AwsClientFactory.hasConfiguredRegion();
    }

    @Override
    public DynamoStores stores() {
      return stores.get();
    }

    @Override
    public CheckpointStore checkpoints() {
      return config.validating(stores().checkpoints(), InstantSource.system(), clock);
    }

    @Override
    public TableMaintenance maintenance() {
      return maintenance.get();
    }

    @Override
    public ObjectStore objects() {
      return bucket.get();
    }

    @Override
    public Table outlastingOutages() {
      return new DynamoTable(
          name,
          plain,
          each -> each.through(() -> new BulkCaller(BulkRetrier.SHARED)),
          () -> new RetryingObjectStore(objects.get(), retriedObjects.get()),
          maintenance);
    }
  }
}
