package io.delayline.relay.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.SampleMessages;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.payload.FakeChunkStore.ChunkCall;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FakeChunkStoreTest extends ChunkStoreContract {
  private final FakeChunkStore store = new FakeChunkStore();

  @Override
  protected ChunkStore store() {
    return store;
  }

  @Test
  void throwsOnAFailedRead() {
    store.fail(ChunkCall.READ, CallFault.THROTTLED);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> store.read(chunk(0, 1).key()));
  }

  @Test
  void sweepsExpiredChunks() {
    store.put(chunk(0, 1));
    store.sweep(() -> SampleMessages.NOON.plus(Duration.ofDays(30)));
    assertThat(store.all()).hasSize(1);
    store.sweep(() -> SampleMessages.NOON.plus(Duration.ofDays(31)));
    assertThat(store.all()).isEmpty();
  }
}
