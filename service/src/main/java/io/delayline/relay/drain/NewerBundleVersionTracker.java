package io.delayline.relay.drain;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.model.PrintableText;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks receives of bundles with a newer format version, which SQS redelivers until an upgraded
 * replica decodes them. A corrupt message can look the same and must be deleted by an operator.
 * Keeps only the latest message ID. Thread-safe.
 */
final class NewerBundleVersionTracker {
  /** Such a bundle is redelivered within 30 s, but possibly to other replicas. */
  private static final Duration WARNING_DURATION = Duration.ofHours(1);

  private final Counter counter;
  private final LongSupplier nanos;
  private Optional<String> last = Optional.empty();
  private long lastReceivedNanos;

  /**
   * @param counter counts every receive, including redeliveries
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   */
  NewerBundleVersionTracker(Counter counter, LongSupplier nanos) {
    this.counter = counter;
    this.nanos = nanos;
  }

  synchronized void record(String messageId, NewerBundleVersionException bundle) {
    counter.increment();
    last =
        Optional.of(
            "most recently as SQS message %s. %s"
                .formatted(PrintableText.quoted(messageId), bundle.getMessage()));
    lastReceivedNanos = nanos.getAsLong();
  }

  /** A status warning, or empty if no such bundle was received in the last hour. */
  synchronized Optional<String> problem() {
    boolean recent = nanos.getAsLong() - lastReceivedNanos < WARNING_DURATION.toNanos();
    return last.filter(any -> recent)
        .map(text ->
            ("The delay queue contains bundles of a newer format: received %.0f times, %s Finish"
                    + " the upgrade. If no newer release has used this queue, the message is"
                    + " corrupt: delete it from the queue.")
                .formatted(counter.count(), text));
  }
}
