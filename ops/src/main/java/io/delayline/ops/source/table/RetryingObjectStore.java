package io.delayline.ops.source.table;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import java.util.Optional;

/**
 * Retries reads for a minute or more, so that a long command is not lost. Writes are not retried,
 * because a failed one falls back to the table.
 */
public record RetryingObjectStore(ObjectStore store) implements ObjectStore {
  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    store.put(bucket, key, bytes, purpose);
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    return BulkRetrier.SHARED.get(() -> store.read(range, purpose));
  }
}
