package io.delayline.loadtest.drill;

import io.delayline.local.process.RelayJar;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.ScaledTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Upgrades an installation that never set {@code DELAYLINE_CANCEL}, and rolls it back. The release
 * ran without cancellation, so the current replicas must leave it off: it would raise the bill, and
 * the release would not honour the cancels after the rollback.
 */
final class DefaultsUpgradeDrill implements Drill {
  private static final int PER_SECOND = 50;

  /** With the drill's scaled times, delays up to this are held, queued or parked. */
  private static final int MAX_DELAY_MILLIS = 22_000;

  /** The longest delay of the records that are parked before a deployment. */
  private static final int STORED_DELAY_MILLIS = 60_000;

  private static final int STORED_RECORDS = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Override
  public String name() {
    return "upgrade-defaults";
  }

  @Override
  public String description() {
    return "The same without DELAYLINE_CANCEL; cancellation must stay off.";
  }

  @Override
  public int run(DrillContext context) {
    Path released = ReleasedJar.find();
    context.start(released, ScaledTimes.THIRTEEN_SECONDS);
    context.start(released, ScaledTimes.THIRTEEN_SECONDS);
    context.awaitServing();
    context.underLoad(
        PER_SECOND,
        0,
        MAX_DELAY_MILLIS,
        () -> {
          deploy(context, RelayJar.find());
          awaitRejectedCancel(context);
          deploy(context, released);
        });
    return 0;
  }

  private static void deploy(DrillContext context, Path incoming) {
    context.send(STORED_RECORDS, MAX_DELAY_MILLIS, STORED_DELAY_MILLIS);
    for (int left = context.replicas().size(); left > 0; left--) {
      context.start(incoming, ScaledTimes.THIRTEEN_SECONDS);
      context.awaitServing();
      context.stopOldest();
    }
  }

  private static void awaitRejectedCancel(DrillContext context) {
    String due = Instant.now().plus(Duration.ofHours(1)).toString();
    context
        .requests()
        .send(context.target(), "kept", Map.of(HeaderNames.CANCEL, "true", HeaderNames.UNTIL, due));
    DrillContext.await(
        "the upgraded replicas should reject a cancel",
        TIMEOUT,
        () -> context.counters().sum("delayline_records_rejected_total") > 0);
  }
}
