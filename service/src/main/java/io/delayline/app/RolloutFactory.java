package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.config.Config.CancelMode;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.feature.requests.intake.CancelRollout;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Builds what a replica needs during the deployment that turns cancellation on. */
final class RolloutFactory {
  private final ReplicaContext context;
  private final SettingsResolver table;
  private final Optional<CancelRollout> rollout;

  /** The former replicas may have delivered the messages of all earlier epoch seconds. */
  private final AtomicLong deliveredBefore = new AtomicLong();

  RolloutFactory(ReplicaContext context, WatermarkLimit limit) {
    this.context = context;
    ServicePorts ports = context.ports();
    table = new SettingsResolver(ports.journal(), ports.checkpoints(), ports.markers());
    rollout =
        Optional.of(context.config())
            .filter(config -> config.cancellation().mode() == CancelMode.TURNING_ON)
            .map(config ->
                new CancelRollout(
                    config.recordDecoder(),
                    turnedOn().recordDecoder(),
                    () -> context.clock().isTrusted() && ports.source().membersHonourCancels(),
                    () -> closeSeconds(limit),
                    this::store,
                    context.nanos()));
  }

  private Config turnedOn() {
    return context.config().withCancellation(CancelMode.ON, context.config());
  }

  /**
   * The former replicas have delivered messages without closing their seconds, and one that is
   * stopping still delivers those that it holds. Unless another replica has done so, this one
   * closes these seconds, so that their cancels are too late.
   */
  private void closeSeconds(WatermarkLimit limit) {
    if (!isKnownToBeOn()) {
      Instant heldUntil = context.wall().instant().plus(context.config().cancellation().window());
      limit.raiseTo(deliveredBefore.accumulateAndGet(heldUntil.getEpochSecond(), Math::max));
    }
  }

  private boolean isKnownToBeOn() {
    try {
      return table.isTurnedOn();
    } catch (ServiceUnavailableException _) {
      return false;
    }
  }

  private void store() {
    if (deliveredBefore.get() > 0) {
      context.ports().markers().raiseWatermark(Lane.ALL, deliveredBefore.get());
    }
    new SettingsRecorder(table.journal(), context.wall())
        .record(turnedOn().recordedValues(), false);
  }

  /** Returns the settings that the journal should have for this replica at the moment. */
  Config current() {
    return rollout.filter(CancelRollout::isStored).isPresent() ? turnedOn() : context.config();
  }

  Optional<RecordDecoder> decoder() {
    return rollout.map(RecordDecoder.class::cast);
  }

  /** Builds the loop that turns cancellation on without a request, so that commands learn of it. */
  Optional<WorkerLoop> createLoop() {
    Host host = context.host();
    return rollout.map(each -> {
      LoopStep step =
          () -> {
            each.advance();
            return false;
          };
      return new WorkerLoop("cancel-rollout", step, host.newSleeper(), host, Duration.ofSeconds(1));
    });
  }
}
