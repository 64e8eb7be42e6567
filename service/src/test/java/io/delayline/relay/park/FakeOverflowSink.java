package io.delayline.relay.park;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Acknowledges every message unless a test scripts other outcomes. */
public final class FakeOverflowSink implements OverflowSink {
  private final List<DelayedMessage> parked = new ArrayList<>();
  private Runnable duringCall = () -> {};
  private Function<List<DelayedMessage>, List<SendOutcome>> responder =
      messages -> Collections.nCopies(messages.size(), SendOutcome.ACKNOWLEDGED);

  /** Sets the outcome per message. */
  public void respondPerMessage(Function<DelayedMessage, SendOutcome> next) {
    responder = messages -> messages.stream().map(next).toList();
  }

  /** Sets one outcome for all messages of a bundle. */
  public void respondPerBundle(Function<List<DelayedMessage>, SendOutcome> next) {
    responder = messages -> Collections.nCopies(messages.size(), next.apply(messages));
  }

  /** Runs the action during every later call. */
  public void during(Runnable action) {
    duringCall = action;
  }

  /** The acknowledged messages, in order. */
  public List<DelayedMessage> parked() {
    return List.copyOf(parked);
  }

  @Override
  public List<List<SendOutcome>> park(List<OverflowedBundle> received) {
    duringCall.run();
    return received.stream().map(each -> take(each.messages())).toList();
  }

  private List<SendOutcome> take(List<DelayedMessage> messages) {
    List<SendOutcome> outcomes = responder.apply(messages);
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        parked.add(messages.get(i));
      }
    }
    return outcomes;
  }
}
