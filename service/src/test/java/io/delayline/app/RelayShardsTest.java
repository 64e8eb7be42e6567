package io.delayline.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.FakeCheckpointStore;
import io.delayline.relay.checkpoint.FakeCheckpointStore.CheckpointCall;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ConfigurationException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The output of {@code --shards}. */
class RelayShardsTest {
  private final FakeCheckpointStore checkpoints = new FakeCheckpointStore();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void fourShards() {
    checkpoints.createFrontier(new Frontier(1_000, 4));
    for (int shard = 0; shard < 4; shard++) {
      checkpoints.createCursor(shard, Cursor.at(1_000));
    }
  }

  @Test
  void raisesTheCountIdempotently() {
    assertThat(raise(checkpoints, 16)).isZero();
    assertThat(raise(checkpoints, 16)).isZero();
    assertThat(out.toString(UTF_8).lines())
        .containsExactly(
            "The table delayline has 16 shards now, up from 4.",
            "The table delayline has 16 shards already.");
  }

  @Test
  void loweringIsRefusedWithTheReason() {
    assertThatThrownBy(() -> raise(checkpoints, 3))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "The table delayline has 4 shards, and their number cannot be lowered: rows in the"
                + " shards above would no longer be promoted. Keep the count; an unused shard costs"
                + " only its reads.");
    assertThat(checkpoints.frontier()).contains(new Frontier(1_000, 4));
  }

  @Test
  void reportsAnUninitializedTable() {
    assertThatThrownBy(() -> raise(new FakeCheckpointStore(), 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage(
            "The table delayline has no frontier: no replica has run on it yet. Start one first.");
  }

  @Test
  void secondRunCompletesAnInterruptedChange() {
    checkpoints.fail(CheckpointCall.RAISE_SHARDS, CallFault.LOST_REQUEST);
    assertThatThrownBy(() -> raise(checkpoints, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageEndingWith("; run the command again to complete the change.");
    assertThat(raise(checkpoints, 8)).isZero();
    assertThat(out.toString(UTF_8)).startsWith("The table delayline has 8 shards now, up from 4.");
  }

  @Test
  void passesOnCheckpointRepairAdvice() {
    checkpoints.reportInvalid(
        CheckpointCall.FRONTIER, "The frontier is too far. Set it to something else.");
    assertThatThrownBy(() -> raise(checkpoints, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage("The frontier is too far. Set it to something else.");
  }

  @Test
  void reportsAllInvalidItemsAndChangesNothing() {
    checkpoints.corruptCursor(0);
    checkpoints.corruptCursor(2);
    assertRefused("2 checkpoint items are invalid: cursor#0 and cursor#2. ");
    checkpoints.corruptFrontier();
    assertRefused("3 checkpoint items are invalid: frontier, cursor#0 and cursor#2. ");
    checkpoints.removeFrontier();
    assertRefused("2 checkpoint items are invalid: cursor#0 and cursor#2. ");
    assertThat(checkpoints.calls(CheckpointCall.CREATE_CURSOR))
        .as("since the first four")
        .isEqualTo(4);
    assertThat(checkpoints.calls(CheckpointCall.RAISE_SHARDS)).isZero();
  }

  @Test
  void reportsAMissingFrontier() {
    checkpoints.removeFrontier();
    assertRefused("The table delayline has 4 cursors but no frontier. A running replica restores");
    assertThat(checkpoints.frontier()).isEmpty();
  }

  private void assertRefused(String beginning) {
    assertThatThrownBy(() -> raise(checkpoints, 8))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith(beginning)
        .message()
        .doesNotContain("no replica")
        .endsWith(".");
  }

  private int raise(FakeCheckpointStore at, int shards) {
    return RelayCommands.shards(at, "delayline", shards, new PrintStream(out, true, UTF_8));
  }
}
