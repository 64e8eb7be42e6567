package io.delayline.ops.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.runtime.ConfigurationException;
import io.delayline.testkit.table.TableItems;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecoveryTableTest {
  private final TestTable table = new TestTable(new TableItems("copy"));
  private final DynamoStores stores = table.stores();
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void repeatsAReadThatHasTimedOut() {
    table.markers().raiseWatermark(Lane.ALL, 7);
    table.during(TableCall.READ_WATERMARK, this::timeOutOnce);

    assertThat(
            RecoveryTable.retrying(stores, new NoMaintenance())
                .stores()
                .markerStore()
                .readWatermarks()
                .ofAll())
        .isEqualTo(7);
    assertThat(attempts).hasValue(2);
  }

  @Test
  void addsNoCircuitBreaker() {
    SeriesStore index =
        RecoveryTable.retrying(stores.withRetries(), new NoMaintenance()).stores().idIndex();

    assertThat(index.withBreaker()).isSameAs(index);
  }

  @Test
  void opensTheTableAgainAfterATimeout() {
    Supplier<DynamoStores> slow =
        () -> {
          timeOutOnce();
          return stores;
        };

    assertThat(RecoveryTable.open(slow, new NoMaintenance()).stores().name()).isEqualTo("copy");
  }

  @Test
  void reportsAMissingTableAtOnce() {
    Supplier<DynamoStores> missing =
        () -> {
          attempts.incrementAndGet();
          throw new ConfigurationException("There is no table 'copy'.");
        };

    assertThatThrownBy(() -> RecoveryTable.open(missing, new NoMaintenance()))
        .isInstanceOf(ConfigurationException.class);
    assertThat(attempts).hasValue(1);
  }

  private void timeOutOnce() {
    if (attempts.incrementAndGet() == 1) {
      throw new ServiceUnavailableException("The table 'copy' is unavailable: Read timed out");
    }
  }

  private record NoMaintenance() implements TableMaintenance {
    @Override
    public void scan(int segment, Consumer<ScannedItem> visitor) {}

    @Override
    public long bytes() {
      return 0;
    }

    @Override
    public void deleteCheckpoint() {}

    @Override
    public void deletePurgeRules() {}
  }
}
