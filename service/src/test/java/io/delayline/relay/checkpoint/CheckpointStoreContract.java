package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link CheckpointStore}, run on the table in memory and on an emulator. */
public abstract class CheckpointStoreContract {
  /** Returns the same, initially empty store throughout a test. */
  protected abstract CheckpointStore store();

  @Test
  protected void updatesDoNotCreateMissingItems() {
    assertThat(store().frontier()).isEmpty();
    assertThat(store().cursor(0)).isEmpty();
    assertThat(store().cursors()).isEmpty();
    assertThat(store().raiseFrontier(1)).isFalse();
    assertThat(store().raiseShards(2)).isFalse();
    assertThat(store().moveCursor(0, Cursor.at(0), Cursor.at(1))).isFalse();
    assertThat(store().frontier()).isEmpty();
    assertThat(store().cursor(0)).isEmpty();
  }

  @Test
  protected void createsFrontierOnce() {
    assertThat(store().createFrontier(new Frontier(1_000, 16))).isTrue();
    assertThat(store().createFrontier(new Frontier(2_000, 32))).isFalse();
    assertThat(store().frontier()).contains(new Frontier(1_000, 16));
  }

  @Test
  protected void frontierOnlyRises() {
    store().createFrontier(new Frontier(1_000, 16));
    assertThat(store().raiseFrontier(1_060)).isTrue();
    assertThat(store().raiseFrontier(1_060)).isFalse();
    assertThat(store().raiseFrontier(1_059)).isFalse();
    assertThat(store().frontier()).contains(new Frontier(1_060, 16));
  }

  @Test
  protected void shardCountOnlyRises() {
    store().createFrontier(new Frontier(1_000, 16));
    assertThat(store().raiseShards(32)).isTrue();
    assertThat(store().raiseShards(32)).isFalse();
    assertThat(store().raiseShards(8)).isFalse();
    assertThat(store().frontier()).contains(new Frontier(1_000, 32));
  }

  @Test
  protected void createsCursorOnce() {
    assertThat(store().createCursor(3, Cursor.at(1_000))).isTrue();
    assertThat(store().createCursor(3, Cursor.at(2_000))).isFalse();
    assertThat(store().cursor(3)).contains(Cursor.at(1_000));
    assertThat(store().cursor(4)).isEmpty();
    Cursor within = new Cursor(1_000, "delay-3-17#ab");
    assertThat(store().createCursor(4, within)).isTrue();
    assertThat(store().cursor(4)).contains(within);
  }

  @Test
  protected void movesCursorOnlyFromExpectedPosition() {
    Cursor start = Cursor.at(1_000);
    Cursor within = new Cursor(1_000, "delay-3-17#ab");
    Cursor further = new Cursor(1_000, "delay-3-18#cd");
    Cursor next = Cursor.at(1_001);
    store().createCursor(0, start);
    assertThat(store().moveCursor(0, within, next)).isFalse();
    assertThat(store().moveCursor(0, Cursor.at(999), next)).isFalse();
    assertThat(store().moveCursor(0, start, within)).isTrue();
    assertThat(store().moveCursor(0, start, within)).isFalse();
    assertThat(store().moveCursor(0, new Cursor(1_001, within.after()), next)).isFalse();
    assertThat(store().moveCursor(0, within, further)).isTrue();
    assertThat(store().cursor(0)).contains(further);
    assertThat(store().moveCursor(0, further, next)).isTrue();
    assertThat(store().cursor(0)).contains(next);
    assertThat(store().moveCursor(0, further, Cursor.at(1_002))).isFalse();
    assertThat(store().moveCursor(0, next, Cursor.at(1_002))).isTrue();
  }

  @Test
  protected void listsAllCursors() {
    store().createFrontier(new Frontier(1_000, 12));
    IntStream.range(0, 12).forEach(shard -> store().createCursor(shard, Cursor.at(shard)));
    Map<Integer, Cursor> cursors = store().cursors();
    assertThat(cursors).hasSize(12);
    IntStream.range(0, 12)
        .forEach(shard -> assertThat(cursors).containsEntry(shard, Cursor.at(shard)));
  }
}
