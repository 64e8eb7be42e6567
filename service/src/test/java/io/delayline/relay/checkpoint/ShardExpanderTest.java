package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.ShardExpander.ExpansionResult;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardExpanderTest {
  private static final Cursor WORKING = new Cursor(990, "origin-7");

  private final TestTable table = new TestTable();
  private final ShardExpander shards = new ShardExpander(table.checkpoints());

  private void twoShards() {
    table.checkpoints().createFrontier(new Frontier(1_000, 2));
    table.checkpoints().createCursor(0, WORKING);
    table.checkpoints().createCursor(1, WORKING);
  }

  @Test
  void createsNewCursorsAtFrontierAndKeepsExistingOnes() {
    twoShards();
    assertThat(shards.raise(4)).isEqualTo(new ExpansionResult.Expanded(2, 4));
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 4));
    assertThat(table.checkpoints().cursors())
        .isEqualTo(Map.of(0, WORKING, 1, WORKING, 2, Cursor.at(1_000), 3, Cursor.at(1_000)));
  }

  @Test
  void keepsShardCountIfCursorCreationFails() {
    twoShards();
    table.fail(TableCall.CREATE_CURSOR, CallFault.THROTTLED);
    assertThatThrownBy(() -> shards.raise(3)).isInstanceOf(ServiceUnavailableException.class);
    table.fail(TableCall.CREATE_CURSOR, CallFault.LOST_REQUEST);
    assertThatThrownBy(() -> shards.raise(3)).isInstanceOf(ServiceUnavailableException.class);
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 2));
    assertThat(table.checkpoints().cursors()).containsOnlyKeys(0, 1);
  }

  @ParameterizedTest
  @EnumSource(
      value = TableCall.class,
      names = {"CREATE_CURSOR", "RAISE_FRONTIER"})
  void readsBackAfterLostResponse(TableCall call) {
    twoShards();
    table.fail(call, CallFault.LOST_RESPONSE);
    assertThat(shards.raise(3)).isEqualTo(new ExpansionResult.Expanded(2, 3));
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 3));
    assertThat(table.checkpoints().cursor(2)).contains(Cursor.at(1_000));
  }

  @Test
  void completesInterruptedExpansion() {
    twoShards();
    table.fail(TableCall.RAISE_FRONTIER, CallFault.LOST_REQUEST);
    assertThatThrownBy(() -> shards.raise(3)).isInstanceOf(ServiceUnavailableException.class);
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 2));

    table.checkpoints().raiseFrontier(1_060);
    assertThat(shards.raise(4)).isEqualTo(new ExpansionResult.Expanded(2, 4));
    assertThat(table.checkpoints().cursor(2)).contains(Cursor.at(1_000));
    assertThat(table.checkpoints().cursor(3)).contains(Cursor.at(1_060));
  }

  @Test
  void neverLowersShardCount() {
    twoShards();
    assertThat(shards.raise(1)).isEqualTo(new ExpansionResult.AlreadyHigher(2));
    assertThat(shards.raise(2)).isEqualTo(new ExpansionResult.AlreadyAtCount(2));
    assertThat(table.checkpoints().frontier()).contains(new Frontier(1_000, 2));
    assertThat(table.calls(TableCall.RAISE_FRONTIER)).isZero();
  }

  @Test
  void reportsActualCountAfterConcurrentExpansion() {
    twoShards();
    table.duringNext(TableCall.RAISE_FRONTIER, () -> shards.raise(5));
    assertThat(shards.raise(3)).isEqualTo(new ExpansionResult.AlreadyHigher(5));
    table.duringNext(TableCall.RAISE_FRONTIER, () -> shards.raise(6));
    assertThat(shards.raise(6)).isEqualTo(new ExpansionResult.Expanded(5, 6));
  }

  @Test
  void createsNothingWithoutFrontier() {
    assertThat(shards.raise(4)).isEqualTo(new ExpansionResult.NoReplicaYet());
    assertThat(table.checkpoints().frontier()).isEmpty();
    assertThat(table.checkpoints().cursors()).isEmpty();
  }

  @Test
  void throwsWhenTableIsUnavailable() {
    twoShards();
    table.fail(TableCall.READ_FRONTIER, CallFault.LOST_REQUEST);
    assertThatThrownBy(() -> shards.raise(4)).isInstanceOf(ServiceUnavailableException.class);
    assertThat(table.checkpoints().cursors()).containsOnlyKeys(0, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1, 257})
  void rejectsOutOfRangeCount(int number) {
    assertThatThrownBy(() -> shards.raise(number)).isInstanceOf(IllegalArgumentException.class);
  }
}
