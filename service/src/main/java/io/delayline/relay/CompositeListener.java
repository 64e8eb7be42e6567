package io.delayline.relay;

import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import java.time.Duration;
import java.time.Instant;

/**
 * Passes each call to two listeners, in order. It runs for every record, so it allocates nothing.
 */
record CompositeListener(RelayListener first, RelayListener second) implements RelayListener {
  @Override
  public void recordRead(Instant timestamp) {
    first.recordRead(timestamp);
    second.recordRead(timestamp);
  }

  @Override
  public void accepted(DelayedMessage message) {
    first.accepted(message);
    second.accepted(message);
  }

  @Override
  public void parked(Bundle bundle) {
    first.parked(bundle);
    second.parked(bundle);
  }

  @Override
  public void overflowed() {
    first.overflowed();
    second.overflowed();
  }

  @Override
  public void tickHandled() {
    first.tickHandled();
    second.tickHandled();
  }

  @Override
  public void promoted(Bundle bundle) {
    first.promoted(bundle);
    second.promoted(bundle);
  }

  @Override
  public void delivered(DelayedMessage message, Duration sinceDue) {
    first.delivered(message, sinceDue);
    second.delivered(message, sinceDue);
  }

  @Override
  public void postponed(DelayedMessage message) {
    first.postponed(message);
    second.postponed(message);
  }

  @Override
  public void rejected(DeadLetter letter) {
    first.rejected(letter);
    second.rejected(letter);
  }
}
