package io.delayline.app;

import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;

/** Builds the gate that drops purged messages, and the loop that reads its rules. */
final class PurgeFactory {
  record Purges(PurgeMonitor monitor, WorkerLoop loop) {}

  private PurgeFactory() {}

  static Purges create(ReplicaContext context, LifecycleEventRecorder history) {
    Host host = context.host();
    Sleeper sleeper = host.newSleeper();
    var purges =
        new PurgeMonitor(
            context.ports().purges(),
            host.wall(),
            host.nanos(),
            sleeper,
            history,
            context.registry());
    context.lifecycle().addProblemCheck(purges::problem);
    context.lifecycle().addReadinessCheck(purges::unreadyReason);
    // ECS stops an old task once the new one has started.
    context.lifecycle().addStartCheck(() -> purges.unreadyReason().filter(_ -> !purges.hasRead()));
    return new Purges(purges, new WorkerLoop("purges", purges, sleeper, host));
  }
}
