package io.delayline.feature.purge;

class FakePurgeStoreTest extends PurgeStoreContract {
  @Override
  protected PurgeStore newStore() {
    return new FakePurgeStore();
  }
}
