package io.delayline.feature.requests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.MovingMarker;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every reader finds a marker that a tick moves during the read. */
class MarkerReadOrderTest {
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00Z");

  private final DelayedMessage message =
      CancellationFixture.message("a", DUE.minusSeconds(3_600), DUE);
  private final CancellationFixture fixture = new CancellationFixture(new ManualClock(DUE));
  private final CancelStatusQuery query =
      new CancelStatusQuery(fixture.table.markers(), Sleeper::real);

  @ParameterizedTest
  @EnumSource(MovingMarker.class)
  void aReplicaDropsTheMessage(MovingMarker marker) {
    marker.cancel(fixture.table, message);

    assertThat(CancellationFixture.verdict(fixture.service, message))
        .isInstanceOf(Verdict.Drop.class);
  }

  @ParameterizedTest
  @EnumSource(MovingMarker.class)
  void aQueryForTheMessageFindsTheCancel(MovingMarker marker) {
    marker.cancel(fixture.table, message);

    assertThat(query.isCancelled(message)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(MovingMarker.class)
  void aQueryForTheSecondFindsTheCancel(MovingMarker marker) {
    marker.cancel(fixture.table, message);

    assertThat(query.latestCancel("orders", message.id())).isPresent();
  }
}
