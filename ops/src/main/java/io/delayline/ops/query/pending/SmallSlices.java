package io.delayline.ops.query.pending;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.runtime.CallPurpose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Collects the rows of small slices, so that neighbours in an S3 object share one read. Scattered
 * due times leave a few messages in each slice, and a scan finds the rows in random order.
 * Thread-safe.
 */
final class SmallSlices {

  private static final int MAX_FOOTPRINT = 64 << 10;

  /** A row takes about 600 bytes. */
  private static final long MAX_ROWS = Runtime.getRuntime().maxMemory() / 8_192;

  private static final int BLOCK_BYTES = 256 << 10;

  private record SliceRow(ScannedItem.Row row, ObjectRange range) {
    List<Object> block() {
      return List.of(range.bucket(), range.key(), range.offset() / BLOCK_BYTES);
    }
  }

  /** Serves the slices of a range from one read, which it makes when the first one is needed. */
  private record SharedRead(ObjectRange whole, Supplier<Optional<byte[]>> bytes)
      implements ObjectStore {
    @Override
    public Optional<byte[]> read(ObjectRange slice, CallPurpose purpose) {
      int from = slice.offset() - whole.offset();
      return bytes
          .get()
          .map(all -> Arrays.copyOfRange(all, Math.min(from, all.length), from + slice.length()));
    }

    @Override
    public void put(String bucket, String key, byte[] content, CallPurpose purpose) {
      throw new UnsupportedOperationException();
    }
  }

  private final BundleReader bundles;
  private final BiConsumer<ScannedItem.Row, BundleReader> visitor;
  private final List<SliceRow> rows = new ArrayList<>();

  /**
   * @param visitor receives each row with a reader for it, on any thread
   */
  SmallSlices(BundleReader bundles, BiConsumer<ScannedItem.Row, BundleReader> visitor) {
    this.bundles = bundles;
    this.visitor = visitor;
  }

  /** Visits a row now, unless it refers to a small slice. */
  void add(ScannedItem.Row row) {
    Optional<SliceReference> small =
        BundleReader.sliceOf(row.bundle()).filter(slice -> slice.footprint() <= MAX_FOOTPRINT);
    if (small.isEmpty()) {
      visitor.accept(row, bundles);
    } else {
      keep(new SliceRow(row, small.get().range()));
    }
  }

  private synchronized void keep(SliceRow row) {
    rows.add(row);
    if (rows.size() >= MAX_ROWS) {
      flush();
    }
  }

  /** Visits the rows that were kept so far. The scan waits meanwhile, which bounds the memory. */
  synchronized void flush() {
    var blocks = rows.stream().collect(Collectors.groupingBy(SliceRow::block));
    rows.clear();
    ConcurrentReads.forEach(List.copyOf(blocks.values()), this::visit);
  }

  private void visit(List<SliceRow> block) {
    ObjectRange any = block.getFirst().range();
    int from = block.stream().mapToInt(each -> each.range().offset()).min().orElseThrow();
    int to =
        block.stream()
            .mapToInt(each -> each.range().offset() + each.range().length())
            .max()
            .orElseThrow();
    var whole = new ObjectRange(any.bucket(), any.key(), from, to - from);
    var shared =
        new SharedRead(
            whole, new Lazy<>(() -> bundles.objects().get().read(whole, CallPurpose.PROMOTION)));
    block.forEach(each -> visitor.accept(each.row(), new BundleReader(() -> shared)));
  }
}
