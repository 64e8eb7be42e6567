package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.relay.checkpoint.FakeCheckpointStore.CheckpointCall;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Corrupts checkpoint items, then verifies that following the reported advice repairs them. */
class CheckpointRepairAdviceTest {
  private static final long NOON = SampleMessages.NOON.getEpochSecond();
  private static final int SHARDS = 4;

  /** The first cursor is the lowest. */
  private static final long LOWEST = NOON + 800;

  /** Enough checks for a sleep of up to 10 s, the 5 s grace period and reading the new frontier. */
  private static final int CHECKS_UNTIL_RECREATED = 28;

  private final CheckpointMonitorFixture fixture = new CheckpointMonitorFixture();
  private final CheckpointMonitor monitor =
      fixture.monitorFor(
          new ValidatingCheckpointStore(
              fixture.checkpoints,
              fixture.clock,
              fixture.skewMonitor,
              ValidatingCheckpointStore.PlausibleRange.of(
                  Duration.ofDays(400),
                  Duration.ofDays(7),
                  CheckpointMonitorFixture.SHORT_DELAY_MAX)));

  /** An out-of-range or malformed value. */
  enum ItemCorruption {
    NEGATIVE(-5),
    LONG_AGO(0),
    NEXT_YEAR(NOON + 365 * 86_400),
    MALFORMED(NOON);

    private final long second;

    ItemCorruption(long second) {
      this.second = second;
    }

    void applyTo(FakeCheckpointStore checkpoints, boolean frontier, Set<Integer> shards) {
      if (frontier && this == MALFORMED) {
        checkpoints.corruptFrontier();
      } else if (frontier) {
        checkpoints.put(new Frontier(second, SHARDS));
      }
      for (int shard : shards) {
        if (this == MALFORMED) {
          checkpoints.corruptCursor(shard);
        } else {
          checkpoints.put(shard, Cursor.at(second));
        }
      }
    }
  }

  /** Each corruption, applied to one item, several items and all items. */
  static Stream<Arguments> corruptions() {
    return Stream.of(ItemCorruption.values())
        .flatMap(corruption ->
            Stream.of(
                Arguments.of(corruption, true, Set.of()),
                Arguments.of(corruption, false, Set.of(2)),
                Arguments.of(corruption, false, Set.of(1, 3)),
                Arguments.of(corruption, true, Set.of(0)),
                Arguments.of(corruption, false, Set.of(0, 1, 2, 3)),
                Arguments.of(corruption, true, Set.of(0, 1, 2, 3))));
  }

  @BeforeEach
  void createValidCheckpoint() throws Exception {
    fixture.confirmClock();
    for (int shard = 0; shard < SHARDS; shard++) {
      fixture.checkpoints.put(shard, new Cursor(LOWEST + shard, "k"));
    }
    fixture.checkpoints.put(new Frontier(NOON + 900, SHARDS));
    fixture.runChecks(monitor, 1);
    assertThat(monitor.problem()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("corruptions")
  void reportsAllInvalidItemsWithWorkingRepairSteps(
      ItemCorruption corruption, boolean frontier, Set<Integer> shards) throws Exception {
    corruptAndAssertReported(corruption, frontier, shards);
    repairCursors(shards);
    if (frontier) {
      fixture.checkpoints.removeFrontier();
    }
    assertRepaired(frontier, shards);
  }

  @ParameterizedTest
  @MethodSource("corruptions")
  void frontierCanBeDeletedBeforeCursorsAreRepaired(
      ItemCorruption corruption, boolean frontier, Set<Integer> shards) throws Exception {
    corruptAndAssertReported(corruption, frontier, shards);
    fixture.checkpoints.removeFrontier();
    fixture.runChecks(monitor, CHECKS_UNTIL_RECREATED);
    assertThat(fixture.checkpoints.frontier().isPresent())
        .as("recreated only from valid cursors")
        .isEqualTo(shards.isEmpty());
    repairCursors(shards);
    assertRepaired(true, shards);
  }

  /** Asserts that exactly these items are reported and that the monitor overwrites none. */
  private void corruptAndAssertReported(
      ItemCorruption corruption, boolean frontier, Set<Integer> shards)
      throws InterruptedException {
    corruption.applyTo(fixture.checkpoints, frontier, shards);
    Map<CheckpointCall, Integer> writes = writes();
    fixture.runChecks(monitor, CHECKS_UNTIL_RECREATED);
    String message = monitor.problem().orElseThrow();
    List<String> names = names(frontier, shards);
    if (names.size() > 1) {
      String last = names.removeLast();
      assertThat(message)
          .startsWith(
              "%d checkpoint items are invalid: %s and %s. "
                  .formatted(names.size() + 1, String.join(", ", names), last));
    } else {
      assertThat(message).startsWith(frontier ? "The frontier is" : "The cursor of shard 2 is");
    }
    assertThat(message.contains("Delete the invalid frontier")).isEqualTo(frontier);
    assertThat(message.contains("Set the 'second' of each invalid cursor"))
        .isEqualTo(!shards.isEmpty());
    assertThat(message).hasSizeLessThan(1_000);
    assertThat(writes()).isEqualTo(writes);
  }

  private static List<String> names(boolean frontier, Set<Integer> shards) {
    List<String> names = new ArrayList<>();
    if (frontier) {
      names.add("frontier");
    }
    shards.stream().sorted().map(CheckpointSnapshot::cursorName).forEach(names::add);
    return names;
  }

  private Map<CheckpointCall, Integer> writes() {
    return Map.of(
        CheckpointCall.CREATE_CURSOR, fixture.checkpoints.calls(CheckpointCall.CREATE_CURSOR),
        CheckpointCall.CREATE_FRONTIER, fixture.checkpoints.calls(CheckpointCall.CREATE_FRONTIER));
  }

  private void repairCursors(Set<Integer> shards) {
    shards.forEach(shard -> fixture.checkpoints.put(shard, Cursor.at(LOWEST)));
  }

  private void assertRepaired(boolean recreated, Set<Integer> repaired)
      throws InterruptedException {
    fixture.runChecks(monitor, CHECKS_UNTIL_RECREATED);
    assertThat(monitor.problem()).isEmpty();
    Frontier frontier = fixture.checkpoints.frontier().orElseThrow();
    assertThat(frontier.shards()).isEqualTo(SHARDS);
    assertThat(frontier.second() > NOON + 900)
        .as("recreated above the old frontier")
        .isEqualTo(recreated);
    for (int shard = 0; shard < SHARDS; shard++) {
      Cursor where = repaired.contains(shard) ? Cursor.at(LOWEST) : new Cursor(LOWEST + shard, "k");
      assertThat(fixture.checkpoints.cursor(shard)).contains(where);
    }
  }

  @Test
  void lowestCursorGaugeKeepsLastValidValue() throws Exception {
    fixture.runChecks(1);
    double lowest = LOWEST;
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST)).isEqualTo(lowest);
    fixture.checkpoints.corruptCursor(0);
    fixture.runChecks(1);
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST))
        .as("with a malformed cursor")
        .isEqualTo(lowest);
    for (int shard = 0; shard < SHARDS; shard++) {
      fixture.checkpoints.put(shard, Cursor.at(NOON + 1_800));
    }
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem())
        .get()
        .asString()
        .contains("cursor#2 and cursor#3", "beyond");
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST)).as("beyond the frontier").isEqualTo(lowest);
  }

  @Test
  void reportsMissingAndInvalidCursorsTogether() throws Exception {
    fixture.checkpoints.corruptCursor(1);
    fixture.checkpoints.remove(3);
    fixture.runChecks(monitor, 1);
    assertThat(monitor.problem())
        .get()
        .asString()
        .startsWith("2 checkpoint items are invalid: cursor#1 and cursor#3. ")
        .contains("Set the 'second'", "Create each missing cursor");
  }

  @Test
  void truncatesLongItemList() throws Exception {
    fixture.checkpoints.put(new Frontier(-5, 256));
    IntStream.range(0, 256).forEach(shard -> fixture.checkpoints.put(shard, Cursor.at(-5)));
    fixture.runChecks(monitor, 1);
    assertThat(monitor.problem())
        .get()
        .asString()
        .startsWith("257 checkpoint items are invalid: frontier, cursor#0, ")
        .contains("cursor#6 and 249 more. ")
        .hasSizeLessThan(1_100);
  }
}
