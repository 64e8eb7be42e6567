package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.series.SeriesStore;
import org.junit.jupiter.api.Test;

class FakeIdIndexStoreTest extends IdIndexStoreContract {
  @Override
  protected SeriesStore newStore() {
    return new FakeIdIndexStore();
  }

  @Test
  void restoresEntriesAndClaimsAsTheyWereWhenCopied() {
    var store = new FakeIdIndexStore();
    store.put(DEFINITION, DUE);
    assertThat(store.claim(DEFINITION, DUE, "first")).isPresent();
    var backup = store.items();
    ENTRIES.forEach(entry -> store.put(entry, DUE));
    assertThat(store.claim(DEFINITION, DUE.plusSeconds(60), "second")).isPresent();

    store.restore(backup);

    assertThat(store.size()).isEqualTo(1);
    assertThat(store.claim(DEFINITION, DUE, "other")).isEmpty();
    assertThat(store.claim(DEFINITION, DUE, "first")).isPresent();
  }
}
