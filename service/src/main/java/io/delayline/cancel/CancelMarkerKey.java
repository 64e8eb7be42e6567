package io.delayline.cancel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The partition key of cancel markers. Each due second is sharded because DynamoDB allows 1,000
 * writes per second per key. The messages of one second thus allow about 2,000 cancels a second.
 *
 * @param second epoch seconds
 * @param shard from 0
 */
public record CancelMarkerKey(long second, int shard) implements MarkerPlace {
  /** Returns the key for the stored form of a {@link CancelKey}. */
  static CancelMarkerKey of(String cancelKey) {
    CRC32C hash = new CRC32C();
    hash.update(cancelKey.getBytes(UTF_8));
    long due = Long.parseLong(cancelKey, 0, cancelKey.indexOf(' '), 10);
    return new CancelMarkerKey(Math.floorDiv(due, 1_000), (int) (hash.getValue() % SHARDS));
  }

  static List<MarkerPlace> allOf(long second) {
    return IntStream.range(0, SHARDS)
        .<MarkerPlace>mapToObj(shard -> new CancelMarkerKey(second, shard))
        .toList();
  }

  @Override
  public String partitionKey() {
    return "cancel#" + this;
  }

  /** The text form: {@code <due epoch second>#<shard>}. */
  @Override
  public String toString() {
    return second + "#" + shard;
  }
}
