package io.delayline.feature.tier;

import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.runtime.CallPurpose;
import java.util.List;
import java.util.Optional;

/**
 * Stores each large record as an object of one slice.
 *
 * @param writer empty if the tier is only read
 */
public record S3PayloadOffloader(
    Optional<SliceWriter> writer, SliceReader reader, TableVersusS3Costs costs, TierMetrics metrics)
    implements PayloadOffloader {
  @Override
  public Optional<Bundle> store(DelayedMessage message, int encodedBytes) {
    if (writer.isEmpty()
        || costs.table(encodedBytes / 1024) <= costs.objects(1, encodedBytes) + costs.slices(1)) {
      return Optional.empty();
    }
    List<SliceReference> written = writer.get().write(List.of(List.of(message)), CallPurpose.DRAIN);
    (written.isEmpty() ? metrics.fallback : metrics.large).increment();
    return written.isEmpty() ? Optional.empty() : Optional.of(SliceReferenceCodec.encode(written));
  }

  @Override
  public List<DelayedMessage> load(Bundle reference) throws UnreadableBundleException {
    try {
      return reader.read(SliceReferenceCodec.decode(reference).getFirst(), CallPurpose.DRAIN);
    } catch (UnreadableBundleException e) {
      metrics.lost(String.valueOf(e.getMessage()));
      throw e;
    }
  }
}
