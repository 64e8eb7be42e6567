package io.delayline.feature.purge;

import io.delayline.feature.events.LifecycleEventRecorder;

class InMemoryPurgeStoreTest extends PurgeStoreContract {
  private final PurgeStore store = new InMemoryPurgeStore(LifecycleEventRecorder.NONE);

  @Override
  protected PurgeStore store() {
    return store;
  }
}
