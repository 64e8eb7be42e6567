package io.delayline.app;

import io.delayline.cancel.CancelHandler;
import io.delayline.cancel.CancelLog;
import io.delayline.cancel.CancellationCheck;
import io.delayline.cancel.CancellationService;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.config.Config;
import io.delayline.events.EventPublisher;
import io.delayline.events.LifecycleEventRecorder;
import io.delayline.index.IdIndexer;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Tuning;
import io.delayline.series.DefinitionWriter;
import io.delayline.series.Redefinition;
import io.delayline.series.SeriesStore;
import java.time.Duration;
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
      CancelHandler handler,
      CancelLog log,
      IdIndexer indexer,
      DefinitionWriter definitions) {}

  private CancellationFactory() {}

  static Cancellation create(ReplicaContext context) {
    Config config = context.config();
    Config.CancelMode mode = config.cancellation().mode();
    Duration ttlGrace = config.parking().ttlGrace();
    var service =
        new CancellationService(
            context.ports().markers(),
            context.wall(),
            context.clock(),
            context.newExecutor(Tuning.MARKER_READS),
            context.host().bulkExecutor(Tuning.MARKER_WRITES),
            context.host().threads(),
            context.host().timer(Tuning.MARKER_LINGER),
            context.host()::newSleeper,
            context.host().random(),
            context.registry(),
            config.cancelPolicy(),
            () -> mode == Config.CancelMode.PACKED && context.ports().source().allMembersPack(),
            createPublisher(context));
    SeriesStore index = context.ports().idIndex().withBreaker();
    BoundedExecutor indexCalls = context.host().bulkExecutor(Tuning.INDEX_CALLS);
    var indexer =
        new IdIndexer(
            index,
            service.handler(),
            Redefinition.rules(index, service.handler().decider(), context.wall(), ttlGrace),
            context.wall(),
            ttlGrace,
            indexCalls,
            context.host().timer(Tuning.INDEX_LINGER),
            context.registry());
    context.lifecycle().addProblemCheck(service.log()::problem);
    return new Cancellation(
        mode == Config.CancelMode.OFF ? CancellationCheck.NONE : service.check(),
        service.handler(),
        service.log(),
        indexer,
        new DefinitionWriter(index, indexCalls, context.wall()));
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
