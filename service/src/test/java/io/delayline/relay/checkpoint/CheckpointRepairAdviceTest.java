package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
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
import org.junit.jupiter.params.provider.CsvSource;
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
              fixture.table.checkpoints(),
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

    /** The adapter rejects a negative second, and the validating store an implausible one. */
    String messageStart(boolean frontier) {
      if (this == NEGATIVE || this == MALFORMED) {
        return "The table 'delayline' has a malformed checkpoint item: pk 'control', sk '%s': "
            .formatted(frontier ? "frontier" : "cursor#2");
      }
      return frontier ? "The frontier is" : "The cursor of shard 2 is";
    }

    void applyTo(TestTable table, boolean frontier, Set<Integer> shards) {
      if (frontier && this == MALFORMED) {
        table.editor().corruptFrontier();
      } else if (frontier) {
        table.editor().put(new Frontier(second, SHARDS));
      }
      for (int shard : shards) {
        if (this == MALFORMED) {
          table.editor().corruptCursor(shard);
        } else {
          table.editor().put(shard, Cursor.at(second));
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
      fixture.table.editor().put(shard, new Cursor(LOWEST + shard, "k"));
    }
    fixture.table.editor().put(new Frontier(NOON + 900, SHARDS));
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
      fixture.table.editor().removeFrontier();
    }
    assertRepaired(frontier, shards);
  }

  @ParameterizedTest
  @MethodSource("corruptions")
  void frontierCanBeDeletedBeforeCursorsAreRepaired(
      ItemCorruption corruption, boolean frontier, Set<Integer> shards) throws Exception {
    corruptAndAssertReported(corruption, frontier, shards);
    fixture.table.editor().removeFrontier();
    fixture.runChecks(monitor, CHECKS_UNTIL_RECREATED);
    assertThat(fixture.table.checkpoints().frontier().isPresent())
        .as("recreated only from valid cursors")
        .isEqualTo(shards.isEmpty());
    repairCursors(shards);
    assertRepaired(true, shards);
  }

  /** Asserts that exactly these items are reported and that the monitor overwrites none. */
  private void corruptAndAssertReported(
      ItemCorruption corruption, boolean frontier, Set<Integer> shards)
      throws InterruptedException {
    corruption.applyTo(fixture.table, frontier, shards);
    Map<TableCall, Integer> writes = writes();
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
      assertThat(message).startsWith(corruption.messageStart(frontier));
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

  private Map<TableCall, Integer> writes() {
    return Map.of(
        TableCall.CREATE_CURSOR, fixture.table.calls(TableCall.CREATE_CURSOR),
        TableCall.CREATE_FRONTIER, fixture.table.calls(TableCall.CREATE_FRONTIER));
  }

  private void repairCursors(Set<Integer> shards) {
    shards.forEach(shard -> fixture.table.editor().put(shard, Cursor.at(LOWEST)));
  }

  private void assertRepaired(boolean recreated, Set<Integer> repaired)
      throws InterruptedException {
    fixture.runChecks(monitor, CHECKS_UNTIL_RECREATED);
    assertThat(monitor.problem()).isEmpty();
    Frontier frontier = fixture.table.checkpoints().frontier().orElseThrow();
    assertThat(frontier.shards()).isEqualTo(SHARDS);
    assertThat(frontier.second() > NOON + 900)
        .as("recreated above the old frontier")
        .isEqualTo(recreated);
    for (int shard = 0; shard < SHARDS; shard++) {
      Cursor where = repaired.contains(shard) ? Cursor.at(LOWEST) : new Cursor(LOWEST + shard, "k");
      assertThat(fixture.table.checkpoints().cursor(shard)).contains(where);
    }
  }

  @Test
  void lowestCursorGaugeKeepsLastValidValue() throws Exception {
    fixture.runChecks(1);
    double lowest = LOWEST;
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST)).isEqualTo(lowest);
    fixture.table.editor().corruptCursor(0);
    fixture.runChecks(1);
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST))
        .as("with a malformed cursor")
        .isEqualTo(lowest);
    for (int shard = 0; shard < SHARDS; shard++) {
      fixture.table.editor().put(shard, Cursor.at(NOON + 1_800));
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
    fixture.table.editor().corruptCursor(1);
    fixture.table.editor().removeCursor(3);
    fixture.runChecks(monitor, 1);
    assertThat(monitor.problem())
        .get()
        .asString()
        .startsWith("2 checkpoint items are invalid: cursor#1 and cursor#3. ")
        .contains("Set the 'second'", "Create each missing cursor");
  }

  /** Malformed cursors are listed in the order of their sort keys. */
  @ParameterizedTest
  @CsvSource({"0, cursor#6", "-5, cursor#103"})
  void truncatesLongItemList(long second, String lastListed) throws Exception {
    fixture.table.editor().put(new Frontier(second, 256));
    IntStream.range(0, 256).forEach(shard -> fixture.table.editor().put(shard, Cursor.at(second)));
    fixture.runChecks(monitor, 1);
    assertThat(monitor.problem())
        .get()
        .asString()
        .startsWith("257 checkpoint items are invalid: frontier, cursor#0, ")
        .contains(lastListed + " and 249 more. ")
        .hasSizeLessThan(1_100);
  }
}
