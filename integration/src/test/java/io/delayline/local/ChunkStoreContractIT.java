package io.delayline.local;

import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.ChunkStoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the chunk store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class ChunkStoreContractIT extends ChunkStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected ChunkStore store() {
    return TABLE.stores().chunkStore();
  }

  @Override
  @Test
  @SuppressWarnings("JUnitMethodInvoked") // adds a precondition to the inherited test
  protected void acceptsAMaximumSizeChunk() {
    EmulatorCapability.FULL_ITEMS.assume();
    super.acceptsAMaximumSizeChunk();
  }
}
