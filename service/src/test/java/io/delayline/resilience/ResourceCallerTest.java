package io.delayline.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier.Policy;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call that is made during another one shows whether the breaker allows only one probe. */
class ResourceCallerTest {
  private static final SendOutcome THROTTLED = SendOutcome.notApplied("throttled");

  private final ResourceCaller plain =
      ResourceCaller.unmonitored(new FakeHost(new ManualClock(Instant.EPOCH)));
  private final ResourceCaller guarded = plain.withBreaker();

  @Test
  void anOpenBreakerAllowsOneProbeAndClosesWhenItSucceeds() {
    failOnce(guarded);

    read(
        guarded,
        () ->
            assertThatThrownBy(() -> read(guarded, () -> "item"))
                .isInstanceOf(ServiceUnavailableException.class)
                .hasMessage("DynamoDB is unavailable (circuit breaker open)"));

    assertThat(readDuringAnotherCall(guarded)).isEqualTo("item");
  }

  @ParameterizedTest
  @EnumSource(names = {"STANDARD", "BRIEF"})
  void aCommandRepeatsAReadThatHasTimedOut(Policy policy) {
    var clock = new ManualClock(Instant.EPOCH);
    var attempts = new AtomicInteger();
    Supplier<String> slowAtFirst =
        () -> {
          if (attempts.incrementAndGet() < 3) {
            clock.advance(Duration.ofSeconds(3));
            throw new ServiceUnavailableException("timed out");
          }
          return "rows";
        };

    var command = ResourceCaller.unmonitored(new FakeHost(clock));

    assertThat(command.get(ExternalCall.READ_ROWS, policy, slowAtFirst)).isEqualTo("rows");
  }

  @Test
  void aBreakerAffectsOnlyItsOwnView() {
    ResourceCaller other = plain.withBreaker();
    failOnce(guarded);
    failOnce(plain);

    assertThat(readDuringAnotherCall(plain)).isEqualTo("item");
    assertThat(readDuringAnotherCall(other)).isEqualTo("item");
  }

  @Test
  void aBatchOpensTheBreakerOnlyIfNoEntryIsWritten() {
    write(SendOutcome.ACKNOWLEDGED, THROTTLED);
    write(THROTTLED, THROTTLED); // The one success has earned the allowance for this failure.
    write(THROTTLED, THROTTLED);

    assertThat(read(guarded, () -> write(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED)))
        .hasSize(2)
        .containsOnly(SendOutcome.notApplied("DynamoDB is unavailable (circuit breaker open)"));
  }

  @Test
  void aPartlyWrittenBatchClosesTheBreaker() {
    failOnce(guarded);

    write(SendOutcome.ACKNOWLEDGED, THROTTLED);

    assertThat(readDuringAnotherCall(guarded)).isEqualTo("item");
  }

  private List<SendOutcome> write(SendOutcome... outcomes) {
    return guarded.batch(
        ExternalCall.WRITE_INDEX_ENTRIES, Policy.NONE, List.of(outcomes), entries -> entries);
  }

  private static void failOnce(ResourceCaller caller) {
    Supplier<String> failing =
        () -> {
          throw new ServiceUnavailableException("timeout");
        };
    assertThatThrownBy(() -> read(caller, failing)).hasMessage("timeout");
  }

  private static String readDuringAnotherCall(ResourceCaller caller) {
    return read(caller, () -> read(caller, () -> "item"));
  }

  private static <T> T read(ResourceCaller caller, Supplier<T> action) {
    return caller.get(ExternalCall.READ_INDEX, Policy.NONE, action);
  }
}
