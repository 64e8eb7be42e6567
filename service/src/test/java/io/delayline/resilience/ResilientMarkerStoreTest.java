package io.delayline.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.order.RecordPosition;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResilientMarkerStoreTest {
  private final TestTable table = new TestTable();
  private final MarkerStore store = table.storesWithRetries().markerStore();

  @Test
  void neverRepeatsAnUnconditionalWriteThatCanStillArrive() {
    table.fail(TableCall.PUT_MARKER, CallFault.THROTTLED, CallFault.LOST_REQUEST);
    var position = new RecordPosition(Instant.EPOCH, new RecordOrigin("delay", 0, 0));
    var marker =
        CancelMarker.of(new CancelKey("orders", new MessageId("a", Instant.EPOCH)), position);

    assertThat(store.putAll(List.of(marker), Duration.ZERO))
        .singleElement()
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, outcome -> assertThat(outcome.unknown()).isTrue());
    assertThat(table.calls(TableCall.PUT_MARKER)).isEqualTo(2);
  }

  /** A late write of the first attempt would make a cancelled pack undecided again. */
  @Test
  void neverRepeatsTheWriteOfAPackThatCanStillArrive() {
    table.fail(TableCall.PUT_PACKS, CallFault.LOST_REQUEST);

    var pack = new MarkerPack(new MarkerPlace.Log(0), "key", MarkerState.ASKED, new byte[1]);
    assertThat(store.appendPack(pack)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(table.calls(TableCall.PUT_PACKS)).isOne();
  }
}
