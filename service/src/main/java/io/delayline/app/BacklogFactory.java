package io.delayline.app;

import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.backlog.ScalingForecast;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.RelayListener;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;

/** Builds the counts of waiting records, and the forecast that scaling follows. */
final class BacklogFactory {
  private BacklogFactory() {}

  static BacklogCounter create(ReplicaContext context) {
    var scaling = context.config().scaling();
    var forecast =
        new ScalingForecast(
            scaling.maxReplicas(), scaling.replicaRate(), context.wall(), context.lifecycle());

    context.lifecycle().addProblemCheck(forecast::problem);
    context.lifecycle().addProblemCheck(forecast::cancelProblem);
    return new BacklogCounter(context.ports().backlog(), forecast, context.wall(), context.nanos())
        .withGauges(context.registry());
  }

  /** Leaves a series to {@code DefinitionWriter}, which can give it another first due time. */
  static RelayListener createListener(BacklogCounter backlog) {
    return new RelayListener() {
      @Override
      public void accepted(DelayedMessage message) {
        if (!Occurrence.is(message)) {
          backlog.accepted(message);
        }
      }

      @Override
      public void delivered(DelayedMessage message, Duration sinceDue) {
        backlog.delivered(message, sinceDue);
      }
    };
  }

  /**
   * Builds the loop that writes the counts once a second.
   *
   * @param first shares the loop; if it returns true, the counts wait for the next iteration
   */
  static WorkerLoop createLoop(ReplicaContext context, BacklogCounter backlog, LoopStep first) {
    LoopStep step =
        () -> {
          if (first.runOnce()) {
            return true;
          }
          backlog.flushAndRefresh();
          return false;
        };
    Host host = context.host();
    return new WorkerLoop("backlog", step, host.newSleeper(), host, Duration.ofSeconds(1));
  }
}
