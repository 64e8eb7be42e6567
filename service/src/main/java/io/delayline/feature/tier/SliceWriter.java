package io.delayline.feature.tier;

import io.delayline.codec.BundleCodec;
import io.delayline.model.DelayIdBloomFilter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.ObjectRange;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SliceReference;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Encodes slices and writes them as one object. Thread-safe. */
public final class SliceWriter {
  /** After a failure, callers use the table for this long instead of waiting for S3 again. */
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

  private final ObjectStore store;
  private final String bucket;
  private final BundleCodec codec;
  private final Duration keptAfterDue;
  private final Host host;
  private final ClockSkewMonitor clock;
  private final CircuitBreaker breaker;

  /**
   * @param ttlGrace how long a row is kept after its due time
   */
  public SliceWriter(
      ObjectStore store,
      String bucket,
      BundleCodec codec,
      Duration ttlGrace,
      Host host,
      ClockSkewMonitor clock) {
    this.store = store;
    this.bucket = bucket;
    this.codec = codec;
    this.keptAfterDue = ttlGrace.plus(PayloadWriter.EXTRA_RETENTION);
    this.host = host;
    this.clock = clock;
    this.breaker = new CircuitBreaker(PAUSE_AFTER_FAILURE, host.nanos());
  }

  /** The class that outlives a message's row and its time in the delay queue. */
  RetentionClass retentionOf(DelayedMessage message) {
    Duration untilDue = Duration.between(host.wall().instant(), message.due());
    return RetentionClass.covering(
        untilDue.isNegative() ? keptAfterDue : untilDue.plus(keptAfterDue));
  }

  /**
   * Writes one object.
   *
   * @param slices each in due order
   * @return one reference per slice; none if S3 is failing, or a skewed clock could make the object
   *     expire early
   */
  List<SliceReference> write(List<List<DelayedMessage>> slices, CallPurpose purpose) {
    RetentionClass retention =
        retentionOf(
            slices.stream()
                .map(List::getLast)
                .max(Comparator.comparing(DelayedMessage::due))
                .orElseThrow());
    if (!clock.isTrusted() || breaker.isBlocked()) {
      return List.of();
    }
    List<byte[]> encoded = slices.stream().map(codec::encodeSlice).toList();
    List<String> checksums = encoded.stream().map(SliceChecksum::of).toList();
    String key =
        retention.prefix() + SliceChecksum.of(HexFormat.of().parseHex(String.join("", checksums)));
    ByteBuffer object = ByteBuffer.allocate(encoded.stream().mapToInt(bytes -> bytes.length).sum());
    List<SliceReference> references = new ArrayList<>();
    for (int i = 0; i < slices.size(); i++) {
      var range = new ObjectRange(bucket, key, object.position(), encoded.get(i).length);
      references.add(reference(range, checksums.get(i), slices.get(i)));
      object.put(encoded.get(i));
    }
    Optional<CircuitBreaker.CallPermit> ticket = breaker.tryAcquire();
    if (ticket.isEmpty()) {
      return List.of();
    }
    try (CircuitBreaker.CallPermit permit = ticket.get()) {
      store.put(bucket, key, object.array(), purpose);
      permit.onSuccess();
      return references;
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports the cause
      return List.of();
    }
  }

  private static SliceReference reference(
      ObjectRange range, String checksum, List<DelayedMessage> slice) {
    return new SliceReference(
        range,
        checksum,
        slice.getFirst().due(),
        slice.getLast().due(),
        slice.size(),
        Math.toIntExact(footprint(slice)),
        DelayIdBloomFilter.of(slice));
  }

  static long footprint(List<DelayedMessage> messages) {
    return messages.stream().mapToLong(message -> message.source().footprint()).sum();
  }
}
