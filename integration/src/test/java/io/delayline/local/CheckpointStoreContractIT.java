package io.delayline.local;

import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.CheckpointStoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the checkpoint store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class CheckpointStoreContractIT extends CheckpointStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected CheckpointStore store() {
    return TABLE.stores().checkpoints();
  }
}
