package io.delayline.ops.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.config.Config.CancelMode;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.ArrivalFixture;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TableMarkerLookupTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final RecordOrigin ORIGIN = new RecordOrigin("delay", 0, 7);

  private final ArrivalFixture stores = new ArrivalFixture();
  private final TestTable table = stores.table;

  private boolean containsAfterCancel(CancelMode mode, String id, Header... headers) {
    var message =
        new DelayedMessage(
            new SourceRecord(ORIGIN, NOON, null, null, List.of(headers)),
            new DeliveryTarget("orders", null),
            new MessageId(id, NOON.plusSeconds(60)));
    table.editor().cancel(message);
    stores.restart(NOON, mode.name());
    return new TableMarkerLookup(stores.settings(), table.markers(), Long.MAX_VALUE, Sleeper::real)
        .isCancelled(message);
  }

  @ParameterizedTest
  @EnumSource(CancelMode.class)
  void readsMarkersUnlessCancellationIsOff(CancelMode mode) {
    assertThat(containsAfterCancel(mode, "a")).isEqualTo(mode != CancelMode.OFF);
    assertThat(table.calls(TableCall.READ_LOG)).isEqualTo(mode == CancelMode.OFF ? 0 : 4);
  }

  @Test
  void readsNothingForAMessageWithoutAnId() {
    assertThat(containsAfterCancel(CancelMode.ON, ORIGIN.toString())).isFalse();
    assertThat(table.calls(TableCall.READ_LOG)).isZero();
  }

  @Test
  void neverContainsAnOccurrence() {
    assertThat(containsAfterCancel(CancelMode.ON, "a", Header.of("delay-every", "1m"))).isFalse();
  }
}
