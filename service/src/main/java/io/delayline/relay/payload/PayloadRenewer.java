package io.delayline.relay.payload;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Stores the payloads of long overdue messages again, so that they outlive another SQS message.
 * Thread-safe.
 */
public record PayloadRenewer(
    PayloadStorage payloads, InstantSource wall, Supplier<Sleeper> sleepers) {
  /** Arbitrary: the end of the renewal ends the sleep. */
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(10);

  /**
   * Returns the messages with their new references, and blocks while it renews. One failure ends
   * the attempts, because each can take a whole timeout. A later call has days to try again.
   *
   * @param stillNeeded checked before each load
   */
  public List<DelayedMessage> renew(List<DelayedMessage> messages, BooleanSupplier stillNeeded)
      throws InterruptedException {
    List<DelayedMessage> renewed = new ArrayList<>(messages);
    Instant neededUntil = wall.instant().plus(PayloadWriter.EXTRA_RETENTION);
    for (int i = 0; i < messages.size(); i++) {
      if (messages.get(i).chunks().filter(it -> it.expiresAt().isBefore(neededUntil)).isPresent()) {
        Optional<DelayedMessage> result = renewOne(messages.get(i), stillNeeded);
        if (result.isEmpty()) {
          break;
        }
        renewed.set(i, result.get());
      }
    }
    return renewed;
  }

  private Optional<DelayedMessage> renewOne(DelayedMessage reference, BooleanSupplier stillNeeded)
      throws InterruptedException {
    Sleeper sleeper = sleepers.get();
    Queue<Optional<DelayedMessage>> renewed = new ConcurrentLinkedQueue<>();
    payloads
        .loader()
        .load(
            reference,
            stillNeeded,
            result -> {
              Optional<DelayedMessage> stored = Optional.empty();
              try {
                stored = store(reference, result);
              } finally {
                renewed.add(stored);
                sleeper.wake();
              }
            });
    while (renewed.isEmpty()) {
      sleeper.sleep(IDLE_SLEEP);
    }
    return renewed.remove();
  }

  /** A payload that is gone or corrupt keeps its reference, and the delivery deals with it. */
  private Optional<DelayedMessage> store(DelayedMessage reference, PayloadLoadResult result) {
    return switch (result) {
      case PayloadLoadResult.Loaded(DelayedMessage whole) -> storeLoaded(whole);
      case PayloadLoadResult.RetryLoad _ -> Optional.empty();
      case PayloadLoadResult.AlreadySettled _, PayloadLoadResult.Unrecoverable _ ->
          Optional.of(reference);
    };
  }

  private Optional<DelayedMessage> storeLoaded(DelayedMessage whole) {
    try {
      // The message stays a reference although it may fit now: the queue may have refused it.
      PayloadWriter.PayloadWriteResult written = payloads.writer().store(whole, 0);
      return written.outcome() instanceof SendOutcome.Acknowledged
          ? Optional.of(written.message())
          : Optional.empty();
    } finally {
      payloads.loader().release(whole);
    }
  }
}
