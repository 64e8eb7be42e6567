package io.delayline.relay.queue;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.CallPurpose;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * The port to the SQS delay queue.
 *
 * <p>Each batch method is one API call, returns one outcome per entry in request order, and never
 * throws. An entry missing from the response is {@link SendOutcome.Retriable}. A failure of the
 * whole call is reported for every entry. {@link #send} is retried only briefly, and only for
 * entries that certainly had no effect; the other calls are idempotent.
 */
public interface DelayQueue {
  /** The SQS limit on entries per batch call. */
  int MAX_BATCH = 10;

  /** A bundle to send, with an SQS delay of 0 to 900 seconds. */
  record OutgoingBundle(Bundle bundle, int delaySeconds) {}

  /**
   * A received message. It stays in the queue until it is deleted.
   *
   * @param messageId the SQS message ID, the same for every receive
   * @param receiptHandle the receipt handle of this receive
   * @param body the unvalidated message body
   * @param receiveCount the receive count, including this receive
   * @param sentAt the SQS {@code SentTimestamp}, or the epoch if it is absent
   */
  record ReceivedMessage(
      String messageId, String receiptHandle, String body, int receiveCount, Instant sentAt) {
    /** Drops the body to save memory. Deletes and visibility changes do not need it. */
    public ReceivedMessage withoutBody() {
      return withBody("");
    }

    public ReceivedMessage withBody(String text) {
      return new ReceivedMessage(messageId, receiptHandle, text, receiveCount, sentAt);
    }
  }

  /**
   * The limits of a queue.
   *
   * @param messageBytes the queue's {@code MaximumMessageSize}
   * @param batchBytes 1 MiB per batch
   * @param inFlight with this many messages received and still invisible, a long poll returns none
   * @param retention SQS deletes a message this long after it was sent
   */
  record QueueLimits(int messageBytes, int batchBytes, int inFlight, Duration retention) {
    /** The maximum retention period of SQS. */
    public static final Duration MAX_RETENTION = Duration.ofDays(14);

    private static final int SQS_IN_FLIGHT = 120_000;

    public QueueLimits(int messageBytes, int batchBytes) {
      this(messageBytes, batchBytes, SQS_IN_FLIGHT, MAX_RETENTION);
    }

    public QueueLimits withRetention(Duration period) {
      return new QueueLimits(messageBytes, batchBytes, inFlight, period);
    }

    /** Splits items into batches that each fit one send, measuring their bundles as Base64. */
    public <T> List<List<T>> split(List<T> items, Function<T, Bundle> bundle) {
      return BatchSplitter.split(
          items,
          item -> BundleBase64.size(bundle.apply(item).size()),
          MAX_BATCH,
          Math.min(BatchSplitter.MAX_BATCH_BYTES, batchBytes));
    }
  }

  /** The limits of the deployed queue. */
  QueueLimits limits();

  /**
   * Sends a request only to compare the clock with the date of its response.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the request fails
   */
  void probeClock();

  /** Returns a view whose sends are attributed to this purpose in the cost metrics. */
  default DelayQueue withPurpose(CallPurpose purpose) {
    return this;
  }

  /** Sends up to {@value #MAX_BATCH} bundles whose bodies together are within the limits. */
  List<SendOutcome> send(List<OutgoingBundle> entries);

  /**
   * Long-polls for messages. SQS may return them in any order, and may return fewer than requested,
   * or none, while more are visible. A deleted message can be returned again.
   *
   * @param maxMessages 1 to {@value #MAX_BATCH}
   * @param wait 0 to 20 whole seconds
   * @param visibility the visibility timeout of the received messages
   * @throws io.delayline.model.ServiceUnavailableException if the request fails or times out
   */
  List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility);

  /** Deletes up to {@value #MAX_BATCH} received messages. */
  List<SendOutcome> delete(List<ReceivedMessage> messages);

  /** Sets the visibility timeout (0 to 12 h from now) of up to {@value #MAX_BATCH} messages. */
  List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility);
}
