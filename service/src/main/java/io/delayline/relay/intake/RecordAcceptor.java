package io.delayline.relay.intake;

import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.relay.RelayListener;
import io.delayline.relay.headers.BinaryIdWarning;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes each record that intake reads, counts it, and reports it to the listener. */
public final class RecordAcceptor {
  /** Operators filter intake's log lines by this name. */
  private static final Logger log = LoggerFactory.getLogger(IntakeLoop.class);

  private final RecordDecoder decoder;
  private final BundlePacker packer;
  private final RelayListener listener;
  private final InstantSource wall;
  private final RateLimitedLogger warnings;
  private final Counter accepted;
  private final Counter skipped;
  private final ConsumerRetryMetrics retryMetrics;

  public RecordAcceptor(
      RecordDecoder decoder,
      BundlePacker packer,
      RelayListener listener,
      InstantSource wall,
      MeterRegistry registry,
      RateLimitedLogger warnings) {
    this.decoder = decoder;
    this.packer = packer;
    this.listener = listener;
    this.wall = wall;
    this.warnings = warnings;
    this.accepted = registry.counter(MeterNames.ACCEPTED);
    this.skipped = registry.counter(MeterNames.SKIPPED);
    this.retryMetrics = new ConsumerRetryMetrics(registry, decoder.retryPolicies(), warnings);
  }

  /** Returns a rejection for a record that cannot be read or decoded. */
  public DecodedRecord accept(SourceRecord record) {
    listener.recordRead(record.timestamp());
    Rejection unread = record.skipped();
    if (unread != null) {
      skipped.increment();
      log.error("{}", unread.detail());
      return new DecodedRecord.Rejected(unread);
    }
    try {
      DecodedRecord decoded = decode(record);
      retryMetrics.onDecoded(record, decoded, wall.instant());
      BinaryIdWarning.check(record.origin(), decoded, warnings);
      return decoded;
    } catch (RuntimeException e) { // A record that triggers a bug must not block the others.
      log.error(
          "Failed to decode record {}; dead-lettering it. Please report this Delayline bug.",
          record.origin(),
          e);
      String detail =
          "Decoding the record failed because of a bug in Delayline. Please report it: " + e + ".";
      return new DecodedRecord.Rejected(new Rejection(RejectReason.UNREADABLE, detail));
    }
  }

  private DecodedRecord decode(SourceRecord record) {
    DecodedRecord decoded = peek(record);
    Optional<DelayedMessage> message = decoded.messageToDeliver();
    if (message.isPresent()) {
      accepted.increment();
      listener.accepted(message.get());
    }
    return decoded;
  }

  /** Decodes a record without counting or reporting it. */
  public DecodedRecord peek(SourceRecord record) {
    return decoder.decode(record, wall.instant()).checkSize(packer);
  }
}
