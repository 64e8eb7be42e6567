package io.delayline.ops.recovery;

import java.util.function.Supplier;
import io.delayline.resilience.BulkRetrier;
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
  /** Opens a table with the same long retries that its calls get. */
public static RecoveryTable open(Supplier<DynamoStores> opener, TableMaintenance maintenance) {
return retrying(BulkRetrier.SHARED.get(opener), maintenance);
}

/** Returns the table as a recovery needs it: each call succeeds or throws, after long retries. */
  public static RecoveryTable retrying(DynamoStores stores, TableMaintenance maintenance) {
    return new RecoveryTable(
        stores.through(() -> new BulkCaller(BulkRetrier.SHARED)),
        maintenance);
  }
}
