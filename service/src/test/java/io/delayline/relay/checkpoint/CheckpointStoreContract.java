package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link CheckpointStore}, run on the table in memory and on an emulator. */
public abstract class CheckpointStoreContract {
  /** Returns the same, initially empty store throughout a test. */
  protected abstract CheckpointStore checkpoints();

  @Test
  protected void updatesDoNotCreateMissingItems() {
    assertThat(checkpoints().frontier()).isEmpty();
    assertThat(checkpoints().cursor(0)).isEmpty();
    assertThat(checkpoints().cursors()).isEmpty();
    assertThat(checkpoints().raiseFrontier(1)).isFalse();
    assertThat(checkpoints().raiseShards(2)).isFalse();
    assertThat(checkpoints().moveCursor(0, Cursor.at(0), Cursor.at(1))).isFalse();
    assertThat(checkpoints().frontier()).isEmpty();
    assertThat(checkpoints().cursor(0)).isEmpty();
  }

  @Test
  protected void createsFrontierOnce() {
    assertThat(checkpoints().createFrontier(new Frontier(1_000, 16))).isTrue();
    assertThat(checkpoints().createFrontier(new Frontier(2_000, 32))).isFalse();
    assertThat(checkpoints().frontier()).contains(new Frontier(1_000, 16));
  }

  @Test
  protected void frontierOnlyRises() {
    checkpoints().createFrontier(new Frontier(1_000, 16));
    assertThat(checkpoints().raiseFrontier(1_060)).isTrue();
    assertThat(checkpoints().raiseFrontier(1_060)).isFalse();
    assertThat(checkpoints().raiseFrontier(1_059)).isFalse();
    assertThat(checkpoints().frontier()).contains(new Frontier(1_060, 16));
  }

  @Test
  protected void shardCountOnlyRises() {
    checkpoints().createFrontier(new Frontier(1_000, 16));
    assertThat(checkpoints().raiseShards(32)).isTrue();
    assertThat(checkpoints().raiseShards(32)).isFalse();
    assertThat(checkpoints().raiseShards(8)).isFalse();
    assertThat(checkpoints().frontier()).contains(new Frontier(1_000, 32));
  }

  @Test
  protected void createsCursorOnce() {
    assertThat(checkpoints().createCursor(3, Cursor.at(1_000))).isTrue();
    assertThat(checkpoints().createCursor(3, Cursor.at(2_000))).isFalse();
    assertThat(checkpoints().cursor(3)).contains(Cursor.at(1_000));
    assertThat(checkpoints().cursor(4)).isEmpty();
    Cursor within = new Cursor(1_000, "delay-3-17#ab");
    assertThat(checkpoints().createCursor(4, within)).isTrue();
    assertThat(checkpoints().cursor(4)).contains(within);
  }

  @Test
  protected void movesCursorOnlyFromExpectedPosition() {
    Cursor start = Cursor.at(1_000);
    Cursor within = new Cursor(1_000, "delay-3-17#ab");
    Cursor further = new Cursor(1_000, "delay-3-18#cd");
    Cursor next = Cursor.at(1_001);
    checkpoints().createCursor(0, start);
    assertThat(checkpoints().moveCursor(0, within, next)).isFalse();
    assertThat(checkpoints().moveCursor(0, Cursor.at(999), next)).isFalse();
    assertThat(checkpoints().moveCursor(0, start, within)).isTrue();
    assertThat(checkpoints().moveCursor(0, start, within)).isFalse();
    assertThat(checkpoints().moveCursor(0, new Cursor(1_001, within.after()), next)).isFalse();
    assertThat(checkpoints().moveCursor(0, within, further)).isTrue();
    assertThat(checkpoints().cursor(0)).contains(further);
    assertThat(checkpoints().moveCursor(0, further, next)).isTrue();
    assertThat(checkpoints().cursor(0)).contains(next);
    assertThat(checkpoints().moveCursor(0, further, Cursor.at(1_002))).isFalse();
    assertThat(checkpoints().moveCursor(0, next, Cursor.at(1_002))).isTrue();
  }

  @Test
  protected void listsAllCursors() {
    checkpoints().createFrontier(new Frontier(1_000, 12));
    IntStream.range(0, 12).forEach(shard -> checkpoints().createCursor(shard, Cursor.at(shard)));
    Map<Integer, Cursor> cursors = checkpoints().cursors();
    assertThat(cursors).hasSize(12);
    IntStream.range(0, 12)
        .forEach(shard -> assertThat(cursors).containsEntry(shard, Cursor.at(shard)));
  }
}
