package io.delayline.feature.requests.marker;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One of the partition keys of a due second. Each due second is sharded because DynamoDB allows
 * 1,000 writes per second per key. The messages of one second thus allow about 2,000 cancels a
 * second.
 *
 * @param second epoch seconds
 * @param shard from 0
 */
public record MarkerShard(long second, int shard) implements MarkerPlace {
  public static List<MarkerShard> allOf(long second) {
    return IntStream.range(0, SHARDS).mapToObj(shard -> new MarkerShard(second, shard)).toList();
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
