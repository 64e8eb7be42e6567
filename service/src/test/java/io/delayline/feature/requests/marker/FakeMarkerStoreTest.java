package io.delayline.feature.requests.marker;

class FakeMarkerStoreTest extends MarkerStoreContract {
  private final FakeMarkerStore store = new FakeMarkerStore();

  @Override
  protected MarkerStore store() {
    return store;
  }
}
