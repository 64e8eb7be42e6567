package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.tier.SliceBundleHandler;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.intake.IntakeExtension;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueRouter;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The only list of the features of a running replica. Each has one factory, and the settings decide
 * which of them do anything. {@link InstallationFactory} is not listed, because its checks run
 * before a replica is built.
 */
final class AllFeatures implements Features {
  private final ReplicaContext context;
  private final LifecycleEventRecorder history;
  private final BacklogCounter backlog;
  private final JournalFactory journal;
  private final RolloutFactory rollout;
  private final RequestsFactory requests;
  private final PurgeFactory.Purges purges;
  private final Optional<TierFactory> tier;

  AllFeatures(ReplicaContext context, DeliveryTimer timer, ShardCountCache shards) {
    this.context = context;
    history = EventsFactory.createHistory(context, timer::isInBurst);
    backlog = BacklogFactory.create(context);
    journal = new JournalFactory(context);
    purges = PurgeFactory.create(context, history);
    requests = new RequestsFactory(context, backlog, purges.monitor());
    rollout = new RolloutFactory(context, requests.limit());
    tier = context.config().tier().bucket().map(_ -> TierFactory.of(context, shards, history));
  }

  @Override
  public RelayListener listener() {
    return journal
        .listener()
        .and(BacklogFactory.createListener(backlog))
        .and(history)
        .and(requests.listener());
  }

  @Override
  public DeliveryGate gate() {
    return gates(requests.check());
  }

  /**
   * Lists all gates. A message and an occurrence of a series differ only in their check for
   * cancels.
   */
  private DeliveryGate gates(DeliveryGate cancels) {
    return purges.monitor().and(cancels);
  }

  @Override
  public List<WorkerLoop> gateLoops() {
    return List.of(purges.loop());
  }

  @Override
  public boolean isGateReady() {
    return purges.monitor().hasRules();
  }

  @Override
  public PayloadOffloader payloads() {
    return tier.map(TierFactory::payloads).orElse(PayloadOffloader.NONE);
  }

  @Override
  public boolean isHandled(DelayedMessage message) {
    return Occurrence.is(message);
  }

  @Override
  public Optional<QueueRouter> router(DelayQueue delayQueue) {
    return BurstFactory.createRouter(context, delayQueue);
  }

  @Override
  public RecoveryLog recoveryLog() {
    return journal.recoveryLog(this::recordedValues);
  }

  private Map<String, String> recordedValues() {
    return rollout.current().recordedValues();
  }

  @Override
  public List<WorkerLoop> loops() {
    WorkerLoop counts =
        BacklogFactory.createLoop(context, backlog, journal.createStep(this::recordedValues));
    return Stream.concat(Stream.of(counts), rollout.createLoop().stream()).toList();
  }

  @Override
  public Handlers handlers(StorageFactory.Storage storage, DeliveryFactory.Delivery delivery) {
    SeriesFactory.Series series =
        SeriesFactory.create(
            context,
            storage,
            delivery,
            requests,
            gates(requests.check()::checkOccurrence),
            backlog);
    Optional<SliceBundleHandler> slices =
        tier.map(each ->
            each.handler(context.ports().queue(), storage, delivery.deliverer(), journal.writer()));
    return new Handlers(
        Optional.of(series.handler()),
        slices.map(BundleHandler.class::cast),
        series.onTick(),
        () -> {
          series.stopSweep().run();
          requests.stop();
          slices.ifPresent(each -> each.work().stop());
        });
  }

  @Override
  public Optional<DeliveryHold> hold() {
    return requests.hold();
  }

  @Override
  public List<DrainFactory.QueueDrain> drains(DrainFactory factory) {
    return BurstFactory.createDrain(context, factory).stream().toList();
  }

  @Override
  public RecordDecoder decoder(Config config) {
    return rollout.decoder().orElseGet(config::recordDecoder);
  }

  @Override
  public RowPacker rowPacker(RowPacker inline) {
    return tier.<RowPacker>flatMap(each -> each.rowPacker(inline)).orElse(inline);
  }

  @Override
  public IntakeExtension intake(RecordAcceptor acceptor) {
    journal.reportInCommits();
    return requests.createIntake(acceptor);
  }

  @Override
  public Optional<IntakeMonitor> intakeMonitor(IntakeLoop intake) {
    return requests.createMonitor(intake);
  }

  @Override
  public void close(Duration timeout) {
    journal.writer().close(timeout.dividedBy(2));
    backlog.close(timeout.dividedBy(2));
  }
}
