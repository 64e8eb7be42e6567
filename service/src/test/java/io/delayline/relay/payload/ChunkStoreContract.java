package io.delayline.relay.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The {@link ChunkStore} contract, run on the table in memory and on an emulator. */
public abstract class ChunkStoreContract {
  private static final String ID = "0123456789abcdef".repeat(4);

  /** An empty store, the same one throughout a test. */
  protected abstract ChunkStore store();

  /** A chunk with random bytes seeded by its number. */
  protected static Chunk chunk(int number, int size) {
    byte[] bytes = SampleMessages.random(new Random(number), size);
    return new Chunk(
        new ChunkKey(ID, number), bytes, SampleMessages.NOON.plus(Duration.ofDays(30)));
  }

  @Test
  protected void readsWrittenChunks() {
    assertThat(store().put(chunk(0, 10))).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store().put(chunk(1, 20))).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store().read(new ChunkKey(ID, 0))).hasValue(chunk(0, 10).bytes());
    assertThat(store().read(new ChunkKey(ID, 1))).hasValue(chunk(1, 20).bytes());
  }

  @Test
  protected void acceptsAMaximumSizeChunk() {
    Chunk full = chunk(7, store().chunkBytes());
    assertThat(store().put(full)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store().read(full.key())).hasValue(full.bytes());
  }

  @Test
  protected void toleratesReadingAndDeletingAMissingChunk() {
    assertThat(store().read(new ChunkKey(ID, 0))).isEmpty();
    assertThat(store().delete(new ChunkKey(ID, 0))).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  protected void overwritesAnExistingChunk() {
    store().put(chunk(0, 10));
    Chunk again = new Chunk(new ChunkKey(ID, 0), new byte[] {1}, SampleMessages.NOON);
    assertThat(store().put(again)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store().read(again.key())).hasValue(again.bytes());
  }

  @Test
  protected void deletesOnlyTheGivenChunk() {
    store().put(chunk(1, 10));
    store().put(chunk(12, 10));
    assertThat(store().delete(new ChunkKey(ID, 1))).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(store().read(new ChunkKey(ID, 1))).isEmpty();
    assertThat(store().read(new ChunkKey(ID, 12))).isPresent();
  }
}
