package io.delayline.feature.backlog;

class FakeBacklogStoreTest extends BacklogStoreContract {
  private final FakeBacklogStore store = new FakeBacklogStore();

  @Override
  protected BacklogStore store() {
    return store;
  }
}
