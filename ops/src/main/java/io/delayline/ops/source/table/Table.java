package io.delayline.ops.source.table;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.runtime.ConfigurationException;

/**
 * A DynamoDB table, and the S3 objects that its rows refer to. Each part connects on first use, and
 * then throws {@link ConfigurationException} if the table is missing or access is denied, and
 * {@link ServiceUnavailableException} if the service is unavailable. Thread-safe.
 */
public interface Table {

  /** False if no AWS region is set, as for a sender who has only Kafka. */
  boolean isConfigured();

  DynamoStores stores();

  /** Returns the checkpoint store, with the plausibility checks that replicas apply. */
  CheckpointStore checkpoints();

  TableMaintenance maintenance();

  ObjectStore objects();

  /** Returns the same table, whose stores and reads of S3 outlast an outage of minutes. */
  Table outlastingOutages();
}
