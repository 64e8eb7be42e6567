package io.delayline.feature.burst;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCounts;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.ScheduledBundle;
import java.util.ArrayList;
import java.util.List;

/**
 * The entries of one send that go to the burst queue. They become visible early, and those that are
 * prefetched share SQS messages, which leaves fewer calls for the time when they are due.
 */
final class BurstBatch {
  /** Two messages per send. A receive of ten then has 3 MB at the default bundle size. */
  private static final int MAX_JOINED = 5;

  /** One SQS message, with the positions of its entries in the original send. */
  private static final class Message {
    final List<Integer> indexes = new ArrayList<>();
    final List<Bundle> bundles = new ArrayList<>();
    final long dueSecond;
    final int delaySeconds;
    long encodedBytes;
    BundleCounts counts = BundleCounts.NONE;

    Message(long dueSecond, int delaySeconds) {
      this.dueSecond = dueSecond;
      this.delaySeconds = delaySeconds;
    }
  }

  private final int maxMessageBytes;
  private final List<Message> messages = new ArrayList<>();

  BurstBatch(int maxMessageBytes) {
    this.maxMessageBytes = maxMessageBytes;
  }

  /**
   * Adds the entry at this position of the original send.
   *
   * @param prefetchSeconds 0 unless the bundle should be prefetched
   */
  void add(int index, ScheduledBundle entry, int prefetchSeconds) {
    long second = entry.dueSecond();
    int delay = earlier(entry.delaySeconds(), prefetchSeconds);
    Message last = messages.isEmpty() ? null : messages.getLast();
    boolean joins =
        prefetchSeconds > 0
            && last != null
            && last.dueSecond == second
            && last.delaySeconds == delay
            && last.bundles.size() < MAX_JOINED
            && last.counts.plus(entry.counts()).fitsOneBundle()
            && BundleBase64.size(last.encodedBytes + entry.bundle().size()) <= maxMessageBytes;
    if (!joins) {
      messages.add(new Message(second, delay));
    }
    Message message = messages.getLast();
    message.indexes.add(index);
    message.bundles.add(entry.bundle());
    message.encodedBytes += entry.bundle().size();
    message.counts = message.counts.plus(entry.counts());
  }

  /**
   * One more second gives the receivers the whole lead time, which rounding otherwise shortens. The
   * drain holds a bundle that is this early. A retry's shortest backoff is kept.
   */
  private static int earlier(int delaySeconds, int prefetchSeconds) {
    return delaySeconds > 1 ? Math.max(1, delaySeconds - 1 - prefetchSeconds) : delaySeconds;
  }

  List<Integer> indexes() {
    return messages.stream().flatMap(message -> message.indexes.stream()).toList();
  }

  List<OutgoingBundle> messages() {
    return messages.stream()
        .map(message -> new OutgoingBundle(Bundle.joined(message.bundles), message.delaySeconds))
        .toList();
  }

  /** Gives each entry the outcome of its message. */
  void assign(List<SendOutcome> byMessage, SendOutcome[] byEntry) {
    for (int i = 0; i < messages.size(); i++) {
      for (int index : messages.get(i).indexes) {
        byEntry[index] = byMessage.get(i);
      }
    }
  }
}
