package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IdIndexStoreContract;

class InMemoryIdIndexStoreTest extends IdIndexStoreContract {
  private final SeriesStore store = new InMemoryIdIndexStore();

  @Override
  protected SeriesStore store() {
    return store;
  }
}
