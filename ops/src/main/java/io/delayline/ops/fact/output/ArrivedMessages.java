package io.delayline.ops.fact.output;

import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The messages that one topic has received, at eight bytes each, because a burst has millions. */
public final class ArrivedMessages {
  /** An odd number without a pattern, from the golden ratio. */
  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  private final long[] sortedHashes;
  private final boolean hasDueTimes;
  private final Coverage coverage;

  private ArrivedMessages(long[] sortedHashes, boolean hasDueTimes, Coverage coverage) {
    this.sortedHashes = sortedHashes;
    this.hasDueTimes = hasDueTimes;
    this.coverage = coverage;
  }

  /**
   * @param hasDueTimes false for dead letters, which need not state a due time
   */
  static ArrivedMessages collect(Function<Consumer<Output>, Coverage> read, boolean hasDueTimes) {
    LongStream.Builder hashes = LongStream.builder();
    Coverage coverage =
        read.apply(output -> {
          Instant due = hasDueTimes ? output.due().orElse(Instant.EPOCH) : Instant.EPOCH;
          output.position().ifPresent(position -> hashes.add(hash(position, due)));
        });
    long[] sorted = hashes.build().toArray();
    Arrays.sort(sorted);
    return new ArrivedMessages(sorted, hasDueTimes, coverage);
  }

  public boolean has(DelayedMessage message) {
    Instant due = hasDueTimes ? message.due() : Instant.EPOCH;
    return Arrays.binarySearch(sortedHashes, hash(RecordPosition.of(message.source()), due)) >= 0;
  }

  public Coverage coverage() {
    return coverage;
  }

  private static long hash(RecordPosition position, Instant due) {
    RecordOrigin origin = position.origin();
    long partition = origin.topic().hashCode() * HASH_FACTOR + origin.partition();
    long offset = partition * HASH_FACTOR + origin.offset();
    long record = offset * HASH_FACTOR + position.timestamp().toEpochMilli();
    return record * HASH_FACTOR + due.toEpochMilli();
  }
}
