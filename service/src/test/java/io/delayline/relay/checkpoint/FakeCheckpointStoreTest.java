package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.FakeCheckpointStore.CheckpointCall;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import org.junit.jupiter.api.Test;

class FakeCheckpointStoreTest extends CheckpointStoreContract {
  private final FakeCheckpointStore checkpoints = new FakeCheckpointStore();

  @Override
  protected CheckpointStore checkpoints() {
    return checkpoints;
  }

  @Test
  void appliesWriteWhoseResponseIsLost() {
    checkpoints.fail(CheckpointCall.CREATE_FRONTIER, CallFault.THROTTLED, CallFault.LOST_RESPONSE);
    Frontier frontier = new Frontier(1_000, 1);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> checkpoints.createFrontier(frontier));
    assertThat(checkpoints.frontier()).isEmpty();
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> checkpoints.createFrontier(frontier));
    assertThat(checkpoints.frontier()).contains(frontier);
    assertThat(checkpoints.calls(CheckpointCall.CREATE_FRONTIER)).isEqualTo(2);
  }

  @Test
  void respondsAfterFaultsAreCleared() {
    checkpoints.fail(CheckpointCall.CURSOR, CallFault.LOST_REQUEST);
    checkpoints.heal();
    assertThat(checkpoints.cursor(0)).isEmpty();
  }
}
