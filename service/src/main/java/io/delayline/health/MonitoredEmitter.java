package io.delayline.health;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.relay.delivery.Emitter;
import java.util.List;
import java.util.Optional;

/** Records the results of calls to an {@link Emitter}. */
public record MonitoredEmitter(Emitter delegate, CallFailureMonitor monitor) implements Emitter {
  @Override
  public PreparedSend prepare(DelayedMessage message, List<Header> headers) {
    PreparedSend prepared = delegate.prepare(message, headers);
    String topic = message.target().topic();
    return callback -> monitor.topic(topic).send(ExternalCall.DELIVER, prepared::send, callback);
  }

  @Override
  public Optional<String> quotaProblem() {
    return delegate.quotaProblem();
  }

  @Override
  public void prefetchMetadata(String topic) {
    delegate.prefetchMetadata(topic);
  }

  @Override
  public int partition(DelayedMessage message, int partitionCount) {
    return delegate.partition(message, partitionCount);
  }
}
