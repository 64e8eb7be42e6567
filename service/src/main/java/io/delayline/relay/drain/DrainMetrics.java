package io.delayline.relay.drain;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.PrintableText;
import io.delayline.relay.RelayListener;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Counts bundle outcomes, and logs bundles that this replica cannot decode. */
public final class DrainMetrics {
  /** The maximum length of untrusted text in a log line. */
  private static final int MAX_LOGGED_CHARS = 200;

  final Counter received;
  final Counter rerouted;
  final Counter requeued;
  final Counter released;
  final Counter expired;
  private final Counter unreadable;
  private final NewerBundleVersionTracker newer;
  private final RelayListener listener;
  private final RateLimitedLogger warnings;

  /** Records requeued after an attempt that may have reached the target. */
  final Counter possibleDuplicates;

  /**
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   */
  public DrainMetrics(
      MeterRegistry registry,
      RelayListener listener,
      RateLimitedLogger warnings,
      LongSupplier nanos) {
    this.listener = listener;
    this.warnings = warnings;
    received = bundleCounter(registry, "received");
    rerouted = bundleCounter(registry, "rerouted");
    requeued = bundleCounter(registry, "resent");
    released = bundleCounter(registry, "returned");
    expired = bundleCounter(registry, "expired");
    unreadable = bundleCounter(registry, "unreadable");
    newer = new NewerBundleVersionTracker(bundleCounter(registry, "newer"), nanos);
    possibleDuplicates = registry.counter(MeterNames.REDELIVERED);
  }

  /** Reports the messages that a lease ends without. */
  void recordUnsettled(BundleLease lease) {
    if (lease.contents() instanceof LeaseContents.Records records) {
      lease.unsettled().stream()
          .map(records.messages()::get)
          .filter(message -> !WaitingDeadLetter.is(message))
          .forEach(listener::postponed);
    }
  }

  void recordUnreadable(String messageId, String reason) {
    unreadable.increment();
    warnings.log(
        "unreadable",
        "Cannot decode SQS message %s from the delay queue; sending it to the dead-letter topic. Check that only Delayline writes to the queue. Cause: %s"
            .formatted(
                PrintableText.sanitize(messageId, MAX_LOGGED_CHARS),
                PrintableText.sanitize(reason, MAX_LOGGED_CHARS)));
  }

  void recordNewerVersion(String messageId, NewerBundleVersionException bundle) {
    newer.record(messageId, bundle);
    warnings.log(
        "newer",
        "Leaving SQS message %s in the delay queue for newer replicas. %s Finish the upgrade."
            .formatted(PrintableText.sanitize(messageId, MAX_LOGGED_CHARS), bundle.getMessage()));
  }

  /** A status warning if this replica recently received bundles of a newer format version. */
  public Optional<String> problem() {
    return newer.problem();
  }

  private static Counter bundleCounter(MeterRegistry registry, String kind) {
    return registry.counter(MeterNames.BUNDLES, "kind", kind);
  }
}
