package io.delayline.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointProblem;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.resilience.CallRetrier.Policy;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallRetrierTest {
  private static final ServiceUnavailableException FAILURE =
      new ServiceUnavailableException("throttled");
  private static final SendOutcome THROTTLED = SendOutcome.notApplied("throttled");
  private static final SendOutcome UNKNOWN = SendOutcome.unknownOutcome("connection reset");

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final CallRetrier standard = retrier(Policy.STANDARD);

  @Test
  void givesUpAfterTwelveAttemptsAndLessThanTheLead() {
    assertThat(attempts(standard, FAILURE, Duration.ZERO)).isEqualTo(12);
    assertThat(clock.instant().toEpochMilli()).isBetween(600L, 1_300L);
  }

  @Test
  void retriesTimeoutsOnlyUnderTheExtendedPolicy() {
    assertThat(attempts(standard, FAILURE, Duration.ofSeconds(3))).isEqualTo(1);
    assertThat(attempts(retrier(Policy.EXTENDED), FAILURE, Duration.ofSeconds(3))).isEqualTo(3);
  }

  @ParameterizedTest
  @EnumSource
  void doesNotRetryAfterAFreezeDuringTheBackoff(Policy policy) {
    var host =
        new FakeHost(
            clock,
            () -> {
              clock.advance(Duration.ofSeconds(10));
              return new FakeSleeper(clock);
            });

    assertThat(attempts(new CallRetrier(host, policy), FAILURE, Duration.ZERO)).isEqualTo(1);
  }

  @Test
  void suspendsRetriesDuringAnOutageUntilACallSucceeds() {
    assertThat(Stream.generate(() -> attempts(standard, FAILURE, Duration.ZERO)).limit(7))
        .containsExactly(12, 12, 12, 12, 12, 1, 1);

    assertThat(standard.get(() -> "item")).isEqualTo("item");
    assertThat(attempts(standard, FAILURE, Duration.ZERO)).isEqualTo(12);
  }

  @Test
  void doesNotRetryAMalformedControlItem() {
    var malformed =
        new InvalidCheckpointException(
            new CheckpointProblem("frontier", "It is text.", "Delete it."));
    assertThat(attempts(standard, malformed, Duration.ZERO)).isEqualTo(1);
  }

  @Test
  void stopsWhenInterruptedAndKeepsTheInterrupt() {
    Thread.currentThread().interrupt();
    int attempts = attempts(standard, FAILURE, Duration.ZERO);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(attempts).isEqualTo(1);
  }

  @Test
  void outcomeStaysUnknownWhenLaterAttemptsAreThrottled() {
    var responses = List.of(THROTTLED, UNKNOWN, THROTTLED).iterator();

    assertThat(retrier(Policy.BRIEF).batch(List.of("row"), _ -> List.of(responses.next())))
        .containsExactly(UNKNOWN);
    assertThat(responses).isExhausted();
  }

  @Test
  void neverRepeatsASendThatMayHaveTakenEffect() {
    var responses =
        List.of(
            List.of(SendOutcome.ACKNOWLEDGED, UNKNOWN, THROTTLED),
            List.of(SendOutcome.ACKNOWLEDGED));
    List<List<String>> requests = new ArrayList<>();

    List<SendOutcome> outcomes =
        retrier(Policy.NOT_IDEMPOTENT)
            .batch(
                List.of("a", "b", "c"),
                entries -> {
                  requests.add(entries);
                  return responses.get(requests.size() - 1);
                });

    assertThat(requests).containsExactly(List.of("a", "b", "c"), List.of("c"));
    assertThat(outcomes)
        .containsExactly(SendOutcome.ACKNOWLEDGED, UNKNOWN, SendOutcome.ACKNOWLEDGED);
  }

  private CallRetrier retrier(Policy policy) {
    return new CallRetrier(new FakeHost(clock), policy);
  }

  /** Counts the attempts at a call that always fails. */
  private int attempts(CallRetrier retrier, ServiceUnavailableException failure, Duration latency) {
    AtomicInteger attempts = new AtomicInteger();
    Supplier<String> call =
        () -> {
          attempts.incrementAndGet();
          clock.advance(latency);
          throw failure;
        };
    assertThatThrownBy(() -> retrier.get(call)).isSameAs(failure);
    return attempts.get();
  }
}
