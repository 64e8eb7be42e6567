package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.TableMaintenance;
import java.util.function.Supplier;

/** The installation's table, or a restored copy of it. */
public record RecoveryTable(DynamoStores stores, TableMaintenance maintenance) {
  /** Opens a table with the same long retries that its calls get. */
  public static RecoveryTable open(Supplier<DynamoStores> opener, TableMaintenance maintenance) {
    return retrying(BulkRetrier.SHARED.get(opener), maintenance);
  }

  /** Returns the table as a recovery needs it: each call succeeds or throws, after long retries. */
  public static RecoveryTable retrying(DynamoStores stores, TableMaintenance maintenance) {
    return new RecoveryTable(stores.through(() -> new BulkCaller(BulkRetrier.SHARED)), maintenance);
  }
}
