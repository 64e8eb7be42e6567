package io.delayline.feature.tier;

import io.delayline.model.ObjectRange;
import io.delayline.runtime.CallPurpose;
import java.util.Optional;

/** The port to S3. Keys are content hashes, so every call is idempotent. */
public interface ObjectStore {
  /** The port of a replica without a bucket, which never calls it. */
  ObjectStore NONE =
      new ObjectStore() {
        @Override
        public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
          throw new IllegalStateException("DELAYLINE_S3_BUCKET is not set");
        }

        @Override
        public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
          throw new IllegalStateException("DELAYLINE_S3_BUCKET is not set");
        }
      };

  /**
   * Writes an object.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the write fails
   */
  void put(String bucket, String key, byte[] bytes, CallPurpose purpose);

  /**
   * Reads a range, or as much of it as the object has.
   *
   * @return empty only if S3 confirms that the bucket has no such object
   * @throws io.delayline.model.ServiceUnavailableException on any other failure, including denied
   *     access and a missing bucket
   */
  Optional<byte[]> read(ObjectRange range, CallPurpose purpose);
}
