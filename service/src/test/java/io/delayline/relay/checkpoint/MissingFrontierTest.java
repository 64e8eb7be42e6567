package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery from a frontier that is deleted or inconsistent with the cursors. */
class MissingFrontierTest {
  private static final long NOON = SampleMessages.NOON.getEpochSecond();

  /** The highest frontier that a tick could set at noon. */
  private static final long HIGHEST =
      NOON
          + CheckpointMonitorFixture.SHORT_DELAY_MAX
              .plus(CheckpointMonitorFixture.MAX_CLOCK_SKEW)
              .toSeconds();

  /** One check, plus one every 200 ms during the 5 s grace period. */
  private static final int CHECKS_UNTIL_RECREATED = 26;

  private final CheckpointMonitorFixture fixture = new CheckpointMonitorFixture();

  @BeforeEach
  void confirmClock() {
    fixture.confirmClock();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 8, 256})
  void recreatesFrontierForAllShardsAboveAnyPreviousValue(int number) throws Exception {
    fixture.cursors(number, new Cursor(NOON - 5_000, "k"));
    fixture.runChecks(CHECKS_UNTIL_RECREATED);
    Frontier made = fixture.table.checkpoints().frontier().orElseThrow();
    assertThat(made.shards()).isEqualTo(number);
    assertThat(made.second()).isBetween(HIGHEST, HIGHEST + 60);
    assertThat(fixture.table.checkpoints().cursors())
        .hasSize(number)
        .containsValue(new Cursor(NOON - 5_000, "k"));
    fixture.runChecks(2);
    assertThat(fixture.monitor.problem()).isEmpty();
    assertThat(fixture.shards.orOne()).isEqualTo(number);
  }

  @Test
  void recreatesFrontierAboveHighestCursor() throws Exception {
    fixture.cursors(4, Cursor.at(NOON));
    fixture.table.checkpoints().createCursor(4, new Cursor(NOON + 3_000, "k"));
    fixture.runChecks(CHECKS_UNTIL_RECREATED);
    assertThat(fixture.table.checkpoints().frontier()).contains(new Frontier(NOON + 3_001, 5));
  }

  @Test
  void reportsMissingCursorWithoutRecreatingIt() throws Exception {
    fixture.cursors(8, Cursor.at(NOON));
    fixture.table.editor().removeCursor(2);
    fixture.runChecks(CHECKS_UNTIL_RECREATED + 1);
    assertThat(fixture.table.checkpoints().frontier()).map(Frontier::shards).contains(8);
    assertThat(fixture.table.checkpoints().cursors()).doesNotContainKey(2);
    assertThat(fixture.monitor.problem()).get().asString().contains("cursor of shard 2");
  }

  @Test
  void keepsPreviouslySeenShardCount() throws Exception {
    fixture.shards.update(new Frontier(NOON, 8));
    fixture.cursors(7, Cursor.at(NOON));
    fixture.runChecks(CHECKS_UNTIL_RECREATED + 1);
    assertThat(fixture.table.checkpoints().frontier()).map(Frontier::shards).contains(8);
    assertThat(fixture.monitor.problem()).get().asString().contains("cursor of shard 7");
  }

  @Test
  void recreatesWholeCheckpointWithSeenShardCount() throws Exception {
    fixture.shards.update(new Frontier(NOON, 8));
    fixture.runChecks(2);
    assertThat(fixture.table.checkpoints().cursors()).hasSize(8).containsValue(Cursor.at(NOON));
    assertThat(fixture.table.checkpoints().frontier()).contains(new Frontier(NOON, 8));
    assertThat(fixture.monitor.problem()).isEmpty();
  }

  @Test
  void doesNotRecreateFrontierWithUnconfirmedClock() throws Exception {
    fixture.cursors(8, Cursor.at(NOON));
    fixture.clock.step(Duration.ofHours(1));
    for (int iteration = 0; iteration < 50; iteration++) {
      fixture.monitor.runOnce();
    }
    assertThat(fixture.table.checkpoints().frontier()).isEmpty();
  }

  @Test
  void reportsSurplusCursorUntilShardCountIsRaised() throws Exception {
    fixture.cursors(8, Cursor.at(NOON));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON, 4));
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).as("a raise may be under way").isEmpty();
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem())
        .get()
        .asString()
        .contains("Shard 7", "4 shards", "delayline shards 8");
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).isPresent();
    assertThat(new ShardExpander(fixture.table.checkpoints()).raise(8))
        .isEqualTo(new ShardExpander.ExpansionResult.Expanded(4, 8));
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).isEmpty();
  }

  @Test
  void toleratesShardExpansionInProgress() throws Exception {
    fixture.cursors(4, Cursor.at(NOON));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON, 4));
    for (int shard = 4; shard < 12; shard++) {
      fixture.table.checkpoints().createCursor(shard, Cursor.at(NOON));
      fixture.runChecks(1);
      assertThat(fixture.monitor.problem()).isEmpty();
    }
  }

  @Test
  void reportsCursorBeyondFrontier() throws Exception {
    fixture.cursors(4, Cursor.at(NOON));
    fixture.table.checkpoints().createCursor(4, Cursor.at(NOON + 61));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON + 60, 5));
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem())
        .get()
        .asString()
        .contains("cursor of shard 4", "beyond", "lower");
    fixture.table.checkpoints().raiseFrontier(NOON + 61);
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).isEmpty();
  }

  @Test
  void toleratesPromotionBetweenReads() {
    fixture.cursors(1, Cursor.at(NOON + 60));
    fixture.table.checkpoints().createFrontier(new Frontier(NOON + 60, 1));
    Frontier readBefore = new Frontier(NOON, 1);
    assertThat(CheckpointSnapshot.read(readBefore, fixture.table.checkpoints()).problems())
        .isEmpty();
  }
}
