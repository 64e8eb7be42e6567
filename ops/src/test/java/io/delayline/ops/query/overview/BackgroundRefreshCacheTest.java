package io.delayline.ops.query.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackgroundRefreshCacheTest {
  private final Deque<Runnable> reads = new ArrayDeque<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private Supplier<Integer> service = () -> 1;
  private final BackgroundRefreshCache<Integer> source =
      new BackgroundRefreshCache<>(
          "Table t",
          () -> service.get(),
          value -> Duration.ofSeconds(5L * value),
          () -> now,
          reads::add);

  @BeforeEach
  void readOnce() {
    assertThat(source.get()).isEqualTo(ValueOrError.pending());
    reads.remove().run();
  }

  @Test
  void readsOncePerPeriodHoweverManyAsk() {
    assertThat(getAfter(4).value()).isEqualTo(1);
    assertThat(reads).isEmpty();

    getAfter(1);
    getAfter(0);
    assertThat(reads).hasSize(1);
  }

  @Test
  void takesThePeriodFromTheLatestValue() {
    service = () -> 6;
    getAfter(5);
    reads.remove().run();

    getAfter(29);
    assertThat(reads).isEmpty();
    getAfter(1);
    assertThat(reads).hasSize(1);
  }

  @Test
  void reportsAHangingReadWithoutStartingAnother() {
    getAfter(5);

    assertThat(getAfter(6).error()).startsWith("Table t has not responded for 6 s");
    assertThat(reads).hasSize(1);
  }

  @Test
  void aFailureReplacesTheValue() {
    service =
        () -> {
          throw new ServiceUnavailableException("Connection refused");
        };
    getAfter(5);
    reads.remove().run();

    assertThat(source.get())
        .isEqualTo(ValueOrError.failed("Table t cannot be read. Connection refused"));
  }

  @Test
  void hidesAValueFromBeforeAnIdlePeriod() {
    assertThat(getAfter(3600)).isEqualTo(ValueOrError.pending());
  }

  private ValueOrError<Integer> getAfter(int seconds) {
    now = now.plusSeconds(seconds);
    return source.get();
  }
}
