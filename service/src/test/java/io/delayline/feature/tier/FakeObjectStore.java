package io.delayline.feature.tier;

import io.delayline.model.ObjectRange;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.CallPurpose;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** An in-memory S3. */
public final class FakeObjectStore implements ObjectStore {
  private final Map<String, byte[]> objects = new LinkedHashMap<>();
  private Predicate<String> denied = _ -> false;
  private int puts;
  private int reads;

  /** The objects by key, in write order. Tests may change them. */
  public Map<String, byte[]> objects() {
    return objects;
  }

  /** Makes every call for a matching key fail. */
  public void deny(Predicate<String> keys) {
    denied = keys;
  }

  public int puts() {
    return puts;
  }

  public int reads() {
    return reads;
  }

  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    puts++;
    checkAccess(key);
    objects.put(key, bytes);
  }

  @Override
  public synchronized Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    reads++;
    checkAccess(range.key());
    return Optional.ofNullable(objects.get(range.key()))
        .map(bytes ->
            Arrays.copyOfRange(
                bytes,
                Math.min(bytes.length, range.offset()),
                Math.min(bytes.length, range.offset() + range.length())));
  }

  private void checkAccess(String key) {
    if (denied.test(key)) {
      throw new ServiceUnavailableException("AccessDenied");
    }
  }
}
