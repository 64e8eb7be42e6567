package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ClusterHealthProbeTest {
  private final FakeSleeper sleeper =
      new FakeSleeper(new ManualClock(Instant.parse("2026-06-01T12:00:00Z")));
  private long nanos;
  private final Deque<BooleanSupplier> responses = new ArrayDeque<>();
  private final List<String> warnings = new ArrayList<>();
  private final ClusterHealthProbe probe =
      new ClusterHealthProbe(
          new ScriptedTopicMetadata(),
          sleeper,
          () -> nanos,
          new RateLimitedLogger(() -> nanos, warnings::add));

  /** Evaluates one scripted response per probe. */
  private final class ScriptedTopicMetadata implements TopicMetadataLookup {
    @Override
    public int partitions(String topic) {
      throw new AssertionError("unexpected metadata lookup");
    }

    @Override
    public boolean isReachable() {
      return responses.remove().getAsBoolean();
    }
  }

  @Test
  void reportsUnavailableBeforeTheFirstProbe() throws InterruptedException {
    assertThat(probe.available()).isFalse();
    assertThat(probe.notReadyReason()).contains("Kafka is unavailable");

    responses.add(() -> true);
    probe.runOnce();

    assertThat(probe.available()).isTrue();
    assertThat(probe.notReadyReason()).isEmpty();
    assertThat(sleeper.last()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void probesMoreOftenDuringAnOutage() throws InterruptedException {
    responses.add(() -> false);
    probe.runOnce();

    assertThat(probe.available()).isFalse();
    assertThat(sleeper.last()).isEqualTo(Duration.ofMillis(500));
  }

  /** Operators read only recent logs, possibly long after the outage began. */
  @Test
  void repeatsTheWarningThroughoutAnOutage() throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    assertThat(warnings).isEmpty();

    for (int minute = 1; minute <= 3; minute++) {
      responses.add(() -> false);
      probe.runOnce();
      assertThat(warnings).hasSize(minute).last().asString().startsWith("Kafka is unavailable");
      nanos += 60_000_000_000L;
    }
  }

  @Test
  void staysUnavailableAfterASendTimeoutUntilTheNextProbe() throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    probe.onSendTimeout();

    assertThat(probe.available()).isFalse();
    assertThat(sleeper.woken()).isTrue();

    responses.add(() -> true);
    probe.runOnce();
    assertThat(probe.available()).isTrue();
  }

  @Test
  void ignoresAProbeThatStartedBeforeASendTimeout() throws InterruptedException {
    responses.add(() -> {
      probe.onSendTimeout();
      return true;
    });
    probe.runOnce();

    assertThat(probe.available()).isFalse();
    assertThat(sleeper.sleeps()).as("probes again immediately").isEmpty();

    responses.add(() -> true);
    probe.runOnce();
    assertThat(probe.available()).isTrue();
  }

  @Test
  void reportsUnavailableWhileAProbeIsOverdue() throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    responses.add(() -> {
      nanos += 3_000_000_000L;
      assertThat(probe.available()).as("probe not yet overdue").isTrue();
      nanos++;
      assertThat(probe.available()).as("probe overdue").isFalse();
      assertThat(probe.notReadyReason()).isPresent();
      return true;
    });
    probe.runOnce();
    assertThat(probe.available()).as("slow probe succeeded").isTrue();
    nanos += 60_000_000_000L;
    assertThat(probe.available()).as("no probe outstanding").isTrue();
  }

  @Test
  void staysAvailableWhileSendsAreAcknowledgedAlthoughAProbeIsUnanswered()
      throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    responses.add(() -> {
      nanos += 12_000_000_000L;
      probe.onSendAcknowledged();
      assertThat(probe.available()).as("probe overdue").isTrue();
      return false;
    });
    probe.runOnce();

    assertThat(probe.available()).as("probe failed").isTrue();
    assertThat(warnings).isEmpty();
    nanos += 3_000_000_000L;
    assertThat(probe.available()).as("no recent send").isFalse();
  }

  @Test
  void anAcknowledgedSendDoesNotReplaceTheProbeAfterASendTimeout() throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    probe.onSendTimeout();
    probe.onSendAcknowledged();

    assertThat(probe.available()).isFalse();
  }

  @Test
  void reportsUnavailableWhenTheProbeThrows() throws InterruptedException {
    responses.add(() -> true);
    probe.runOnce();
    responses.add(() -> {
      throw new IllegalStateException("the client is closed");
    });

    assertThatThrownBy(probe::runOnce).isInstanceOf(IllegalStateException.class);
    assertThat(probe.available()).isFalse();
  }
}
