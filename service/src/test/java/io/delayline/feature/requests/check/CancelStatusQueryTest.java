package io.delayline.feature.requests.check;

import static io.delayline.feature.requests.check.CancellationFixture.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CancelStatusQueryTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant DUE = NOON.plusSeconds(60);

  private final CancellationFixture fixture = new CancellationFixture(new ManualClock(NOON));
  private final CancelStatusQuery query =
      new CancelStatusQuery(fixture.table.markers(), Sleeper::real);

  @Test
  void findsCancelByDueSecond() {
    DelayedMessage message = message("a", NOON.minusSeconds(9), DUE.plusMillis(250));
    fixture.cancel(message);
    var cancel = query.latestCancel("orders", new MessageId("a", DUE)).orElseThrow();
    assertThat(cancel.upTo().timestamp()).isEqualTo(NOON);
    assertThat(cancel.due()).isEqualTo(message.due());
    assertThat(query.latestCancel("orders", new MessageId("a", DUE.plusSeconds(1)))).isEmpty();
    assertThat(query.latestCancel("orders", new MessageId("b", DUE))).isEmpty();
    assertThat(query.latestCancel("audit", new MessageId("a", DUE))).isEmpty();
  }

  /** The cancel may still be in progress, and a lookup must not decide it. */
  @Test
  void leavesUndecidedMarkerUnchanged() {
    CancelMarker asked =
        CancelMarker.of(
            CancelKey.of(message("a", NOON, DUE)),
            new RecordPosition(NOON, new RecordOrigin("delay", 0, 8)));
    fixture.table.markers().createIfAbsent(asked, MarkerState.ASKED, DUE);
    assertThat(query.latestCancel("orders", new MessageId("a", DUE))).isEmpty();
    assertThat(fixture.table.contents().markers()).containsEntry(asked, MarkerState.ASKED);
  }
}
