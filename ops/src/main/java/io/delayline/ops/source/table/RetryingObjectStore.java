package io.delayline.ops.source.table;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import java.util.Optional;

/**
 * Retries reads for a minute or more, so that a long command is not lost. Writes keep their usual
 * retries, because a failed one falls back to the table.
 *
 * @param reads makes one attempt
 */
record RetryingObjectStore(ObjectStore reads, ObjectStore writes) implements ObjectStore {
  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    writes.put(bucket, key, bytes, purpose);
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    return BulkRetrier.SHARED.get(() -> reads.read(range, purpose));
  }
}
