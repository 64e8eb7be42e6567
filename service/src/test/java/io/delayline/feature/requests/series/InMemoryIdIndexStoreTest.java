package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IdIndexStoreContract;

class InMemoryIdIndexStoreTest extends IdIndexStoreContract {
  @Override
  protected SeriesStore newStore() {
    return new InMemoryIdIndexStore();
  }
}
