package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replicas of different versions elect one scheduler only if they send identical ticks. */
class ReleasedTicksTest {
  private static final String FIXTURE = "sqs/ticks.txt";
  private static final Instant PERIOD = Instant.parse("2026-01-01T00:01:00Z");

  @Test
  void readsAndWritesTheReleasedGroupIdsDeduplicationIdsAndBodies() {
    List<TickMessage> ticks =
        List.of(
            new TickMessage.Tick(PERIOD),
            new TickMessage.Assignment(PERIOD, 0),
            new TickMessage.Assignment(PERIOD, 17));

    Released.assertIdentical(
        FIXTURE,
        ticks.stream()
            .map(TickMessage::encode)
            .map(sent -> String.join(" ", sent.group(), sent.deduplicationId(), sent.body()))
            .toList());
    assertThat(Released.lines(FIXTURE))
        .map(line -> TickMessage.parse(line.split(" ", 3)[2]).orElseThrow())
        .isEqualTo(ticks);
  }
}
