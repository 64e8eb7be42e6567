package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.EmulatorCapability;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Two replicas deliver up to 10,000 records over all three paths, with half of them parked. */
@Order(1)
@Tag(Timing.TAG)
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ_WRITE)
class MixedDelayLoadIT {
  /** Records per {@link #BATCH_INTERVAL}: 500 per second, or 100 on a slow emulator. */
  private static final int BATCH_SIZE = EmulatorCapability.LOAD.isSupported() ? 20 : 4;

  /** Paces the input, because this test measures delivery rather than intake. */
  private static final Duration BATCH_INTERVAL = Duration.ofMillis(40);

  private static final int RECORDS = 500 * BATCH_SIZE;
  private static final int WARM_UP = 500;
  private static final int BYTES = 1024;

  /** Path boundaries. Parked delays include a margin so that their path is certain. */
  private static final int LEAD_MILLIS = 2_000;

  private static final int SHORT_MILLIS = 8_000;
  private static final int PARKED_FROM_MILLIS = 19_000;
  private static final int SPREAD_MILLIS = 30_000;

  private final Random random = new Random(1);

  @Test
  void deliversEveryRecordOnceAndOnTime(World world) {
    try (Site site = Site.in(world, "ten-thousand")) {
      site.startTwo(ScaledTimes.THIRTEEN_SECONDS);
      List<String> targets = List.of(site.target("a", 4), site.target("b", 4));
      // A late duplicate from the warm-up must not reach the measured topics.
      run(site, List.of(site.target("warm-up", 4)), WARM_UP, _ -> random.nextInt(3_000));
      Counters before = Counters.of(site.relays());
      Ledger ledger = run(site, targets, RECORDS, this::delayMillis);
      Counters counted = Counters.of(site.relays()).since(before);
      print(ledger, counted);
      ledger.verdict().assertPromisesKept();
      assertResults(ledger, counted);
      assertThat(site.queue().messages()).as("left in the queue").isZero();
    }
  }

  /** Of six records one is held, two go through the queue and three are parked. */
  private int delayMillis(int number) {
    return switch (number % 6) {
      case 0 -> random.nextInt(LEAD_MILLIS);
      case 1, 2 -> random.nextInt(LEAD_MILLIS, SHORT_MILLIS);
      default -> random.nextInt(PARKED_FROM_MILLIS, SPREAD_MILLIS);
    };
  }

  private static void print(Ledger ledger, Counters counted) {
    System.out.printf(
        "%,d records over a minute: %s%n%s%n"
            + "  per record %.3f SQS calls; per parked record %.3f DynamoDB calls, %.3f units%s%n",
        RECORDS,
        ledger.verdict(),
        latenessByPath(ledger),
        counted.sqsCalls() / RECORDS,
        counted.dynamoCalls() / counted.parked(),
        counted.dynamoUnits() / counted.parked(),
        counted.report());
  }

  private static String latenessByPath(Ledger ledger) {
    return String.format(
        "  held: %s%n  queue: %s%n  parked: %s",
        ledger.lateness(promise -> promise.delayMillis() <= LEAD_MILLIS),
        ledger.lateness(promise ->
            promise.delayMillis() > LEAD_MILLIS && promise.delayMillis() <= SHORT_MILLIS),
        ledger.lateness(promise -> promise.delayMillis() > SHORT_MILLIS));
  }

  private static void assertResults(Ledger ledger, Counters counted) {
    Verdict verdict = ledger.verdict();
    verdict.assertNoDuplicates();
    assertThat(verdict.lateness().max())
        .as("maximum lateness in ms: %s%n%s", verdict, latenessByPath(ledger))
        .isLessThan(2_000);
    assertThat(counted.delivered()).as("delivered records").isEqualTo(RECORDS);
    assertThat(counted.parked())
        .as("parked: three of six")
        .isBetween(RECORDS / 2.0 - 2, RECORDS / 2.0 + 1);
    assertThat(counted.rows("promoted")).as("rows").isEqualTo(counted.rows("written"));
    assertThat(counted.promoted()).isEqualTo(counted.parked());
    assertThat(counted.sum("delayline_overflow_total")).as("overflow").isZero();
  }

  private Ledger run(Site site, List<String> targets, int records, IntUnaryOperator delayMillis) {
    Ledger ledger = new Ledger();
    try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger);
        TargetTopicReader verifier = new TargetTopicReader(site.kafka(), targets, ledger)) {

      for (int i = 0; i < records; i++) {
        Instant due = Instant.now().plusMillis(delayMillis.applyAsInt(i));
        sender.sendRandom(targets.get(i % targets.size()), due, BYTES, random);
        if (i % BATCH_SIZE == BATCH_SIZE - 1) {
          Sleep.forDuration(BATCH_INTERVAL);
        }
      }
      sender.flush();
      verifier.readUntilComplete(Timing.TIMEOUT);
      verifier.readFor(Duration.ofSeconds(2));
      return ledger;
    }
  }
}
