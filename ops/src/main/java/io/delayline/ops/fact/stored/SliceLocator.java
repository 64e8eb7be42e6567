package io.delayline.ops.fact.stored;

import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.MessageId;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Tells queries under which seconds the S3 tier files the slices of a due time. */
public record SliceLocator(StoredMessages rows, SliceSchedule schedule) {
  /** The start key of a query that skips inline rows. */
  public static final Optional<String> AFTER_INLINE_ROWS =
      Optional.of(ReferenceRowFactory.SORT_KEY_PREFIX);

  /** A slice and the row that refers to it. */
  public record SliceRow(RowPartitionKey key, String sortKey, SliceReference slice) {}

  /**
   * Returns the slices whose due range and id filter match a message. Reads only the table, and
   * lazily. Reference rows remain after their promotion.
   *
   * @param id matched by delay ID and due second
   * @param mixedFrom the first epoch second to search for mixed slices
   */
  public Stream<SliceRow> candidates(MessageId id, int shards, long mixedFrom) {
    long due = id.due().getEpochSecond();
    LongStream mixed =
        LongStream.iterate(
            schedule.nextMixedSecond(mixedFrom),
            second -> second < due,
            second -> schedule.nextMixedSecond(second + 1));
    return LongStream.concat(LongStream.of(windowOf(due)), mixed)
        .boxed()
        .flatMap(second ->
            IntStream.range(0, shards).mapToObj(shard -> new RowPartitionKey(second, shard)))
        .flatMap(this::read)
        .filter(row -> row.slice().overlaps(due, due + 1))
        .filter(row -> row.slice().ids().mayContain(id.delayId()));
  }

  public long windowOf(long second) {
    return schedule.windowOf(Instant.ofEpochSecond(second));
  }

  /** Rounds a promotion position up, because a whole window is promoted with its first second. */
  public long queuedBefore(long promotedBefore) {
    return windowOf(promotedBefore - 1) + schedule.windowSeconds();
  }

  private Stream<SliceRow> read(RowPartitionKey key) {
    return rows.readFrom(key, rows.store().read(key, AFTER_INLINE_ROWS))
        .flatMap(row ->
            StoredMessages.reference(row)
                .map(slice -> new SliceRow(key, row.sortKey(), slice))
                .stream());
  }
}
