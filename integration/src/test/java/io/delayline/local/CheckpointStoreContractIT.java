package io.delayline.local;

import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.CheckpointStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the checkpoint store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class CheckpointStoreContractIT extends CheckpointStoreContract {
  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  private CheckpointStore control;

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
    control = tables.create().checkpoints();
  }

  @Override
  protected CheckpointStore checkpoints() {
    return control;
  }
}
