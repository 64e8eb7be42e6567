package io.delayline.loadtest.drill;

import io.delayline.local.S3Emulator;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * S3 is unavailable until its records are overdue. Records that arrive meanwhile must use the table
 * and be delivered during the outage. Afterwards, the replicas must use S3 again.
 */
record S3OutageDrill(String name, String description) implements Drill {
  @Override
  public boolean supportsTier() {
    return true;
  }

  @Override
  public int run(DrillContext context) {
    context.enableTier();
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    context.fillTier();
    context.awaitAccepted();
    S3Emulator s3 = context.testbed().world().s3();
    s3.stop();
    try {
      runOutage(context);
    } finally {
      s3.start();
    }
    context.fillTier();
    return 1;
  }

  private static void runOutage(DrillContext context) {
    Counters before = context.counters();
    Ledger ledger = new Ledger();
    Site site = context.site();
    String target = site.target("during-outage", 1);
    try (var sender = new Sender(site.kafka(), site.delayTopic(), ledger);
        var reader = new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
      sender.sendSpread(
          target, context.scale().choose(600, 3_000), 1_000, 3_000, 25_000, new Random(24));
      reader.readFor(context.scale().seconds(30, 180));
      reader.readUntilComplete(Duration.ofSeconds(30));
    }
    ledger
        .verdict()
        .broken()
        .forEach(problem -> context.reportProblem("during the outage: " + problem));
    Counters outage = context.counters().since(before);
    if (outage.count(MeterNames.TIER_RECORDS, "kind", "fallback") == 0) {
      context.reportProblem("no record fell back to the table");
    }
    if (outage.count(MeterNames.S3_CALLS, "action", "GetObject") == 0) {
      context.reportProblem("no replica tried to read S3 during the outage");
    }
  }
}
