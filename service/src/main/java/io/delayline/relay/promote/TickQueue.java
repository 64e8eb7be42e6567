package io.delayline.relay.promote;

import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.util.Optional;

/**
 * The port for the SQS FIFO queue of ticks and assignments. It never carries user records. SQS
 * accepts each deduplication id once in five minutes, and withholds a message group while one of
 * its messages is in flight.
 */
public interface TickQueue {
  /** A message to send. SQS limits both ids to 128 letters, digits and punctuation marks. */
  record OutgoingTick(String group, String deduplicationId, String body) {}

  /**
   * A received message, which SQS redelivers unless it is deleted.
   *
   * @param body not validated
   * @param receiveCount the receive count, including this receive
   */
  record ReceivedTick(String body, String receipt, int receiveCount) {}

  /** Sends one message. Deduplication makes retries safe. Never throws. */
  SendOutcome send(OutgoingTick posting);

  /**
   * Long-polls for one message.
   *
   * @param wait whole seconds, 0 to 20
   * @param visibility the visibility timeout in whole seconds, at most 12 h
   * @throws io.delayline.model.ServiceUnavailableException if the call fails
   */
  Optional<ReceivedTick> receive(Duration wait, Duration visibility);

  /** Deletes a received message. Never throws. */
  SendOutcome delete(ReceivedTick message);

  /** Sets the visibility timeout, 0 to 12 h from now. Never throws. */
  SendOutcome changeVisibility(ReceivedTick message, Duration visibility);
}
