package io.delayline.feature.requests.intake;

import io.delayline.model.RetryPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects requests during the deployment that turns cancellation on, until no replica is left that
 * would deliver a cancelled message. The replicas that are being replaced reject them too. Holding
 * a request instead would stall its partition for the whole deployment, and readiness must not wait
 * either, because the old replicas stop only when the new ones are ready.
 *
 * <p>Only intake's thread may decode. Any thread may call the other methods.
 */
public final class CancelRollout implements RecordDecoder {
  private static final Logger log = LoggerFactory.getLogger(CancelRollout.class);
  private static final Duration MIN_PAUSE = Duration.ofMillis(250);

  /** Attempts take at most about a tenth of intake's time, even if their calls time out. */
  private static final int PAUSE_FACTOR = 10;

  private final RecordDecoder rejecting;
  private final RecordDecoder accepting;
  private final BooleanSupplier membersHonourCancels;
  private final Runnable closeSeconds;
  private final Runnable store;
  private final LongSupplier nanos;
  private long nextAttemptNanos;
  private volatile boolean isOn;
  private volatile boolean isStored;

  /**
   * Creates a decoder that rejects requests at first.
   *
   * @param closeSeconds prepares this replica for requests, even while the table is unavailable
   * @param store then lets later replicas accept requests from their start. It must be idempotent,
   *     and may throw {@link ServiceUnavailableException}.
   */
  public CancelRollout(
      RecordDecoder rejecting,
      RecordDecoder accepting,
      BooleanSupplier membersHonourCancels,
      Runnable closeSeconds,
      Runnable store,
      LongSupplier nanos) {
    this.rejecting = rejecting;
    this.accepting = accepting;
    this.membersHonourCancels = membersHonourCancels;
    this.closeSeconds = closeSeconds;
    this.store = store;
    this.nanos = nanos;
    this.nextAttemptNanos = nanos.getAsLong();
    log.info(
        "Cancellation is turning on. Requests are rejected until every replica honours cancels.");
  }

  /** Checks the members before a rejection, because the last old replica may just have left. */
  @Override
  public DecodedRecord decode(SourceRecord record, Instant now) {
    if (isOn) {
      return accepting.decode(record, now);
    }
    DecodedRecord decoded = rejecting.decode(record, now);
    long start = nanos.getAsLong();
    if (decoded instanceof DecodedRecord.Rejected && start - nextAttemptNanos >= 0) {
      tryToTurnOn();
      long end = nanos.getAsLong();
      nextAttemptNanos = end + Math.max(MIN_PAUSE.toNanos(), PAUSE_FACTOR * (end - start));
    }
    return isOn ? accepting.decode(record, now) : decoded;
  }

  /** Starts to accept requests if every replica honours cancels, and stores that. Blocks. */
  public void advance() {
    tryToTurnOn();
    try {
      if (isOn && !isStored) {
        store.run();
        isStored = true;
      }
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports a persistent failure.
      log.debug("Storing that cancellation is on failed", e);
    }
  }

  private void tryToTurnOn() {
    if (!isOn && membersHonourCancels.getAsBoolean()) {
      closeSeconds.run();
      isOn = true;
      log.info("Every replica honours cancels, so requests are now accepted");
    }
  }

  /** Returns whether the table knows that cancellation is on. */
  public boolean isStored() {
    return isStored;
  }

  @Override
  public Map<String, RetryPolicy> retryPolicies() {
    return accepting.retryPolicies();
  }
}
