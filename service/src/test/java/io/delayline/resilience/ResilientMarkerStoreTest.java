package io.delayline.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.order.RecordPosition;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResilientMarkerStoreTest {
  @Test
  void neverRepeatsAnUnconditionalWriteThatCanStillArrive() {
    SendOutcome unknown = SendOutcome.unknownOutcome("connection reset");
    var responses =
        new ArrayDeque<>(
            List.of(SendOutcome.notApplied("left unprocessed"), unknown, SendOutcome.ACKNOWLEDGED));
    var table =
        new InMemoryMarkerStore() {
          @Override
          public synchronized List<SendOutcome> putAll(
              List<CancelMarker> markers, Duration retention) {
            return List.of(responses.remove());
          }
        };
    var store =
        new ResilientMarkerStore(
            table, ResourceCaller.unmonitored(new FakeHost(new ManualClock(Instant.EPOCH))));
    var position = new RecordPosition(Instant.EPOCH, new RecordOrigin("delay", 0, 0));
    var marker =
        CancelMarker.of(new CancelKey("orders", new MessageId("a", Instant.EPOCH)), position);

    assertThat(store.putAll(List.of(marker), Duration.ZERO)).containsExactly(unknown);
  }

  /** A late write of the first attempt would make a cancelled pack undecided again. */
  @Test
  void neverRepeatsTheWriteOfAPackThatCanStillArrive() {
    var table = new TestTable();
    table.fail(TableCall.PUT_PACKS, CallFault.LOST_REQUEST);
    var store =
        new ResilientMarkerStore(
            table.markers(),
            ResourceCaller.unmonitored(new FakeHost(new ManualClock(Instant.EPOCH))));

    var pack = new MarkerPack(new MarkerPlace.Log(0), "key", MarkerState.ASKED, new byte[1]);
    assertThat(store.appendPack(pack)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(table.calls(TableCall.PUT_PACKS)).isOne();
  }
}
