package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TableMaintenance;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;

/** The installation's table, or a restored copy of it. */
public record RecoveryTable(DynamoStores stores, TableMaintenance maintenance) {
  /** Returns the table as a recovery needs it: each call succeeds or throws, after long retries. */
  public static RecoveryTable retrying(DynamoStores stores, TableMaintenance maintenance) {
    return new RecoveryTable(
        new DynamoStores(
            stores.name(),
            RetryingPort.of(ParkedStore.class, stores.parkedStore()),
            RetryingPort.of(ChunkStore.class, stores.chunkStore()),
            RetryingPort.of(MarkerStore.class, stores.markerStore()),
            RetryingPort.of(SeriesStore.class, stores.idIndex()),
            RetryingPort.of(CheckpointStore.class, stores.checkpoints()),
            RetryingPort.of(BacklogStore.class, stores.backlog()),
            RetryingPort.of(PurgeStore.class, stores.purges()),
            RetryingPort.of(JournalStore.class, stores.journal()),
            stores.warnings()),
        maintenance);
  }
}
