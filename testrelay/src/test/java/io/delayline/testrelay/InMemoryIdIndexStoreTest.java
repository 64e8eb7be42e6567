package io.delayline.testrelay;

import io.delayline.feature.requests.index.IdIndexStoreContract;
import io.delayline.feature.requests.series.SeriesStore;

class InMemoryIdIndexStoreTest extends IdIndexStoreContract {
  private final SeriesStore store = new InMemoryIdIndexStore();

  @Override
  protected SeriesStore store() {
    return store;
  }
}
