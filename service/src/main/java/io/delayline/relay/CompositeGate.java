package io.delayline.relay;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate.Verdict;
import java.util.function.Consumer;

/** Lets a message pass if both gates do. */
record CompositeGate(DeliveryGate first, DeliveryGate second) implements DeliveryGate {
  @Override
  public void check(DelayedMessage message, Consumer<Verdict> callback) {
    first.check(
        message,
        verdict -> {
          if (verdict instanceof Verdict.Deliver) {
            second.check(message, callback);
          } else {
            callback.accept(verdict);
          }
        });
  }

  @Override
  public boolean mayDrop(DelayedMessage message) {
    return first.mayDrop(message) || second.mayDrop(message);
  }

  @Override
  public void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifKept) {
    Runnable askSecond = () -> ask(second, message, callback, ifKept);
    ask(first, message, callback, askSecond);
  }

  private static void ask(
      DeliveryGate gate, DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifKept) {
    if (gate.mayDrop(message)) {
      gate.drop(message, callback, ifKept);
    } else {
      ifKept.run();
    }
  }
}
