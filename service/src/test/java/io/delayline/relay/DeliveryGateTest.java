package io.delayline.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DeliveryGateTest {
  private static final DelayedMessage MESSAGE = SampleMessages.message(1, SampleMessages.NOON, 10);
  private static final DeliveryGate WAITS =
      (_, callback) -> callback.accept(new DeliveryGate.Verdict.Wait("unknown"));
  private static final DeliveryGate DROPS =
      (_, callback) ->
          callback.accept(new DeliveryGate.Verdict.Drop(SendOutcome.Dropped.CANCELLED));

  private final List<Object> results = new ArrayList<>();

  @Test
  void firstGateThatStopsAMessageDecides() {
    for (DeliveryGate gate :
        List.of(
            DeliveryGate.OPEN.and(DeliveryGate.OPEN),
            DeliveryGate.OPEN.and(DROPS),
            DROPS.and(WAITS),
            WAITS.and(DROPS))) {
      gate.admit(MESSAGE, _ -> results.add("delivered"), results::add);
    }

    assertThat(results)
        .containsExactly(
            "delivered",
            SendOutcome.Dropped.CANCELLED,
            SendOutcome.Dropped.CANCELLED,
            SendOutcome.notApplied("unknown"));
  }

  @Test
  void keepsADueMessageOnlyIfBothGatesDo() {
    var keeps = new DueGate(false);
    var drops = new DueGate(true);

    for (DeliveryGate gate :
        List.of(
            keeps.and(DeliveryGate.OPEN),
            DeliveryGate.OPEN.and(drops),
            keeps.and(drops),
            drops.and(keeps))) {
      assertThat(gate.mayDrop(MESSAGE)).isTrue();
      gate.drop(MESSAGE, results::add, () -> results.add("kept"));
    }

    assertThat(results)
        .containsExactly(
            "kept",
            SendOutcome.Dropped.PURGED,
            SendOutcome.Dropped.PURGED,
            SendOutcome.Dropped.PURGED);
    assertThat(DROPS.and(WAITS).mayDrop(MESSAGE)).isFalse();
  }

  private record DueGate(boolean drops) implements DeliveryGate {
    @Override
    public void check(DelayedMessage message, Consumer<DeliveryGate.Verdict> callback) {
      callback.accept(DeliveryGate.Verdict.DELIVER);
    }

    @Override
    public boolean mayDrop(DelayedMessage message) {
      return true;
    }

    @Override
    public void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifKept) {
      if (drops) {
        callback.accept(SendOutcome.Dropped.PURGED);
      } else {
        ifKept.run();
      }
    }
  }
}
