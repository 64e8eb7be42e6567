package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.SliceReference;
import io.delayline.ops.fact.stored.TableScanner;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.payload.PayloadChunker;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Scans the table for the rows and chunks that refer to a bucket. */
public record BucketReferences(TableMaintenance table) {
  /** Returns the latest due time of a message in the bucket, whether it is delivered or not. */
  public Optional<Instant> lastDue(String bucket) {
    var last = new AtomicLong();
    new TableScanner(table)
        .scan(
            TableMaintenance.SEGMENTS,
            item ->
                slices(item).stream()
                    .filter(slice -> slice.range().bucket().equals(bucket))
                    .forEach(
                        slice -> last.accumulateAndGet(slice.lastDue().toEpochMilli(), Math::max)));
    return Optional.of(Instant.ofEpochMilli(last.get())).filter(Instant.EPOCH::isBefore);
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
