package io.delayline.ops.action.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.relay.checkpoint.CheckpointProblem;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ConfigurationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The output of {@code delayline shards}. */
class ShardIncreaseTest {
  private final TestTable table = new TestTable();

  @BeforeEach
  void fourShards() {
    table.checkpoints().createFrontier(new Frontier(1_000, 4));
    for (int shard = 0; shard < 4; shard++) {
      table.checkpoints().createCursor(shard, Cursor.at(1_000));
    }
  }

  @Test
  void raisesTheCountIdempotently() {
    assertThat(raise(table, 16)).isEqualTo("The table delayline has 16 shards now, up from 4.");
    assertThat(raise(table, 16)).isEqualTo("The table delayline has 16 shards already.");
  }

  @Test
  void loweringIsRefusedWithTheReason() {
    assertThatThrownBy(() -> raise(table, 3))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "The table delayline has 4 shards, and their number cannot be lowered: rows in the"
                + " shards above would no longer be promoted. Keep the count; an unused shard costs"
                + " only its reads.");
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 4));
  }

  @Test
  void reportsAnUninitializedTable() {
    assertThatThrownBy(() -> raise(new TestTable(), 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "The table delayline has no frontier: no replica has run on it yet. Start one first.");
  }

  @Test
  void secondRunCompletesAnInterruptedChange() {
    table.fail(TableCall.RAISE_FRONTIER, CallFault.LOST_REQUEST);
    assertThatThrownBy(() -> raise(table, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageEndingWith("; run the command again to complete the change.");
    assertThat(raise(table, 8)).isEqualTo("The table delayline has 8 shards now, up from 4.");
  }

  @Test
  void passesOnCheckpointRepairAdvice() {
    table.editor().corruptFrontier();
    assertThatThrownBy(() -> raise(table, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(catchThrowable(table.checkpoints()::frontier).getMessage())
        .hasMessageEndingWith(CheckpointProblem.REPAIR_FRONTIER);
  }

  @Test
  void reportsAllInvalidItemsAndChangesNothing() {
    table.editor().corruptCursor(0);
    table.editor().corruptCursor(2);
    assertRefused("2 checkpoint items are invalid: cursor#0 and cursor#2. ");
    table.editor().corruptFrontier();
    assertRefused("3 checkpoint items are invalid: frontier, cursor#0 and cursor#2. ");
    table.editor().removeFrontier();
    assertRefused("2 checkpoint items are invalid: cursor#0 and cursor#2. ");
    assertThat(table.calls(TableCall.CREATE_CURSOR)).as("since the first four").isEqualTo(4);
    assertThat(table.calls(TableCall.RAISE_FRONTIER)).isZero();
  }

  @Test
  void reportsAMissingFrontier() {
    table.editor().removeFrontier();
    assertRefused("The table delayline has 4 cursors but no frontier. A running replica restores");
    assertThat(table.checkpoints().frontier()).isEmpty();
  }

  private void assertRefused(String beginning) {
    assertThatThrownBy(() -> raise(table, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith(beginning)
        .message()
        .doesNotContain("no replica")
        .endsWith(".");
  }

  private static String raise(TestTable at, int shards) {
    return ShardIncrease.run(at.checkpoints(), "delayline", shards);
  }
}
