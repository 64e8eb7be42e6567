package io.delayline.loadtest.drill;

import io.delayline.local.process.RelayJar;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.ScaledTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Upgrades an installation that sets nothing but its resources and times, and rolls it back. Each
 * version must start without a problem, find the other's messages by id, and honour its cancels.
 */
final class DefaultsUpgradeDrill implements Drill {
  private static final int PER_SECOND = 50;

  /** With the drill's scaled times, delays up to this are held, queued or parked. */
  private static final int MAX_DELAY_MILLIS = 22_000;

  /** The longest delay of the records that are parked before a deployment. */
  private static final int STORED_DELAY_MILLIS = 60_000;

  /** Outlasts a deployment, so that only the incoming version can drop the messages. */
  private static final Duration CANCELLED_DELAY = Duration.ofSeconds(150);

  /** A cancel that is written this long before the due time must win. */
  private static final Duration CANCEL_LEAD = Duration.ofSeconds(35);

  private static final int STORED_RECORDS = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Override
  public String name() {
    return "upgrade-defaults";
  }

  @Override
  public String description() {
    return "The same with the default settings, and with cancels by id across the versions.";
  }

  @Override
  public int run(DrillContext context) {
    Path released = ReleasedJar.find();
    context.start(released, ScaledTimes.THIRTEEN_SECONDS);
    context.start(released, ScaledTimes.THIRTEEN_SECONDS);
    context.awaitServing();
    context.awaitFirstPromotion();
    context.underLoad(
        PER_SECOND,
        0,
        MAX_DELAY_MILLIS,
        () -> {
          deploy(context, "upgrade", RelayJar.find());
          deploy(context, "rollback", released);
        });
    // The rollback's cancelled messages are the last to become due.
    DrillContext.await("the backlog is drained", CANCELLED_DELAY.plus(TIMEOUT), context::isDrained);
    return 0;
  }

  /** The ledger lacks the cancelled messages, so delivering one fails the drill. */
  private static void deploy(DrillContext context, String name, Path incoming) {
    context.send(STORED_RECORDS, MAX_DELAY_MILLIS, STORED_DELAY_MILLIS);
    Instant due = Instant.now().plus(CANCELLED_DELAY);
    Map<String, String> headers = Map.of(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    context.requests().send(context.target(), "before-" + name, headers);
    context.requests().send(context.target(), "after-" + name, headers);
    cancel(context, "before-" + name);
    for (int left = context.replicas().size(); left > 0; left--) {
      context.start(incoming, ScaledTimes.THIRTEEN_SECONDS);
      context.awaitServing();
      context.stopOldest();
    }
    if (Instant.now().plus(CANCEL_LEAD).isBefore(due)) {
      cancel(context, "after-" + name);
    } else {
      context.ledger().promise(RequestSender.promise("after-" + name, due.toEpochMilli()));
      context.reportTimingProblem(
          "the " + name + " outlasted the message to cancel; rerun on a less busy machine");
    }
    for (ProxiedReplica replica : context.replicas()) {
      DrillContext.await(
          replica.name() + " should have no problem after the " + name,
          TIMEOUT,
          () -> replica.process().status().required("problems").isEmpty());
    }
  }

  private static void cancel(DrillContext context, String id) {
    context.requests().send(context.target(), id, Map.of(HeaderNames.CANCEL, "true"));
  }

  @Override
  public void verify(DrillContext context) {
    double rejected = context.counters().sum("delayline_records_rejected_total");
    if (rejected > 0) {
      context.reportProblem("%.0f records were rejected".formatted(rejected));
    }
  }
}
