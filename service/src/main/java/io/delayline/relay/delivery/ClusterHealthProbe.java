package io.delayline.relay.delivery;

import io.delayline.runtime.LoopStep;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the Kafka cluster periodically, and immediately after a send with an unknown outcome. SQS
 * receives pause while Kafka is unavailable, because sends could create duplicates and probes
 * cannot.
 *
 * <p>A probe may have gone to the only broker that is silent, so a send that Kafka has just
 * acknowledged also shows that the cluster is available.
 */
public final class ClusterHealthProbe implements LoopStep {
  private static final Logger log = LoggerFactory.getLogger(ClusterHealthProbe.class);
  private static final Duration HEALTHY_INTERVAL = Duration.ofSeconds(5);
  private static final Duration OUTAGE_INTERVAL = Duration.ofMillis(500);

  /** The cluster counts as unavailable while a probe is outstanding for longer than this. */
  private static final Duration OVERDUE_AFTER = Duration.ofSeconds(3);

  private final TopicMetadataLookup topics;
  private final Sleeper sleeper;
  private final LongSupplier nanos;
  private final RateLimitedLogger warnings;
  private volatile OptionalLong probeStartNanos = OptionalLong.empty();
  private volatile boolean available;
  private volatile long acknowledgedAtNanos;

  /** Whether a probe has succeeded since the start, and since the last send timeout. */
  private volatile boolean trustsSends;

  private int sendTimeouts;
  private boolean loggedOutage;

  /**
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   */
  public ClusterHealthProbe(
      TopicMetadataLookup topics, Sleeper sleeper, LongSupplier nanos, RateLimitedLogger warnings) {
    this.topics = topics;
    this.sleeper = sleeper;
    this.nanos = nanos;
    this.warnings = warnings;
    this.acknowledgedAtNanos = nanos.getAsLong() - OVERDUE_AFTER.toNanos();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    int before = sendTimeouts();
    boolean reachable = probe();
    if (storeResult(reachable, before)) {
      logStatus(reachable || hasJustSent());
      sleeper.sleep(reachable ? HEALTHY_INTERVAL : OUTAGE_INTERVAL);
    }
    return true;
  }

  private boolean probe() {
    probeStartNanos = OptionalLong.of(nanos.getAsLong());
    try {
      return topics.isReachable();
    } catch (RuntimeException e) {
      available = false;
      throw e;
    } finally {
      probeStartNanos = OptionalLong.empty();
    }
  }

  /** Stores the result. Discards a success, and returns false, if a send timed out meanwhile. */
  private synchronized boolean storeResult(boolean reachable, int timeoutsBefore) {
    boolean current = !reachable || sendTimeouts == timeoutsBefore;
    available = reachable && current;
    trustsSends |= available;
    return current;
  }

  /** Repeats the warning throughout an outage, because operators read only recent logs. */
  private void logStatus(boolean reachable) {
    if (!reachable) {
      warnings.log(
          "unavailable",
          "Kafka is unavailable; SQS receives are paused until it responds. Check the brokers, the"
              + " network and the Kafka client settings.");
    } else if (loggedOutage) {
      log.info("Kafka is available again");
    }
    loggedOutage = !reachable;
  }

  private synchronized int sendTimeouts() {
    return sendTimeouts;
  }

  /** Marks the cluster unavailable until a probe that starts after this call succeeds. */
  public void onSendTimeout() {
    synchronized (this) {
      sendTimeouts++;
      available = false;
      trustsSends = false;
    }
    sleeper.wake();
  }

  /** Notes that Kafka has acknowledged a send. */
  void onSendAcknowledged() {
    acknowledgedAtNanos = nanos.getAsLong();
  }

  /** Whether a probe or a send shows that Kafka responds. */
  public boolean available() {
    return answersProbes() || hasJustSent();
  }

  private boolean hasJustSent() {
    return trustsSends && nanos.getAsLong() - acknowledgedAtNanos < OVERDUE_AFTER.toNanos();
  }

  /** Whether the last probe succeeded and no probe is overdue. */
  private boolean answersProbes() {
    return available
        && probeStartNanos.stream()
            .noneMatch(since -> nanos.getAsLong() - since > OVERDUE_AFTER.toNanos());
  }

  /** The reason to fail the readiness check, if any. */
  public Optional<String> notReadyReason() {
    return available() ? Optional.empty() : Optional.of("Kafka is unavailable");
  }
}
