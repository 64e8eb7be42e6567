package io.delayline.ops.recovery.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.ops.recovery.context.RequestedId;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatestRequestTimesTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "order, order, true",
    "order, order#1, true",
    "order#1, order#1, true",
    "ORDER#4711, ORDER#4711#2, true",
    "seat@12, seat@12#1, true",
    "order#1, order, false",
    "ORDER#4711, ORDER#4712, false",
    "seat@12, seat@13, false"
  })
  void matchesOnlyEarlierMessagesAndRetriesOfTheRequestedId(
      String requested, String stored, boolean matches) {
    var requests = new LatestRequestTimes();
    var message = new CancelKey("orders", new MessageId(stored, NOON.plusSeconds(60)));

    requests.add(new RequestedId("orders", requested), NOON);

    assertThat(requests.mayCancel(message, NOON.minusSeconds(1))).isEqualTo(matches);
    assertThat(requests.mayCancel(message, NOON.plusSeconds(1))).isFalse();
  }
}
