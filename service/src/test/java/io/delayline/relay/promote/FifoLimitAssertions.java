package io.delayline.relay.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BatchSplitter;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.SqsRules;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Asserts the SQS FIFO limits that emulators may not enforce. {@link SqsRules} has the limits
 * common to all queues.
 */
public final class FifoLimitAssertions {
  /** Group and deduplication ids: 1–128 letters, digits and ASCII punctuation (SQS). */
  private static final Pattern ID = Pattern.compile("[\\p{Alnum}\\p{Punct}]{1,128}");

  private static final DelayQueue.QueueLimits LIMITS =
      new DelayQueue.QueueLimits(BatchSplitter.MAX_BATCH_BYTES, BatchSplitter.MAX_BATCH_BYTES);

  private FifoLimitAssertions() {}

  public static void checkPosting(TickQueue.OutgoingTick posting) {
    assertThat(posting.group()).as("MessageGroupId").matches(ID);
    assertThat(posting.deduplicationId()).as("MessageDeduplicationId").matches(ID);
    SqsRules.checkBodies(List.of(posting.body()), LIMITS);
  }
}
