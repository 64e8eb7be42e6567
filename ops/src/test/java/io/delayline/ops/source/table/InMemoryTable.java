package io.delayline.ops.source.table;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;

/** A table and a bucket that are already open. */
public record InMemoryTable(DynamoStores stores, TableMaintenance maintenance, ObjectStore objects)
    implements Table {

  public static InMemoryTable of(TestTable table, ObjectStore objects) {
    var host = new FakeHost(new ManualClock(Instant.EPOCH));
    var raw = new RawTable(table.client(), table.items().name(), new SimpleMeterRegistry());
    return new InMemoryTable(
        table.storesWithRetries(),
        new DynamoTableMaintenance(raw, host, new BulkRetrier(host)),
        objects);
  }

  @Override
  public boolean isConfigured() {
    return true;
  }

  @Override
  public CheckpointStore checkpoints() {
    return stores.checkpoints();
  }

  @Override
  public Table outlastingOutages() {
    return new InMemoryTable(stores, maintenance, new RetryingObjectStore(objects, objects));
  }
}
