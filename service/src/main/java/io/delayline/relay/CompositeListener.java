package io.delayline.relay;

import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Passes each call to several listeners, in order. */
record CompositeListener(List<RelayListener> listeners) implements RelayListener {
  @Override
  public void recordRead(Instant timestamp) {
    listeners.forEach(each -> each.recordRead(timestamp));
  }

  @Override
  public void accepted(DelayedMessage message) {
    listeners.forEach(each -> each.accepted(message));
  }

  @Override
  public void parked(Bundle bundle) {
    listeners.forEach(each -> each.parked(bundle));
  }

  @Override
  public void overflowed() {
    listeners.forEach(RelayListener::overflowed);
  }

  @Override
  public void tickHandled() {
    listeners.forEach(RelayListener::tickHandled);
  }

  @Override
  public void promoted(Bundle bundle) {
    listeners.forEach(each -> each.promoted(bundle));
  }

  @Override
  public void delivered(DelayedMessage message, Duration lateness) {
    listeners.forEach(each -> each.delivered(message, lateness));
  }

  @Override
  public void rejected(DeadLetter letter) {
    listeners.forEach(each -> each.rejected(letter));
  }
}
