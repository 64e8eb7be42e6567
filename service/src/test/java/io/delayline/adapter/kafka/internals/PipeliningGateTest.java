package io.delayline.adapter.kafka.internals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class PipeliningGateTest {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  private OptionalInt acked = OptionalInt.empty();
  private long nanos;
  private final PipeliningGate gate = new PipeliningGate(_ -> acked, () -> nanos);

  @Test
  void sendsBatchesAloneUntilTheirPartitionAcceptsOne() {
    assertThat(sendsAlone(PARTITION)).isTrue();
    respond(OptionalInt.empty());
    assertThat(sendsAlone(PARTITION)).isTrue();
    respond(OptionalInt.of(5));
    assertThat(sendsAlone(PARTITION)).isFalse();
    assertThat(sendsAlone(new TopicPartition("orders", 1))).isTrue();
  }

  @Test
  void sendsABatchAloneAfterARejection() {
    respond(OptionalInt.of(5));
    respond(OptionalInt.of(5));
    assertThat(sendsAlone(PARTITION)).isTrue();
  }

  @Test
  void sendsABatchAloneAfterAPause() {
    respond(OptionalInt.of(5));
    nanos += PipeliningGate.OPEN_FOR.toNanos() - 1;
    assertThat(sendsAlone(PARTITION)).isFalse();
    nanos++;
    assertThat(sendsAlone(PARTITION)).isTrue();
  }

  private boolean sendsAlone(TopicPartition partition) {
    gate.add(partition);
    return gate.contains(partition);
  }

  private void respond(OptionalInt sequence) {
    acked = sequence;
    gate.remove(PARTITION);
    assertThat(gate).isEmpty();
  }
}
