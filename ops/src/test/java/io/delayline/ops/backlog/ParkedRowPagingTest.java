package io.delayline.ops.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.ops.client.ParkedRowReader;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ParkedRowPagingTest {
  /** Serves rows a, b and c for every key, one per page, with an empty page after a. */
  private static final class PagedStoreStub implements ParkedStore {
    private int read;

    @Override
    public RowPage read(RowPartitionKey key, Optional<String> after) {
      read++;
      return switch (after.orElse("")) {
        case "" -> page("a", "a");
        case "a" -> new RowPage(List.of(), Optional.of("a+"));
        case "a+" -> page("b", "b");
        default -> new RowPage(List.of(row("c")), Optional.empty());
      };
    }

    private static RowPage page(String sortKey, String next) {
      return new RowPage(List.of(row(sortKey)), Optional.of(next));
    }

    private static StoredItem row(String sortKey) {
      return new MalformedItem(sortKey, new byte[0], "");
    }

    @Override
    public RowPage readFirst(RowPartitionKey key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<SendOutcome> put(List<ParkedRow> rows) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<SendOutcome> delete(List<RowKey> rows) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SendOutcome rollBack(ParkedRow row) {
      throw new UnsupportedOperationException();
    }
  }

  private final PagedStoreStub store = new PagedStoreStub();

  @Test
  void readsPagesLazily() {
    RowPartitionKey key = new RowPartitionKey(1_780_315_200, 0);
    assertThat(
            new ParkedRowReader(store, () -> ObjectStore.NONE)
                .readAll(key)
                .map(ParkedStore.StoredItem::sortKey))
        .containsExactly("a", "b", "c");
    store.read = 0;
    assertThat(new ParkedRowReader(store, () -> ObjectStore.NONE).readAll(key).findFirst())
        .isPresent();
    assertThat(store.read).isEqualTo(1);
  }
}
