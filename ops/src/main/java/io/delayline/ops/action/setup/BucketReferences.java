package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.payload.PayloadChunker;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Scans the table for the rows and chunks that refer to a bucket. */
public record BucketReferences(TableMaintenance table) {
  /** Returns the latest due time of a message in the bucket, whether it is delivered or not. */
  public Optional<Instant> lastDue(String bucket) {
    return ConcurrentReads.map(
            IntStream.range(0, TableMaintenance.SEGMENTS).boxed().toList(),
            segment -> lastDue(bucket, segment))
        .stream()
        .filter(Instant.EPOCH::isBefore)
        .max(Comparator.naturalOrder());
  }

  private Instant lastDue(String bucket, int segment) {
    var last = new AtomicLong();
    table.scan(
        segment,
        item ->
            slices(item).stream()
                .filter(slice -> slice.range().bucket().equals(bucket))
                .forEach(
                    slice -> last.accumulateAndGet(slice.lastDue().toEpochMilli(), Math::max)));
    return Instant.ofEpochMilli(last.get());
  }

  private static List<SliceReference> slices(ScannedItem item) {
    try {
      return switch (item) {
        case ScannedItem.Row(var _, Bundle bundle) when bundle.isReference() ->
            SliceReferenceCodec.decode(bundle);
        case ScannedItem.Chunk(var chunk)
            when chunk.key().number() == 0 && PayloadChunker.isOffloaded(List.of(chunk.bytes())) ->
            SliceReferenceCodec.decode(new Bundle(chunk.bytes()));
        default -> List.of();
      };
    } catch (UnreadableBundleException _) {
      return List.of(); // A replica dead-letters such an item without reading the bucket.
    }
  }
}
