package io.delayline.resilience;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.health.ExternalCall;
import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Retries and monitors the calls to S3. */
public final class ResilientObjectStore implements ObjectStore {
  private final ObjectStore delegate;
  private final Function<String, ResourceCaller> newCaller;

  /** Stored references name their bucket, so a replica also reads the buckets it used before. */
  private final Map<String, ResourceCaller> buckets = new ConcurrentHashMap<>();

  /**
   * @param newCaller creates the caller of the bucket with this name
   */
  public ResilientObjectStore(ObjectStore delegate, Function<String, ResourceCaller> newCaller) {
    this.delegate = delegate;
    this.newCaller = newCaller;
  }

  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    buckets
        .computeIfAbsent(bucket, newCaller)
        .run(ExternalCall.WRITE_OBJECT, () -> delegate.put(bucket, key, bytes, purpose));
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    return buckets
        .computeIfAbsent(range.bucket(), newCaller)
        .get(ExternalCall.READ_SLICE, () -> delegate.read(range, purpose));
  }
}
