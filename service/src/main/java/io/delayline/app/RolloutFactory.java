package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.config.Config.CancelMode;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.feature.requests.intake.CancelRollout;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.Optional;

/** Builds what a replica needs during the deployment that turns cancellation on. */
final class RolloutFactory {
  private final ReplicaContext context;
  private final Optional<CancelRollout> rollout;

  RolloutFactory(ReplicaContext context, WatermarkLimit limit) {
    this.context = context;
    rollout =
        context.config().cancellation().mode() == CancelMode.TURNING_ON
            ? Optional.of(create(limit))
            : Optional.empty();
  }

  private CancelRollout create(WatermarkLimit limit) {
    Config config = context.config();
    ServicePorts ports = context.ports();
    var resolver = new SettingsResolver(ports.journal(), ports.checkpoints(), ports.markers());
    var recorder = new SettingsRecorder(ports.journal(), context.wall());
    return new CancelRollout(
        config.recordDecoder(),
        turnedOn().recordDecoder(),
        () -> context.clock().isTrusted() && ports.source().membersHonourCancels(),
        new CancelRollout.Table(
            ports.markers(),
            resolver::isTurnedOn,
            () -> recorder.record(turnedOn().recordedValues(), false)),
        limit,
        config.cancellation().window(),
        context.host());
  }

  private Config turnedOn() {
    return context.config().withCancellation(CancelMode.ON, context.config());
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
