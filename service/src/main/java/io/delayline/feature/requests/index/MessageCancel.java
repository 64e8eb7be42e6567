package io.delayline.feature.requests.index;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelDecider;
import io.delayline.model.SourcePartition;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes the marker with which a request cancels a message, unless it comes too late.
 *
 * @param cause the one of the two entries on whose record intake is working
 */
public record MessageCancel(
    IndexEntry request,
    IndexEntry target,
    IndexEntry cause,
    CancelDecider decider,
    InstantSource wall)
    implements Decision.Action {
  @Override
  public void start(Consumer<Supplier<Optional<LifecycleEvent>>> callback) {
    IndexedMessage message = target.message().orElseThrow();
    decider.startCancel(
        message.subject(),
        message.position(),
        request.tombstone().position(),
        rest ->
            callback.accept(() ->
                Optional.of(
                    result(
                        message,
                        rest.getAsBoolean() || cancelHeld(message) || cancelRepeat(message)))));
  }

  private boolean cancelHeld(IndexedMessage message) {
    return decider.cancelHeldMessage(
        message.subject(),
        message.position(),
        request.tombstone().position(),
        SourcePartition.of(cause.position().origin()));
  }

  private boolean cancelRepeat(IndexedMessage message) {
    return !message.series()
        && decider.cancelRepeat(
            message.subject(), message.position(), request.tombstone().position());
  }

  @Override
  public boolean mayTakeEffect() {
    IndexedMessage message = target.message().orElseThrow();
    return !decider.isClosed(message.subject())
        || decider.mayWaitAsRepeat(message.subject(), message.position(), request.position());
  }

  private LifecycleEvent result(IndexedMessage message, boolean cancelled) {
    return CancelResultEvents.decided(request, message, cancelled, wall.instant());
  }
}
