package io.delayline.feature.requests.marker;

class InMemoryMarkerStoreTest extends MarkerStoreContract {
  private final MarkerStore store = new InMemoryMarkerStore();

  @Override
  protected MarkerStore store() {
    return store;
  }
}
