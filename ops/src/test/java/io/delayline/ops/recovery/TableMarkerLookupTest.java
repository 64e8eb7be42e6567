package io.delayline.ops.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.withdrawal.ArrivalFixture;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableMarkerLookupTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final RecordOrigin ORIGIN = new RecordOrigin("delay", 0, 7);

  private final ArrivalFixture stores = new ArrivalFixture();
  private final TestTable table = stores.table;

  private boolean containsAfterCancel(String id, Header... headers) {
    var message =
        new DelayedMessage(
            new SourceRecord(ORIGIN, NOON, null, null, List.of(headers)),
            new DeliveryTarget("orders", null),
            new MessageId(id, NOON.plusSeconds(60)));
    table.editor().cancel(message);

    return new TableMarkerLookup(table.markers(), Long.MAX_VALUE, Sleeper::real)
        .isCancelled(message);
  }

  @Test
  void readsTheMarkersOfAMessageWithAnId() {
    assertThat(containsAfterCancel("a")).isTrue();
    assertThat(table.calls(TableCall.READ_LOG)).isEqualTo(4);
  }

  @Test
  void readsNothingForAMessageWithoutAnId() {
    assertThat(containsAfterCancel(ORIGIN.toString())).isFalse();
    assertThat(table.calls(TableCall.READ_LOG)).isZero();
  }

  @Test
  void neverContainsAnOccurrence() {
    assertThat(containsAfterCancel("a", Header.of("delay-every", "1m"))).isFalse();
  }
}
