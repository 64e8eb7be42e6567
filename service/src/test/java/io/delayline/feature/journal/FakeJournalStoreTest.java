package io.delayline.feature.journal;

class FakeJournalStoreTest extends JournalStoreContract {
  @Override
  protected JournalStore newStore() {
    return new FakeJournalStore();
  }
}
