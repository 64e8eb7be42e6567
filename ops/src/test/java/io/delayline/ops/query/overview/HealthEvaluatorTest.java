package io.delayline.ops.query.overview;

import static io.delayline.ops.query.overview.ReplicaSamples.counter;
import static io.delayline.ops.query.overview.ReplicaSamples.running;
import static io.delayline.ops.query.overview.ReplicaSamples.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.progress.WaitProblems;
import io.delayline.ops.query.overview.HealthVerdict.Level;
import io.delayline.ops.source.QueueDepth;
import io.delayline.runtime.MeterNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthEvaluatorTest {
  private List<ReplicaSample> replicas = List.of(running("a", 2_000));
  private ValueOrError<Long> lag = ValueOrError.of(10_000L);
  private long promotionLag = 300;
  private QueueDepth queue = new QueueDepth(500_000, 1_000, 100_000);
  private ValueOrError<QueueDepth> burstQueue = ValueOrError.of(new QueueDepth(0, 0, 0));
  private CounterValues lastMinute = CounterValues.ZERO;

  @Test
  void isHealthyAtEveryThreshold() {
    assertVerdict(Level.HEALTHY);
  }

  @Test
  void warnsAboveEveryThreshold() {
    lag = ValueOrError.of(10_001L);
    promotionLag = 301;
    queue = new QueueDepth(0, 1_001, 100_001);
    assertVerdict(
        Level.WARNING, "kafka-lag", "promotion-behind", "queue-backlog", "queue-in-flight");
  }

  @Test
  void isNotHealthyWhileASourceIsUnknown() {
    lag = ValueOrError.pending();
    assertVerdict(Level.CHECKING);
    lag = ValueOrError.failed("Kafka is unavailable");
    assertVerdict(Level.WARNING, "problems");
  }

  @Test
  void listsCriticalReasonsFirst() {
    replicas = List.of(unreachable("a"), running("b", 2_001), running("c", 5));
    lastMinute = counter(MeterNames.LATE, 1);
    promotionLag = 901;
    assertVerdict(Level.CRITICAL, "late", "promotion-behind", "not-ready");
  }

  @Test
  void isHealthyIfNoDeliveryCountsAsLate() {
    replicas = List.of(running("a", 270_000));
    assertVerdict(Level.HEALTHY);
  }

  @Test
  void isCriticalWithAnUnreadyReplicaOrNone() {
    replicas = List.of(running("a", 5, "Query failed"));
    assertVerdict(Level.CRITICAL, "not-ready");
    replicas = List.of();
    assertVerdict(Level.CRITICAL, "not-ready");
  }

  @Test
  void reportsAProblemOnceForAllReplicasThatShareIt() {
    replicas =
        List.of(
            running("a:1", 5, "Writing to topic t1 has failed for 20 s. Cause: request 17"),
            running("b:1", 5, "Writing to topic t1 has failed for 9 s. Cause: request 18"),
            running("c:1", 5, "Writing to topic t2 has failed for 20 s. Cause: request 19"),
            unreachable("d:1"),
            unreachable("e:1"));
    assertThat(assertVerdict(Level.CRITICAL, "not-ready", "not-ready", "not-ready").reasons())
        .map(HealthVerdict.Reason::text)
        .satisfiesExactly(
            first -> assertThat(first).contains("a:1", "topic t1").endsWith("(Also on b:1.)"),
            second -> assertThat(second).contains("c:1", "topic t2").doesNotContain("Also"),
            third -> assertThat(third).endsWith("(Also on e:1.)"));
  }

  @Test
  void showsTheLongestWaitForCancelsOnceAndWhole() {
    String longest = waitFor("delay-2", 71);
    replicas =
        List.of(
            ReplicaSamples.waiting("a:1", 70, waitFor("delay-1", 70)),
            ReplicaSamples.waiting("b:1", 71, longest),
            ReplicaSamples.waiting(
                "c:1", 12, waitFor("delay-3", 12), "Intake is stuck in delay-4."));
    assertThat(assertVerdict(Level.WARNING, "cancel-wait", "problems").reasons().getFirst().text())
        .isEqualTo("Replica b:1 reports: " + longest + " (Also on a:1, c:1.)");
  }

  private static String waitFor(String partition, int seconds) {
    return WaitProblems.waiting(
        Duration.ofSeconds(seconds),
        Optional.of(Lane.except(List.of("billing"))),
        partition + " is behind an open transaction.",
        false);
  }

  @ParameterizedTest
  @CsvSource({
    "key_range,throttled-key-range",
    "account,throttled-account",
    "table,throttled-table",
    "unknown,throttled-table"
  })
  void linksEachThrottleCauseToItsRunbook(String cause, String runbook) {
    lastMinute = counter(MeterNames.DYNAMODB_THROTTLES, 3, "action", "Query", "cause", cause);
    assertVerdict(Level.WARNING, runbook);
  }

  @Test
  void isCriticalAfterALostSlice() {
    lastMinute = counter(MeterNames.SLICES_LOST, 1);
    assertVerdict(Level.CRITICAL, "lost-slice");
  }

  @Test
  void warnsOfAnUnreadableBurstQueueButNotOfItsBacklog() {
    burstQueue = ValueOrError.of(new QueueDepth(0, 50_000, 0));
    assertVerdict(Level.HEALTHY);
    burstQueue = ValueOrError.failed("The queue does not exist");
    assertVerdict(Level.WARNING, "problems");
  }

  private HealthVerdict assertVerdict(Level level, String... runbooks) {
    var services =
        new InstallationOverview.Services(
            lag,
            ValueOrError.of(new InstallationOverview.Promotion(promotionLag, 4)),
            ValueOrError.of(queue),
            burstQueue,
            ValueOrError.pending());
    HealthVerdict verdict =
        HealthEvaluator.evaluate(
            ValueOrError.of(replicas), services, lastMinute, Duration.ofMinutes(15));

    assertThat(verdict.level()).isEqualTo(level);
    assertThat(verdict.reasons())
        .map(HealthVerdict.Reason::runbook)
        .containsExactly(runbooks)
        .allSatisfy(name -> assertThat(Path.of("runbooks", name + ".md")).exists());
    return verdict;
  }
}
