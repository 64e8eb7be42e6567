package io.delayline.ops.recovery.context;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import java.util.Optional;

/**
 * Reports the objects of a deleted bucket as missing, so that a plan can be made before the bucket
 * is created again.
 */
public record RecoveryBucket(ObjectStore store, Optional<String> deleted) implements ObjectStore {

  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    store.put(bucket, key, bytes, purpose);
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    return deleted.equals(Optional.of(range.bucket()))
        ? Optional.empty()
        : store.read(range, purpose);
  }
}
