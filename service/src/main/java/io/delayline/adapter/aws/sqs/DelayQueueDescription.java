package io.delayline.adapter.aws.sqs;

import io.delayline.codec.BatchSplitter;
import io.delayline.relay.queue.DelayQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * The validated URL and size limits of the delay queue.
 *
 * @param warnings messages about settings that work but weaken a guarantee
 */
record DelayQueueDescription(String url, DelayQueue.QueueLimits limits, List<String> warnings) {
  /**
   * The SQS maximum, assumed when an emulator reports no limit. If the real limit is lower, an
   * oversized record is refused and then stored as a large one.
   */
  private static final int ASSUMED_MESSAGE_BYTES = BatchSplitter.MAX_BATCH_BYTES;

  DelayQueueDescription {
    warnings = List.copyOf(warnings);
  }

  /**
   * Validates the queue's attributes.
   *
   * @throws io.delayline.runtime.ConfigurationException if the queue is FIFO or has a redrive
   *     policy
   */
  static DelayQueueDescription of(QueueAttributes queue) {
    if (queue.isFifo()) {
      throw queue.misconfigured(
          "is a FIFO queue, which does not support per-message delays: the delay queue must be a"
              + " standard queue. Name one in DELAYLINE_DELAY_QUEUE or DELAYLINE_BURST_QUEUE.");
    }
    if (queue.hasRedrivePolicy()) {
      throw queue.misconfigured(
          "has a redrive policy, which would remove messages that are still waiting: remove the"
              + " policy.");
    }
    int bytes =
        Math.min(
            BatchSplitter.MAX_BATCH_BYTES,
            queue.number(QueueAttributeName.MAXIMUM_MESSAGE_SIZE).orElse(ASSUMED_MESSAGE_BYTES));
    var limits = new DelayQueue.QueueLimits(bytes, bytes).withRetention(retention(queue));
    return new DelayQueueDescription(queue.url(), limits, warnings(queue));
  }

  private static Duration retention(QueueAttributes queue) {
    int longest = (int) DelayQueue.QueueLimits.MAX_RETENTION.toSeconds();
    return Duration.ofSeconds(
        queue.number(QueueAttributeName.MESSAGE_RETENTION_PERIOD).orElse(longest));
  }

  private static List<String> warnings(QueueAttributes queue) {
    List<String> warnings = new ArrayList<>();
    if (queue.number(QueueAttributeName.MAXIMUM_MESSAGE_SIZE).isEmpty()) {
      warnings.add(
          "The queue '%s' does not report its MaximumMessageSize; %s bytes are assumed. No action is needed unless its real limit is lower."
              .formatted(queue.name(), ASSUMED_MESSAGE_BYTES));
    }
    long maxRetention = DelayQueue.QueueLimits.MAX_RETENTION.toSeconds();
    long retention = retention(queue).toSeconds();
    if (retention < maxRetention) {
      warnings.add(
          "The queue '%s' keeps messages for %s s only, so a longer outage loses them; set its MessageRetentionPeriod to %s s."
              .formatted(queue.name(), retention, maxRetention));
    }
    return warnings;
  }
}
