package io.delayline.local;

import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.ChunkStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the chunk store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class ChunkStoreContractIT extends ChunkStoreContract {
  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  private ChunkStore store;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @BeforeEach
  void freshTable() {
    store = tables.create().chunkStore();
  }

  @Override
  protected ChunkStore store() {
    return store;
  }

  @Override
  @Test
  @SuppressWarnings("JUnitMethodInvoked") // adds a precondition to the inherited test
  protected void acceptsAMaximumSizeChunk() {
    EmulatorCapability.FULL_ITEMS.assume();
    super.acceptsAMaximumSizeChunk();
  }
}
