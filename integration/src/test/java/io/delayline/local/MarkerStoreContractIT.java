package io.delayline.local;

import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.MarkerStoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the cancel marker store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class MarkerStoreContractIT extends MarkerStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected MarkerStore store() {
    return TABLE.stores().markerStore();
  }
}
