package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.RetryPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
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
  private final Table table;
  private final WatermarkLimit limit;
  private final Duration window;
  private final InstantSource wall;
  private final LongSupplier nanos;

  /** The former replicas may have delivered the messages of all earlier epoch seconds. */
  private final AtomicLong deliveredBefore = new AtomicLong();

  private long nextAttemptNanos;
  private volatile boolean isOn;
  private volatile boolean isStored;

  /**
   * The calls to the table. Each may throw {@link ServiceUnavailableException}.
   *
   * @param isTurnedOn whether another replica has recorded that cancellation is on
   * @param recordTurnedOn lets later replicas accept requests from their start; idempotent
   */
  public record Table(MarkerStore markers, BooleanSupplier isTurnedOn, Runnable recordTurnedOn) {}

  /** Creates a decoder that rejects requests at first. */
  public CancelRollout(
      RecordDecoder rejecting,
      RecordDecoder accepting,
      BooleanSupplier membersHonourCancels,
      Table table,
      WatermarkLimit limit,
      Duration window,
      Host host) {
    this.rejecting = rejecting;
    this.accepting = accepting;
    this.membersHonourCancels = membersHonourCancels;
    this.table = table;
    this.limit = limit;
    this.window = window;
    this.wall = host.wall();
    this.nanos = host.nanos();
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
        store();
        isStored = true;
      }
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports a persistent failure.
      log.debug("Storing that cancellation is on failed", e);
    }
  }

  private void tryToTurnOn() {
    if (!isOn && membersHonourCancels.getAsBoolean()) {
      closeSeconds();
      isOn = true;
      log.info("Every replica honours cancels, so requests are now accepted");
    }
  }

  /**
   * The former replicas have delivered messages without closing their seconds, and one that is
   * stopping still delivers those that it holds. Unless another replica has done so, this one
   * closes these seconds, so that their cancels are too late. That works without the table.
   */
  private void closeSeconds() {
    if (!isKnownToBeOn()) {
      long heldUntil = wall.instant().plus(window).getEpochSecond();
      limit.raiseTo(deliveredBefore.accumulateAndGet(heldUntil, Math::max));
    }
  }

  private boolean isKnownToBeOn() {
    try {
      return table.isTurnedOn().getAsBoolean();
    } catch (ServiceUnavailableException _) {
      return false;
    }
  }

  private void store() {
    if (deliveredBefore.get() > 0) {
      table.markers().raiseWatermark(Lane.ALL, deliveredBefore.get());
    }
    table.recordTurnedOn().run();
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
