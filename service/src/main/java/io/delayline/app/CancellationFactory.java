package io.delayline.app;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.requests.cancel.CancelExecutors;
import io.delayline.feature.requests.cancel.CancelHandler;
import io.delayline.feature.requests.cancel.CancelLog;
import io.delayline.feature.requests.cancel.CancelReporter;
import io.delayline.feature.requests.cancel.CancellationCheck;
import io.delayline.feature.requests.cancel.CancellationService;
import io.delayline.feature.requests.cancel.WatermarkLimit;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Tuning;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Builds cancellation, the id index and the publishers of events. */
final class CancellationFactory {
  /**
   * @param check tells delivery which messages are cancelled
   * @param handler carries out the cancels that intake reads
   */
  record Cancellation(
      CancellationCheck check,
      WatermarkLimit limit,
      CancelHandler handler,
      CancelLog log,
      IdIndexer indexer,
      DefinitionWriter definitions) {}

  private CancellationFactory() {}

  static Cancellation create(ReplicaContext context, BacklogCounter backlog) {
    Config config = context.config();
    Host host = context.host();
    var reporter =
        new CancelReporter(
            context.registry(),
            createPublisher(context),
            context.newWarningLogger(CancelReporter.class),
            context.wall(),
            backlog::cancelled);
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
    WatermarkLimit limit =
        config.cancellation().waitsForIntake()
            ? new WatermarkLimit(context.wall(), config.cancellation().window())
            : WatermarkLimit.none();
    context
        .registry()
        .gauge(MeterNames.CANCEL_WAIT, limit, each -> (double) each.waited().toSeconds());
    CancellationService service =
        wiring.newService(
            context.clock(), host.random(), context.ports().source()::allMembersPack, limit);
    context.lifecycle().addProblemCheck(reporter::problem);
    context.lifecycle().addProblemCheck(reporter.uncertainOrder()::problem);
    context.lifecycle().addProblemCheck(service.log()::problem);
    return new Cancellation(
        config.cancellation().mode() == Config.CancelMode.OFF
            ? CancellationCheck.NONE
            : service.check(),
        limit,
        service.handler(),
        service.log(),
        wiring.newIndexer(service.handler()),
        new DefinitionWriter(wiring.index(), wiring.indexCalls(), context.wall()));
  }

  static LifecycleEventRecorder createHistory(ReplicaContext context, BooleanSupplier inBurst) {
    return context.config().cancellation().history()
        ? LifecycleEventRecorder.of(
            createPublisher(context).yieldingTo(inBurst, context.host().newSleeper()),
            context.wall(),
            CancellationFactory::describe)
        : LifecycleEventRecorder.NONE;
  }

  /** Events have no payload, and many threads report rows of up to 16 MiB at once. */
  private static List<DelayedMessage> describe(Bundle bundle) {
    try {
      return StorageFactory.CODEC.decodeWithoutPayloads(bundle).messages();
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      return List.of(); // the drain reports an unreadable bundle
    }
  }

  /** History and cancel results use separate publishers, so a burst of history drops no result. */
  static EventPublisher createPublisher(ReplicaContext context) {
    return new EventPublisher(
        context.ports().events(), context.newExecutor(Tuning.EVENT_SENDERS),
        context.registry().counter(MeterNames.EVENTS_LOST),
            context.newWarningLogger(EventPublisher.class));
  }
}
