package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What only a real process shows of a DynamoDB outage: its log and its exit code. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class TableOutageIT {
  private static final Duration OUTAGE = Duration.ofSeconds(10);

  private final Random random = new Random(9);

  @Test
  void logsLittleWhileTheTableIsUnreachableAndStopsWhileItHangs(World world) {
    try (Site site = Site.in(world, "table-outage");
        AwsProxy proxy = site.dynamoProxy();
        Sender sender = new Sender(site.kafka(), site.delayTopic(), new Ledger())) {
      Map<String, String> environment = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      environment.putAll(proxy.environment());
      RelayProcess relay = site.start(environment);
      site.awaitServing(List.of(relay));
      String target = site.target("a", 4);
      Runnable traffic = () -> sender.sendSpread(target, 20, 200, 14_000, 18_000, random);
      sendUntilMore(relay, "delayline_records_parked_total", traffic);

      proxy.stop();
      sendUntilMore(relay, "delayline_overflow_total", traffic);
      Sleep.forDuration(OUTAGE); // rows come due to be promoted, and cannot be read
      proxy.start();
      sendUntilMore(relay, "delayline_records_parked_total", traffic);
      assertThat(relay.log().lines()).as("lines: %s", relay.log()).hasSizeLessThan(60);

      AtomicBoolean isWriteHanging = new AtomicBoolean();
      proxy.fault((call, api) -> {
        if (call.text().contains("PutRequest")) {
          isWriteHanging.set(true);
        }
        return Faults.blackHole().answer(call, api);
      });
      sendUntil("a write hangs", traffic, isWriteHanging::get);
      assertThat(relay.stop()).as("exit code; its log: %s", relay.log()).isZero();
    }
  }

  private static void sendUntilMore(RelayProcess relay, String counter, Runnable traffic) {
    double before = Counters.of(List.of(relay)).sum(counter);
    sendUntil(counter + " grows", traffic, () -> Counters.of(List.of(relay)).sum(counter) > before);
  }

  private static void sendUntil(String what, Runnable traffic, BooleanSupplier holds) {
    Awaitility.await(what)
        .atMost(Timing.TIMEOUT)
        .until(() -> {
          traffic.run();
          return holds.getAsBoolean();
        });
  }
}
