package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.ScaledTimes;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The S3 tier with real relay processes and the S3 emulator. */
@Order(2)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class S3TierIT {
  @Test
  void deliversSlicesAndLargeRecordsAcrossARestartAndAnOutage(World world) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(world.s3().createBucket("tier"));
    Ledger ledger = new Ledger();
    Random random = new Random(1);
    try (Site site = Site.in(world, "tier");
        Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger)) {
      String target = site.target("target", 2, Map.of("max.message.bytes", "1200000"));
      RelayProcess first = site.start(settings);
      site.awaitServing(List.of(first));
      for (String kind : List.of("stored", "regrouped", "large")) {
        int bytes = kind.equals("large") ? 1 << 20 : 100;
        sendUntilCounted(
            site,
            kind,
            () -> sender.sendSpread(target, bytes > 100 ? 1 : 200, bytes, 15_000, 35_000, random));
      }
      assertThat(Counters.of(site.running()).count(MeterNames.S3_CALLS, "action", "PutObject"))
          .isPositive();
      world.s3().stop();
      try {
        sendUntilCounted(
            site, "fallback", () -> sender.sendSpread(target, 100, 1_000, 15_000, 20_000, random));
      } finally {
        world.s3().start();
      }
      first.stop();
      settings.put("DELAYLINE_S3_WRITES", "off");
      site.start(settings).awaitReady(Site.START_LIMIT);

      try (var reader = new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
        reader.readUntilComplete(Duration.ofMinutes(3));
      }
      System.out.println("S3 tier: " + ledger.verdict());
      ledger.verdict().assertPromisesKept();
    }
  }

  /**
   * Keeps sending, because a timeout on a busy machine makes the relay use the table for a while.
   */
  private static void sendUntilCounted(Site site, String kind, Runnable send) {
    Awaitility.await("records of kind " + kind)
        .atMost(Timing.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreException(UncheckedIOException.class)
        .until(() -> {
          send.run();
          return Counters.of(site.running()).count(MeterNames.TIER_RECORDS, "kind", kind) > 0;
        });
  }
}
