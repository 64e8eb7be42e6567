package io.delayline.feature.requests.check;

import static io.delayline.feature.requests.check.CancellationFixture.message;
import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.app.CancellationService;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of cancellation checks, and their behaviour when the table fails. */
class MarkerCheckTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant EARLIER = NOON.minusSeconds(60);

  private final ManualClock clock = new ManualClock(NOON);
  private final CancellationFixture fixture = new CancellationFixture(clock);

  private Verdict check(String id, Instant created, Instant due) {
    return verdict(fixture.service, message(id, created, due));
  }

  @Test
  void eachShardOfASecondIsReadOnce() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(check("id-" + i, EARLIER, NOON.plusMillis(1_000 + i))).isEqualTo(Verdict.DELIVER);
    }
    assertThat(fixture.table.calls(TableCall.READ_MARKERS)).isEqualTo(4);
    assertThat(fixture.table.calls(TableCall.RAISE_WATERMARK)).isEqualTo(1);
  }

  @Test
  void suppressesExactlyTheCancelledMessagesOfAMassCancel() {
    int cancelled = 100_000;
    Instant due = NOON.plusSeconds(3_600);
    assertThat(IntStream.range(0, cancelled))
        .allMatch(
            i -> fixture.cancel(message("id-" + i, EARLIER, due)).equals(SendOutcome.ACKNOWLEDGED));

    clock.advance(Duration.ofSeconds(3_598));
    CancellationService sender = fixture.newReplica();

    assertThat(IntStream.range(0, 2 * cancelled))
        .allMatch(i ->
            verdict(sender, message("id-" + i, EARLIER, due))
                .equals(i < cancelled ? CancellationCheck.CANCELLED : Verdict.DELIVER));
  }

  @Test
  void raisesWatermarkEveryFewSeconds() {
    for (int i = 0; i < 60; i++) {
      check("id", EARLIER, clock.instant().plusSeconds(2));
      clock.advance(Duration.ofSeconds(1));
    }
    assertThat(fixture.table.calls(TableCall.RAISE_WATERMARK)).isBetween(15, 30);
  }

  /** The delay is below the minimum window, or the id is generated. */
  @Test
  void skipsTableForUncancellableMessages() {
    check("id", NOON, NOON.plusMillis(4_999));
    check("id", NOON, NOON);
    check("id", EARLIER, EARLIER);
    check("delay-0-7", NOON, EARLIER);
    check("delay-0-7", EARLIER, NOON.plusSeconds(1));
    assertThat(
            fixture.table.calls(TableCall.READ_MARKERS)
                + fixture.table.calls(TableCall.RAISE_WATERMARK))
        .isZero();
  }

  @Test
  void doesNotCacheFailures() {
    for (TableCall call : new TableCall[] {TableCall.RAISE_WATERMARK, TableCall.READ_MARKERS}) {
      fixture.table.fail(call, CallFault.LOST_REQUEST);
      assertThat(check("id", EARLIER, NOON)).isInstanceOf(Verdict.Wait.class);
    }
    assertThat(check("id", EARLIER, NOON)).isEqualTo(Verdict.DELIVER);
  }

  /** Otherwise every message would hold its lease and memory until its read timed out. */
  @Test
  void allowsOneProbeWhileBreakerIsOpen() {
    fixture.table.fail(TableCall.READ_MARKERS, CallFault.LOST_REQUEST);
    check("id", EARLIER, NOON);
    fixture.table.during(
        TableCall.READ_MARKERS,
        () -> {
          fixture.table.during(TableCall.READ_MARKERS, () -> {});
          int before = fixture.table.calls(TableCall.READ_MARKERS);
          for (int second = 1; second < 10; second++) {
            assertThat(check("id", EARLIER, NOON.plusSeconds(second)))
                .isInstanceOf(Verdict.Wait.class);
          }
          assertThat(fixture.table.calls(TableCall.READ_MARKERS)).isEqualTo(before);
        });
    assertThat(check("id", EARLIER, NOON)).isEqualTo(Verdict.DELIVER);
    assertThat(check("id", EARLIER, NOON.plusSeconds(1))).isEqualTo(Verdict.DELIVER);
  }

  /** One second's markers can exceed the read throughput of a partition key. */
  @Test
  void throttlingDoesNotOpenBreaker() {
    fixture.table.fail(TableCall.READ_MARKERS, CallFault.THROTTLED);
    assertThat(check("id", EARLIER, NOON)).isInstanceOf(Verdict.Wait.class);
    fixture.table.during(
        TableCall.READ_MARKERS,
        () -> {
          fixture.table.during(TableCall.READ_MARKERS, () -> {});
          assertThat(check("id", EARLIER, NOON.plusSeconds(1))).isEqualTo(Verdict.DELIVER);
        });
    assertThat(check("id", EARLIER, NOON)).isEqualTo(Verdict.DELIVER);
  }

  /** The watermark would prevent cancelling any message due before it. */
  @Test
  void aSecondIsNotClosedDaysAhead() {
    assertThat(check("id", EARLIER, NOON.plusSeconds(86_400))).isInstanceOf(Verdict.Wait.class);
    assertThat(fixture.table.markers().readWatermarks().ofAll())
        .isLessThan(NOON.plusSeconds(11).getEpochSecond());
    fixture.table.during(
        TableCall.READ_MARKERS,
        () -> {
          fixture.table.during(TableCall.READ_MARKERS, () -> {});
          assertThat(check("id", EARLIER, NOON.plusSeconds(1)))
              .as("the circuit breaker stays closed")
              .isEqualTo(Verdict.DELIVER);
        });
    assertThat(check("id", EARLIER, NOON.plusSeconds(2))).isEqualTo(Verdict.DELIVER);
  }

  /** A watermark raised by a wrong clock could never be lowered. */
  @Test
  void doesNotRaiseWatermarkAfterClockJump() {
    clock.step(Duration.ofHours(1));
    assertThat(check("id", EARLIER, clock.instant())).isInstanceOf(Verdict.Wait.class);
    assertThat(fixture.table.markers().readWatermarks().ofAll()).isZero();
  }
}
