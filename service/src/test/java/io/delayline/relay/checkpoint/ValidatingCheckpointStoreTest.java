package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValidatingCheckpointStoreTest {
  /** 2026-06-01T12:00:00Z. */
  private static final long NOON = 1_780_315_200;

  private static final long DAY = 86_400;
  private static final long OLDEST = NOON - 407 * DAY;
  private static final long FURTHEST = NOON + 75 * 60;
  private static final String CURSOR_ADVICE =
      "Set the 'second' of each invalid cursor to its last valid value, or lower if unsure: use";

  private final ManualClock clock = new ManualClock(Instant.ofEpochSecond(NOON));
  private final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final TestTable table = new TestTable();
  private final ValidatingCheckpointStore checkpoints =
      new ValidatingCheckpointStore(
          table.checkpoints(),
          clock,
          skewMonitor,
          ValidatingCheckpointStore.PlausibleRange.of(
              Duration.ofDays(400), Duration.ofDays(7), Duration.ofMinutes(15)));

  /** The decorator meets the store contract for values within the bounds. */
  @Nested
  class WithinPlausibleRange extends CheckpointStoreContract {
    private final ManualClock soon = new ManualClock(Instant.ofEpochSecond(1_000));

    @Override
    protected CheckpointStore store() {
      return new ValidatingCheckpointStore(
          table.checkpoints(),
          soon,
          new ClockSkewMonitor(soon, soon::nanos, Duration.ofSeconds(2)),
          ValidatingCheckpointStore.PlausibleRange.of(
              Duration.ofDays(400), Duration.ofDays(7), Duration.ZERO));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, OLDEST - 1, FURTHEST + 1, NOON + 365 * DAY, 99_999_999_999L})
  void rejectsOutOfRangeValueWithRepairSteps(long second) {
    table.checkpoints().createFrontier(new Frontier(second, 4));
    table.checkpoints().createCursor(2, new Cursor(second, "k"));
    assertReports(
        checkpoints::frontier,
        "The frontier",
        second,
        "Delete the invalid frontier: once all cursors are valid");
    assertReports(() -> checkpoints.cursor(2), "The cursor of shard 2", second, CURSOR_ADVICE);
    assertReports(checkpoints::cursors, "The cursor of shard 2", second, CURSOR_ADVICE);
  }

  @Test
  void passesOnTheAdaptersRejectionOfANegativeValue() {
    table.editor().put(new Frontier(-5, 4));
    table.editor().put(2, new Cursor(-5, "k"));
    assertThat(failureOf(checkpoints::frontier))
        .hasMessageContainingAll("sk 'frontier'", "is '-5'", CheckpointProblem.REPAIR_FRONTIER);
    assertThat(failureOf(() -> checkpoints.cursor(2)))
        .hasMessageContainingAll("sk 'cursor#2'", "is '-5'", CURSOR_ADVICE);
    assertThat(failureOf(checkpoints::cursors))
        .hasMessageContainingAll("sk 'cursor#2'", "is '-5'", CURSOR_ADVICE);
  }

  @ParameterizedTest
  @ValueSource(longs = {OLDEST, NOON - 30 * DAY, NOON, FURTHEST})
  void acceptsLongOutagesAndManualEdits(long second) {
    table.checkpoints().createFrontier(new Frontier(second, 4));
    table.checkpoints().createCursor(2, Cursor.at(second));
    assertThat(checkpoints.frontier()).contains(new Frontier(second, 4));
    assertThat(checkpoints.cursor(2)).contains(Cursor.at(second));
    assertThat(checkpoints.cursors()).containsEntry(2, Cursor.at(second));
  }

  @ParameterizedTest
  @ValueSource(longs = {-500, 500})
  void acceptsValidItemsDespiteClockSkew(long days) {
    table.checkpoints().createFrontier(new Frontier(NOON, 4));
    table.checkpoints().createCursor(0, Cursor.at(NOON));
    skewMonitor.observe(clock.instant(), skewMonitor.begin());
    clock.step(Duration.ofDays(days));
    assertThat(checkpoints.frontier()).isPresent();
    assertThat(checkpoints.cursors()).hasSize(1);
  }

  @Test
  void messageDoesNotChangeOverTime() {
    table.checkpoints().createFrontier(new Frontier(0, 4));
    String first = failureOf(checkpoints::frontier).getMessage();
    clock.advance(Duration.ofSeconds(10));
    assertThat(failureOf(checkpoints::frontier)).hasMessage(first);
  }

  private static void assertReports(Runnable read, String item, long second, String advice) {
    assertThat(failureOf(read))
        .hasMessageStartingWith(item)
        .hasMessageContainingAll(
            "second " + second + " (", Instant.ofEpochSecond(second).toString())
        .hasMessageContaining(advice)
        .hasMessageEndingWith(".")
        .message()
        .hasSizeLessThan(600);
  }

  private static InvalidCheckpointException failureOf(Runnable read) {
    return catchThrowableOfType(InvalidCheckpointException.class, read::run);
  }
}
