package io.delayline.app;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Tuning;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Builds the publishers of events. */
final class EventsFactory {
  private EventsFactory() {}

  static LifecycleEventRecorder createHistory(ReplicaContext context, BooleanSupplier inBurst) {
    return context.config().cancellation().history()
        ? LifecycleEventRecorder.of(
            createPublisher(context).yieldingTo(inBurst, context.host().newSleeper()),
            context.wall(),
            EventsFactory::describe)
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
