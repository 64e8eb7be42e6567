package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.backlog.BacklogStoreContract;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.JournalStoreContract;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.purge.PurgeStoreContract;
import io.delayline.feature.requests.index.IdIndexStoreContract;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.MarkerStoreContract;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.CheckpointStoreContract;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStoreContract;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.ChunkStoreContract;
import io.delayline.relay.queue.FakeDelayQueue;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the store contracts on the adapters, over a table in memory. */
class DynamoStoresTest {
  private final TestTable table = new TestTable();

  /** The example of docs/maintainer/testing.md. */
  @Test
  void aWriteWhoseResponseIsLostTakesEffect() {
    table.fail(TableCall.RAISE_WATERMARK, FakeDelayQueue.CallFault.LOST_RESPONSE);
    assertThatThrownBy(() -> table.markers().raiseWatermark(Lane.ALL, 7))
        .hasMessageContaining("timed out");
    assertThat(table.markers().readWatermarks().ofAll()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"id1#orders#7", "definition1#used", "series1#3", "chunk#a#0", "17#0"})
  void reservesEveryKeyButThoseOfRows(String key) {
    assertThat(RawItemParser.isReserved(key)).isEqualTo(ItemKind.of(key) != ItemKind.ROWS);
  }

  @Nested
  class Rows extends ParkedStoreContract {
    @Override
    protected ParkedStore store() {
      return table.rows();
    }

    @Override
    protected void insertMalformed(RowPartitionKey key, String sortKey) {
      table.editor().putRow(key, sortKey, new byte[] {'x'});
    }
  }

  @Nested
  class Chunks extends ChunkStoreContract {
    @Override
    protected ChunkStore store() {
      return table.stores().chunkStore();
    }
  }

  @Nested
  class Markers extends MarkerStoreContract {
    @Override
    protected MarkerStore store() {
      return table.markers();
    }
  }

  @Nested
  class IdIndex extends IdIndexStoreContract {
    @Override
    protected SeriesStore store() {
      return table.idIndex();
    }
  }

  @Nested
  class Checkpoints extends CheckpointStoreContract {
    @Override
    protected CheckpointStore store() {
      return table.checkpoints();
    }
  }

  @Nested
  class Backlog extends BacklogStoreContract {
    @Override
    protected BacklogStore store() {
      return table.backlog();
    }
  }

  @Nested
  class Purges extends PurgeStoreContract {
    @Override
    protected PurgeStore store() {
      return table.purges();
    }
  }

  @Nested
  class Journal extends JournalStoreContract {
    @Override
    protected JournalStore store() {
      return table.journal();
    }
  }
}
