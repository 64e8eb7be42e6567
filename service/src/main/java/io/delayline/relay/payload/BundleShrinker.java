package io.delayline.relay.payload;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.InFlightBudget;
import java.util.List;
import java.util.function.Predicate;

/**
 * Repacks a bundle into smaller ones, and stores a record that is too large alone as chunks.
 * Thread-safe.
 *
 * @param mustStayInline the messages that chunks cannot hold
 * @param budget limits the decoded bundles, and with them the threads that wait for the table
 */
public record BundleShrinker(
    BundleCodec codec,
    PayloadWriter payloads,
    Predicate<DelayedMessage> mustStayInline,
    InFlightBudget budget) {
  /**
   * Returns bundles with the same contents. Only what cannot be made smaller exceeds the limit.
   *
   * @param limitBytes the wanted Base64 size
   * @throws ServiceUnavailableException if a chunk cannot be written, or the budget is in use
   */
  public List<Bundle> shrink(Bundle bundle, int limitBytes) {
    if (BundleBase64.size(bundle.size()) <= limitBytes) {
      return List.of(bundle);
    }
    try {
      return bundle.isReference()
          ? splitReferences(bundle, limitBytes)
          : repack(bundle, limitBytes);
    } catch (UnreadableBundleException | NewerBundleVersionException _) {
      return List.of(bundle);
    }
  }

  private static List<Bundle> splitReferences(Bundle bundle, int limitBytes)
      throws UnreadableBundleException {
    List<Bundle> singles =
        SliceReferenceCodec.decode(bundle).stream()
            .map(slice -> SliceReferenceCodec.encode(List.of(slice)))
            .toList();
    return BatchSplitter.split(
            singles, each -> BundleBase64.size(each.size()), Integer.MAX_VALUE, limitBytes)
        .stream()
        .map(Bundle::joined)
        .toList();
  }

  private List<Bundle> repack(Bundle bundle, int limitBytes)
      throws UnreadableBundleException, NewerBundleVersionException {
    long footprint = codec.decodeWithoutPayloads(bundle).footprint();
    if (!budget.tryReserve(1, footprint)) {
      throw new ServiceUnavailableException("too many oversized bundles are being repacked");
    }
    try {
      List<DelayedMessage> messages =
          codec.decode(bundle).stream().map(each -> storeIfLarge(each, limitBytes)).toList();
      return new BundlePacker(codec, limitBytes)
          .pack(messages).stream().map(BundlePacker.PackedBundle::bundle).toList();
    } finally {
      budget.unreserve(1, footprint);
    }
  }

  private DelayedMessage storeIfLarge(DelayedMessage message, int limitBytes) {
    if (message.chunks().isPresent() || mustStayInline.test(message)) {
      return message;
    }
    var stored = payloads.store(message, limitBytes);
    if (stored.outcome() instanceof SendOutcome.Retriable later) {
      throw new ServiceUnavailableException(later.cause());
    }
    return stored.message();
  }
}
