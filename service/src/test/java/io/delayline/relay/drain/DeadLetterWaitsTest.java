package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The target refuses every record, and the dead-letter topic is missing. */
class DeadLetterWaitsTest {
  private final DrainFixture fixture = new DrainFixture();

  DeadLetterWaitsTest() {
    fixture.emitter.respondWith(
        "orders",
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large")));
    fixture.deadLetters.respondWith(SendOutcome.notApplied("the topic does not exist"));
  }

  /** The loop of the postponed bundles moves the clock, by a quarter of a second while any wait. */
  private void run(int seconds) throws InterruptedException {
    Instant end = fixture.clock.instant().plusSeconds(seconds);
    while (fixture.clock.instant().isBefore(end)) {
      do {
        fixture.drain();
      } while (fixture.mayReceive && fixture.queue.visible() > 0);
      fixture.retrier.runOnce();
    }
    fixture.drain();
  }

  private void addEachSecond(int bundles) throws InterruptedException {
    for (int i = 0; i < bundles; i++) {
      fixture.put(DrainFixture.dueAfter(i, 0));
      run(1);
    }
  }

  /** The copy of a probe ends its wait, which must not happen once for each bundle. */
  @Test
  void bundlesOfDifferentAgesAreCopiedTogether() throws Exception {
    fixture.queue.retainFor(Duration.ofMinutes(8));
    addEachSecond(100);
    int before = fixture.queue.successfulReceives();

    run(600);

    assertThat(fixture.queue.size()).isEqualTo(100);
    assertThat(fixture.queue.successfulReceives() - before).isLessThan(250);
  }

  @Test
  void theBundlesReturnToSqsIfTheirProbeCannotBeRetried() throws Exception {
    addEachSecond(3);
    run(100);
    assertThat(fixture.postponed.size()).isEqualTo(3);

    fixture.mayReceive = false;
    run(25);

    assertThat(fixture.queue.visible()).isEqualTo(3);
  }

  @Test
  void unreadableMessagesWaitToo() throws Exception {
    fixture.queue.put("not a bundle", Duration.ZERO);
    fixture.queue.put("nor is this", Duration.ZERO);
    run(300);
    assertThat(fixture.queue.successfulReceives()).isOne();

    fixture.deadLetters.respondWith(SendOutcome.ACKNOWLEDGED);
    run(10);

    assertThat(fixture.deadLetters.letters()).hasSize(2);
    assertThat(fixture.queue.size()).isZero();
    fixture.assertNothingInFlight();
  }

  @Test
  void theProbesHaveAMemoryLimit() {
    var waits = new DeadLetterWaits(fixture.packer, DrainFixture.LEASE, fixture.clock::nanos);
    var contents = new LeaseContents.Unreadable("x".repeat(1 << 20), "not a bundle");

    long probes =
        IntStream.range(0, 10)
            .mapToObj(i -> {
              BundleLease lease = fixture.lease(contents, _ -> {});
              lease.completeAll(SendOutcome.notApplied("denied").withDeadLetterFault("topic " + i));
              return waits.join(lease);
            })
            .flatMap(Optional::stream)
            .count();

    assertThat(probes).isEqualTo(4);
  }
}
