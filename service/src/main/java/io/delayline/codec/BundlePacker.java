package io.delayline.codec;

import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Packs messages into as few bundles as the size limits allow, with one due second per bundle.
 * Preserves the order within each second. Thread-safe.
 *
 * @param bundleBytes the maximum Base64 size of a multi-message bundle
 */
public record BundlePacker(BundleCodec codec, int bundleBytes) {
  /** The maximum uncompressed size of a multi-message bundle, which bounds its decoded memory. */
  public static final int MAX_RAW_BYTES = 1024 * 1024;

  /**
   * The maximum size of one message on any path, including key and headers. Neither the decoder nor
   * the relay's producers accept more.
   */
  public static final int MAX_MESSAGE_BYTES = BundleCodec.MAX_RAW_BYTES;

  public static final int MAX_MESSAGES = 1_000;

  /**
   * The most headers in a bundle of several messages. A header that is encoded in three bytes takes
   * over 100 bytes of memory once decoded.
   */
  public static final int MAX_HEADERS = 20_000;

  /**
   * A bundle and its messages.
   *
   * @param messages in order, all due in the same second
   */
  public record PackedBundle(Bundle bundle, List<DelayedMessage> messages) {
    public PackedBundle {
      messages = List.copyOf(messages);
    }

    /** The due time of the earliest message. */
    public Instant due() {
      return Collections.min(messages.stream().map(DelayedMessage::due).toList());
    }
  }

  /**
   * Packs messages, none of which is {@link #bundleIfOversized too large}. A message that alone
   * exceeds the bundle size makes a bundle of one.
   */
  public List<PackedBundle> pack(List<DelayedMessage> messages) {
    Map<Long, List<DelayedMessage>> bySecond = new LinkedHashMap<>();
    for (DelayedMessage message : messages) {
      bySecond.computeIfAbsent(message.dueSecond(), second -> new ArrayList<>()).add(message);
    }
    var builder = new BundleBuilder();
    for (List<DelayedMessage> second : bySecond.values()) {
      BatchSplitter.split(
              second, each -> each.source().headers().size(), Integer.MAX_VALUE, MAX_HEADERS)
          .forEach(builder::addSecond);
    }
    return builder.bundles;
  }

  /**
   * Returns the message's own bundle if its Base64 size exceeds {@code limitBytes}, otherwise
   * empty. Small messages are not encoded.
   *
   * @throws IllegalArgumentException if the message exceeds {@link #MAX_MESSAGE_BYTES}
   */
  public Optional<Bundle> bundleIfOversized(DelayedMessage message, int limitBytes) {
    if (fitsByUpperBound(message, limitBytes)) {
      return Optional.empty();
    }
    Bundle alone = Bundle.of(List.of(codec.encode(List.of(message)).bytes()));
    return Optional.of(alone).filter(bundle -> BundleBase64.size(bundle.size()) > limitBytes);
  }

  /** Checks the size without encoding. May return false for a message that would fit. */
  public static boolean fitsByUpperBound(DelayedMessage message, int limitBytes) {
    long bound = MessageCodec.upperBound(message);
    return bound <= MAX_MESSAGE_BYTES
        && BundleBase64.size(1 + BundleCodec.PART_OVERHEAD_BYTES + bound) <= limitBytes;
  }

  /** Returns the rejection of a message that no bundle can hold. */
  public Optional<Rejection> checkSize(DelayedMessage message) {
    long size = size(message);
    if (size <= MAX_MESSAGE_BYTES) {
      return Optional.empty();
    }
    String detail =
        "The record is %d bytes including headers; the limit is %d. Send a smaller record, or store the payload elsewhere and send a reference."
            .formatted(size, MAX_MESSAGE_BYTES);
    return Optional.of(new Rejection(RejectReason.TOO_LARGE, detail));
  }

  /**
   * The uncompressed size in bytes, including key and headers. Returns an upper bound instead,
   * without encoding, if that bound is within {@link #MAX_MESSAGE_BYTES}.
   */
  public long size(DelayedMessage message) {
    long bound = MessageCodec.upperBound(message);
    return bound <= MAX_MESSAGE_BYTES ? bound : codec.write(message).length;
  }

  /**
   * Groups messages into parts and parts into bundles. A part is limited to the bytes that fit a
   * bundle uncompressed; parts that compress well share a bundle.
   */
  private final class BundleBuilder {
    private final int capacity = BundleBase64.capacity(bundleBytes);
    private final int maxPartBytes =
        Math.min(MAX_RAW_BYTES, capacity - 1 - BundleCodec.PART_OVERHEAD_BYTES);
    private final List<PackedBundle> bundles = new ArrayList<>();
    private final List<byte[]> parts = new ArrayList<>();
    private final List<DelayedMessage> bundleMessages = new ArrayList<>();
    private int encodedBytes;
    private int rawBytes;

    void addSecond(List<DelayedMessage> messages) {
      List<byte[]> pending = new ArrayList<>();
      int pendingBytes = 0;
      int start = 0;
      for (int i = 0; i < messages.size(); i++) {
        byte[] encoded = codec.write(messages.get(i));
        boolean full =
            pending.size() == MAX_MESSAGES || pendingBytes + encoded.length > maxPartBytes;
        if (full && !pending.isEmpty()) {
          addPart(codec.encodePart(pending), messages.subList(start, i));
          pending.clear();
          pendingBytes = 0;
          start = i;
        }
        pending.add(encoded);
        pendingBytes += encoded.length;
      }
      addPart(codec.encodePart(pending), messages.subList(start, messages.size()));
      finishBundle();
    }

    private void addPart(EncodedBundlePart part, List<DelayedMessage> messages) {
      if (!parts.isEmpty() && !fits(part)) {
        finishBundle();
      }
      parts.add(part.bytes());
      bundleMessages.addAll(messages);
      encodedBytes += part.bytes().length;
      rawBytes += part.rawBytes();
    }

    private boolean fits(EncodedBundlePart part) {
      return 1 + encodedBytes + part.bytes().length <= capacity
          && rawBytes + part.rawBytes() <= MAX_RAW_BYTES
          && bundleMessages.size() + part.count() <= MAX_MESSAGES;
    }

    private void finishBundle() {
      bundles.add(new PackedBundle(Bundle.of(parts), bundleMessages));
      parts.clear();
      bundleMessages.clear();
      encodedBytes = 0;
      rawBytes = 0;
    }
  }
}
