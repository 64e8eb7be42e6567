package io.delayline.ops.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import io.delayline.testkit.table.TableItems;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecoveryTablesTest {
  private final TestTable table = new TestTable(new TableItems("copy"));
  private final DynamoStores stores = table.stores();
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void repeatsAReadThatHasTimedOut() {
    table.markers().raiseWatermark(Lane.ALL, 7);
    table.during(TableCall.READ_WATERMARK, this::timeOutOnce);

    assertThat(
            stores
                .through(() -> new BulkCaller(BulkRetrier.SHARED))
                .markerStore()
                .readWatermarks()
                .ofAll())
        .isEqualTo(7);
    assertThat(attempts).hasValue(2);
  }

  @Test
  void addsNoCircuitBreaker() {
    SeriesStore index =
        stores.withRetries().through(() -> new BulkCaller(BulkRetrier.SHARED)).idIndex();

    assertThat(index.withBreaker()).isSameAs(index);
  }

  @Test
  void opensTheTableAgainAfterATimeout() {
    Supplier<DynamoStores> slow =
        () -> {
          timeOutOnce();
          return stores;
        };

    assertThat(RecoveryTables.open(openedBy(slow)).stores().name()).isEqualTo("copy");
  }

  @Test
  void reportsAMissingTableAtOnce() {
    Supplier<DynamoStores> missing =
        () -> {
          attempts.incrementAndGet();
          throw new ConfigurationException("There is no table 'copy'.");
        };

    assertThatThrownBy(() -> RecoveryTables.open(openedBy(missing)))
        .isInstanceOf(ConfigurationException.class);
    assertThat(attempts).hasValue(1);
  }

  private void timeOutOnce() {
    if (attempts.incrementAndGet() == 1) {
      throw new ServiceUnavailableException("The table 'copy' is unavailable: Read timed out");
    }
  }

  private static Table openedBy(Supplier<DynamoStores> opener) {
    return (Table)
        Proxy.newProxyInstance(
            Table.class.getClassLoader(),
            new Class<?>[] {Table.class},
            (self, method, _) -> method.getName().equals("stores") ? opener.get() : self);
  }
}
