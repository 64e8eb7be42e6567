package io.delayline.feature.tier;

import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.SliceReference;
import io.delayline.relay.BundleHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes the bundles of slice references over from promotion and from the drain. */
public record SliceBundleHandler(SliceReferenceBatcher batcher, SliceWorkQueue work)
    implements BundleHandler {
  @Override
  public RowBatch newBatch() {
    List<SliceReference> batch = new ArrayList<>();
    return row -> tryAdd(batch, row);
  }

  private Optional<BatchedRow> tryAdd(List<SliceReference> batch, Bundle row)
      throws UnreadableBundleException {
    List<SliceReference> slices = SliceReferenceCodec.decode(row);
    if (slices.size() > 1) {
      throw new UnreadableBundleException("The row holds more than one slice reference.");
    }
    SliceReference slice = slices.getFirst().withoutFilter();
    if (!batcher.canJoin(batch, slice)) {
      return Optional.empty();
    }
    batch.add(slice);
    return Optional.of(
        new BatchedRow(
            SliceReferenceCodec.encode(List.of(slice)),
            batcher.schedule().queueDue(slice),
            slice.count()));
  }

  @Override
  public Consumer<Lease> open(Bundle bundle) throws UnreadableBundleException {
    List<SliceReference> slices = SliceReferenceCodec.decode(bundle);
    return lease -> work.submit(slices, lease);
  }
}
