package io.delayline.feature.purge;

import io.delayline.feature.events.LifecycleEventRecorder;

class InMemoryPurgeStoreTest extends PurgeStoreContract {
  @Override
  protected PurgeStore newStore() {
    return new InMemoryPurgeStore(LifecycleEventRecorder.NONE);
  }
}
