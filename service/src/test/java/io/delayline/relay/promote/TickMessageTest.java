package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.relay.promote.TickMessage.Assignment;
import io.delayline.relay.promote.TickMessage.Tick;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TickMessageTest {
  @Test
  void roundTripsTicksAndAssignments() {
    for (TickMessage text :
        new TickMessage[] {
          new Tick(SampleMessages.NOON),
          new Assignment(SampleMessages.NOON, 0),
          new Assignment(Instant.EPOCH, 255)
        }) {
      FifoLimitAssertions.checkPosting(text.encode());
      assertThat(TickMessage.parse(text.encode().body())).contains(text);
    }
  }

  @Test
  void ticksShareAGroupAndEachShardHasItsOwn() {
    assertThat(new Tick(SampleMessages.NOON).encode().group()).isEqualTo("tick");
    var first = new Assignment(SampleMessages.NOON, 1).encode();
    assertThat(first.group()).isEqualTo("shard-1");
    assertThat(first.deduplicationId())
        .isNotEqualTo(new Assignment(SampleMessages.NOON, 2).encode().deduplicationId())
        .isNotEqualTo(new Tick(SampleMessages.NOON).encode().deduplicationId())
        .isNotEqualTo(
            new Assignment(SampleMessages.NOON.plusSeconds(60), 1).encode().deduplicationId());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "x",
        "null",
        "[]",
        "{}",
        "{\"tick\":\"1\"}",
        "{\"tick\":1.5}",
        "{\"tick\":99999999999999999999}",
        "{\"shard\":1}",
        "{\"tick\":1,\"shard\":-1}",
        "{\"tick\":1,\"shard\":null}",
        "{\"tick\":1,\"shard\":\"0\"}",
        "{\"tick\":1,\"shard\":4294967296}"
      })
  void rejectsMalformedBodies(String body) {
    assertThat(TickMessage.parse(body)).isEmpty();
  }

  @Test
  void rejectsDeeplyNestedJson() {
    assertThat(TickMessage.parse("[".repeat(500_000))).isEmpty();
  }
}
