package io.delayline.health;

import io.delayline.model.DeadLetter;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeadLetterSink;
import java.util.function.Consumer;

/** Records the results of calls to a {@link DeadLetterSink}. */
public record MonitoredDeadLetterSink(DeadLetterSink delegate, CallFailureMonitor monitor)
    implements DeadLetterSink {
  @Override
  public String topicOf(DeadLetter letter) {
    return delegate.topicOf(letter);
  }

  @Override
  public void send(DeadLetter letter, Consumer<SendOutcome> answer) {
    monitor
        .topic(topicOf(letter))
        .send(ExternalCall.SEND_DEAD_LETTER, callback -> delegate.send(letter, callback), answer);
  }
}
