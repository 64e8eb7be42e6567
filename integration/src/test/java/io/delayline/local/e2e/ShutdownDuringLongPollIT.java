package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.InjectedBundles;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A message arrives in a long poll that was open when the replica was asked to stop. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@Tag(Timing.TAG)
class ShutdownDuringLongPollIT {
  /** The time after SIGTERM by which every receive that was already scheduled has started. */
  private static final Duration STOP_GRACE = Duration.ofMillis(500);

  private final AtomicInteger receives = new AtomicInteger();

  @Test
  void releasesAMessageReceivedDuringShutdown(World world) {
    try (Site site = PromotedSite.in(world, "stop-receiving");
        AwsProxy proxy = site.sqsProxy()) {
      proxy.fault(counting());
      RelayProcess relay = site.start(proxy.environment());
      relay.awaitReady(Site.START_LIMIT);
      Awaitility.await("long polls are open")
          .atMost(Timing.TIMEOUT)
          .until(() -> receives.get() > 1);
      relay.requestStop();
      Sleep.forDuration(STOP_GRACE);
      int begun = receives.get();
      String target = site.target("a", 1);
      Instant due = Instant.now().plusSeconds(60).truncatedTo(ChronoUnit.MILLIS);
      site.queue().plant(BundleBase64.of(InjectedBundles.to(target, site.delayTopic(), due)));
      assertThat(relay.stop()).as("exit code; its log: %s", relay.log()).isZero();
      assertThat(site.queue().messages()).as("messages in the queue").isPositive();
      Timing.assertInDrills(() -> {
        assertThat(receives.get()).as("receives begun after the stop").isEqualTo(begun);
        Awaitility.await("the message is no longer in flight")
            .atMost(8, TimeUnit.SECONDS) // its lease would be 15 s
            .until(() -> site.queue().notInFlight() == 1);
      });
    }
  }

  private Fault counting() {
    return (call, api) -> {
      if (call.action().equals("ReceiveMessage") && call.text().contains("-queue")) {
        receives.incrementAndGet();
      }
      return api.answer(call);
    };
  }
}
