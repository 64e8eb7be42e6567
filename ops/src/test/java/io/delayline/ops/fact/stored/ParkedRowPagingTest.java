package io.delayline.ops.fact.stored;

import static io.delayline.adapter.aws.dynamodb.TableCall.READ_ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedStore.StoredItem;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParkedRowPagingTest {
  private final TestTable table = new TestTable();
  private final StoredMessages reader =
      new StoredMessages(table.rows(), new BundleReader(() -> ObjectStore.NONE));

  @Test
  void readsPagesLazily() {
    RowPartitionKey key = new RowPartitionKey(1_780_315_200, 0);
    List.of("a", "b", "c").forEach(sortKey -> table.editor().putRow(key, sortKey, new byte[1]));
    // Each page has one row, except that the second page is empty.
    table.during(READ_ROWS, () -> table.pageItems(table.calls(READ_ROWS) == 2 ? 0 : 1));

    assertThat(reader.readAll(key).map(StoredItem::sortKey)).containsExactly("a", "b", "c");
    int before = table.calls(READ_ROWS);
    assertThat(reader.readAll(key).findFirst()).isPresent();
    assertThat(table.calls(READ_ROWS)).isEqualTo(before + 1);
  }
}
