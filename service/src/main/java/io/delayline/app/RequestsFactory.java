package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.MissedCancelReporter;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.TopicLogTracker;
import io.delayline.feature.requests.intake.RequestIntake;
import io.delayline.feature.requests.intake.RequestSteps;
import io.delayline.feature.requests.progress.IntakeProgressMonitor;
import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.feature.requests.progress.TransactionWaits;
import io.delayline.feature.requests.progress.UnreadRequestHold;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RelayListener;
import io.delayline.relay.intake.IntakeExtension;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Builds cancellation and the id index, and connects them to intake. {@link SeriesFactory} builds
 * on them.
 */
final class RequestsFactory {
  private final ReplicaContext context;
  private final boolean isOn;
  private final WatermarkLimit limit;
  private final TransactionWaits transactionWaits = new TransactionWaits();
  private final TableAccess table;
  private final CancellationService service;
  private final RequestSteps steps;

  RequestsFactory(ReplicaContext context, BacklogCounter backlog, DeliveryGate purges) {
    this.context = context;
    Config config = context.config();
    Host host = context.host();
    table = new TableAccess(host);
    var reporter =
        new CancelReporter(
            context.registry(), EventsFactory.createPublisher(context), backlog::cancelled);
    var missed =
        new MissedCancelReporter(
            context.registry(),
            context.newWarningLogger(MissedCancelReporter.class),
            context.wall());
    var wiring =
        new CancellationWiring(
            config,
            context.ports().markers(),
            context.ports().idIndex().withBreaker(),
            context.wall(),
            new CancelExecutors(
                new BoundedExecutor(host.urgentThreads(), Tuning.MARKER_READS),
                host.bulkExecutor(Tuning.MARKER_WRITES),
                host.urgentThreads(),
                host.threads(),
                host.timer(Tuning.MARKER_LINGER),
                host::newSleeper),
            host.bulkExecutor(Tuning.INDEX_CALLS),
            host.timer(Tuning.INDEX_LINGER),
            context.registry(),
            reporter);
    limit =
        config.cancellation().waitsForIntake()
            ? new WatermarkLimit(context.wall(), config.cancellation().window())
            : WatermarkLimit.none();
    context
        .registry()
        .gauge(MeterNames.CANCEL_WAIT, limit, each -> (double) each.waited().toSeconds());
    context.lifecycle().setWaitingTargets(limit::waitingTargets);
    service = wiring.newService(context.clock(), host.random(), limit, missed);
    context.lifecycle().addProblemCheck(missed::problem);
    context.lifecycle().addProblemCheck(service.log()::problem);
    isOn = config.cancellation().mode().honoursMarkers();
    var definitions =
        new DefinitionWriter(
            wiring.index(), wiring.indexCalls(), context.wall(), backlog::accepted);
    steps =
        new RequestSteps(
            service.handler(),
            wiring.newIndexer(service.handler(), (occurrence, _) -> purges.mayDrop(occurrence)),
            Optional.of(definitions));
  }

  CancellationCheck check() {
    return isOn ? service.check() : CancellationCheck.NONE;
  }

  WatermarkLimit limit() {
    return limit;
  }

  Optional<DeliveryHold> hold() {
    return context.config().cancellation().waitsForIntake()
        ? Optional.of(new UnreadRequestHold(limit, transactionWaits, service.repeats()))
        : Optional.empty();
  }

  /** Each tick moves markers from the cancel log towards their due seconds. */
  RelayListener listener() {
    return new RelayListener() {
      @Override
      public void tickHandled() {
        if (isOn) {
          service.log().onTick();
        }
      }
    };
  }

  void stop() {
    service.log().stop();
  }

  IntakeExtension createIntake(RecordAcceptor acceptor) {
    watchLogs(service.handler().topicLogs());
    return new RequestIntake(steps, acceptor, limit, table, isOn, context.host());
  }

  private void watchLogs(TopicLogTracker tracker) {
    Host host = context.host();
    context
        .ports()
        .source()
        .watchLogs(log -> {
          tracker.observe(log);
          Executor retryTimer = host.delayedExecutor(Duration.ofSeconds(1), host.threads());
          host.threads().execute(() -> tracker.storeOrRetry(retryTimer));
        });
  }

  /** Builds the loop that raises the limit, if messages wait for intake. */
  Optional<Features.IntakeMonitor> createMonitor(IntakeLoop intake) {
    Config config = context.config();
    if (!config.cancellation().waitsForIntake()) {
      return Optional.empty();
    }
    Sleeper sleeper = context.host().newSleeper();
    var monitor =
        new IntakeProgressMonitor(
            context.ports().source(),
            service.watermark(),
            table,
            intake::hasJustCommitted,
            limit,
            transactionWaits,
            config.cancelPolicy(),
            config.cancellation().maxWait(),
            config.rules().topicTargets(),
            context.clock(),
            context.host(),
            sleeper);
    context.lifecycle().addProblemSource(monitor::problems);
    context.lifecycle().setNotices(monitor::notices);
    // A deployment stops an old replica as soon as the new one is ready.
    context
        .lifecycle()
        .addReadinessCheck(() ->
            Optional.of("the replica is reading the progress of the consumer group")
                .filter(_ -> monitor.isStarting()));
    var loop = new WorkerLoop("intake-progress", monitor, sleeper, context.host());
    return Optional.of(new Features.IntakeMonitor(loop, monitor::isStarting));
  }
}
