package io.delayline.sim.harness.fake;

import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.List;
import java.util.Optional;

/** One process's S3 client, with simulated latency and faults. */
public record SimObjectStore(RemoteCallSimulator calls) implements ObjectStore {
  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    calls.call(
        RemoteOperation.PUT_OBJECT,
        () -> {
          calls.env().catalog().intactObjects().put(bucket, key, bytes, purpose);
          calls.env().bucket().put(bucket, key, bytes, purpose);
          return true;
        });
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    calls.call(RemoteOperation.READ_OBJECT, () -> true);
    SimEnvironment env = calls.env();
    Optional<byte[]> slice = env.bucket().read(range, purpose);
    for (int number : slice.map(env.catalog()::recordsInSlice).orElse(List.of())) {
      env.ledger().entries().get(number).wasInTheBucket = true;
    }
    return slice;
  }
}
