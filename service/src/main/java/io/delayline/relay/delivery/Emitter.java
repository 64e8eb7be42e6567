package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.SendOutcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The port that produces messages to existing target topics. The record timestamp is the delivery
 * time.
 */
public interface Emitter {
  /** The producer chooses the partition. */
  int ANY_PARTITION = -1;

  /** A message that is ready for the producer. */
  interface PreparedSend {
    /**
     * Sends the message and calls back exactly once, on any thread, within the delivery timeout.
     * Only a Kafka quota can hold a sent record longer, and its outcome is then awaited. Success
     * means an acknowledgement with {@code acks=all}. Never throws, and blocks for at most the
     * producer's {@code max.block.ms}.
     */
    void send(Consumer<SendOutcome> callback);
  }

  /**
   * Builds a message's record ahead of its due time. Does not block.
   *
   * @param headers the record's headers, from {@link OutgoingHeaders#delivered}
   */
  PreparedSend prepare(DelayedMessage message, List<Header> headers);

  /** Describes a Kafka quota that has recently made records late. */
  default Optional<String> quotaProblem() {
    return Optional.empty();
  }

  /** Starts to fetch the producer's metadata of an existing topic, if it is not cached. */
  default void prefetchMetadata(String topic) {}

  /**
   * Predicts the partition of a message, or returns {@link #ANY_PARTITION}. The result selects a
   * circuit breaker and does not affect where the message is written.
   */
  default int partition(DelayedMessage message, int partitionCount) {
    return Objects.requireNonNullElse(message.target().partition(), ANY_PARTITION);
  }
}
