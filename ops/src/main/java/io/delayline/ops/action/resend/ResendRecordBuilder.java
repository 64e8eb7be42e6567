package io.delayline.ops.action.resend;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.ApplicationId;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.RetryAttempt;
import io.delayline.model.RetryId;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.query.deadletter.DeadLetterDetails;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import io.delayline.relay.headers.RecordDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the original delay topic record from a dead letter. A dead-lettered bundle that has
 * become readable yields all its records, with their original due times.
 *
 * <p>The copy gets a new timestamp, so it is {@link #limitRequest limited} to cancelling what was
 * written before its original, and gets the {@link OriginalDueTime} in place of a relative one.
 *
 * @param topics the dead-letter topic of each delay topic
 */
public record ResendRecordBuilder(
    Map<String, String> topics, HeaderOverrides overrides, RecordDecoder decoder) {
  private static final String TABLE_ORIGIN_PREFIX = "table-";

  /** A dead letter cannot be resent. The message is shown to the operator. */
  static final class NotResendableException extends Exception {
    private static final long serialVersionUID = 1L;

    NotResendableException(String message) {
      super(message);
    }
  }

  /** Returns the copies as a replica would read them; none if every message is withdrawn. */
  List<SourceRecord> build(SourceRecord letter, PlannedResend plan, Instant time)
      throws NotResendableException {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS); // like a record's timestamp
    String origin = TerminalText.header(letter.headers(), HeaderNames.DELAYED_ORIGIN);
    Optional<String> advice = DeadLetterDetails.sliceAdvice(origin);
    if (advice.isPresent()) {
      throw new NotResendableException(advice.get());
    }
    Optional<RecordOrigin> original =
        RecordOrigin.parse(origin).filter(position -> topics.containsKey(position.topic()));
    if (original.isPresent() && hasNoContent(letter)) {
      throw new NotResendableException(
          "The dead letter has no content. Recover the original from " + origin + ".");
    }
    for (Withdrawal withdrawal : plan.withdrawals()) {
      if (withdrawal instanceof Withdrawal.Unknown(String cause)
          && !overrides.unset().contains(HeaderNames.ID)) {
        throw new NotResendableException(
            cause + " If the message is still wanted, resend it with --unset delay-id.");
      }
    }
    if (isStillExpired(letter) && !plan.isWithdrawn()) {
      throw new NotResendableException(
          "The record has expired. To deliver it anyway, resend it with the header delay-for=0s, as"
              + " 'delayline dead-letters resend --set delay-for=0s' does.");
    }
    if (original.isEmpty()) {
      return unpackBundle(origin, letter, plan, now);
    }
    List<Header> own = RejectedRecord.ownHeaders(letter);
    List<Header> headers =
        new OriginalDueTime(decoder, overrides)
            .find(plan, original.get(), own, now)
            .map(overrides::withDue)
            .orElse(overrides)
            .applyTo(own);
    boolean applied =
        isApplied(plan.letter()) && !HeaderNormalizer.contains(headers, HeaderNames.CANCEL);
    headers = limitRequest(headers, applied ? Optional.empty() : plan.upTo());
    var at = new RecordOrigin(original.get().topic(), 0, 0);
    return plan.isWithdrawn()
        ? cancelOf(headers)
            .map(cancel -> new SourceRecord(at, now, letter.key(), null, cancel))
            .stream()
            .toList()
        : List.of(new SourceRecord(at, now, letter.key(), letter.value(), headers));
  }

  /** Returns whether the original was a replacement that has done what its copy would do. */
  boolean isApplied(DeadLetterMetadata letter) {
    return letter.failedAtDelivery()
        && Stream.of(HeaderNames.TOPIC, HeaderNames.ID, HeaderNames.CANCEL, HeaderNames.REPLACES)
            .noneMatch(overrides.set()::containsKey);
  }

  /**
   * Limits a cancel or a replacement to the messages up to a position.
   *
   * @param upTo if empty, a replacement becomes an ordinary message
   */
  private static List<Header> limitRequest(List<Header> headers, Optional<RecordPosition> upTo)
      throws NotResendableException {
    if (upTo.isPresent()) {
      return headers.stream()
          .map(header ->
              HeaderNames.CANCELLING.contains(header.name())
                  ? Header.of(header.name(), UpToParameter.limit(header.text(), upTo.get()))
                  : header)
          .toList();
    }
    if (HeaderNormalizer.contains(headers, HeaderNames.CANCEL)) {
      throw new NotResendableException(
          "It is not known when this cancel was written, so a copy could cancel newer messages."
              + " Use 'delayline cancel' if the id's pending messages should be cancelled.");
    }
    return HeaderOverrides.without(headers, Set.of(HeaderNames.REPLACES));
  }

  /** Returns the headers of a cancel for what a replacement replaces; empty for other records. */
  private static Optional<List<Header>> cancelOf(List<Header> headers) {
    return headers.stream()
        .filter(header -> header.name().equals(HeaderNames.REPLACES))
        .findFirst()
        .map(header -> UpToParameter.parse(header.text()))
        .map(replaces -> {
          List<Header> cancel = new ArrayList<>(headers);
          cancel.removeIf(
              header -> !Set.of(HeaderNames.TOPIC, HeaderNames.ID).contains(header.name()));
          if (!replaces.value().equalsIgnoreCase(HeaderNames.REPLACES_ANY)) {
            cancel.add(Header.of(HeaderNames.UNTIL, replaces.value()));
            cancel.replaceAll(header -> withAttempt(header, headers));
          }
          String value = UpToParameter.limit("true", replaces.upTo().orElseThrow());
          cancel.add(Header.of(HeaderNames.CANCEL, value));
          return cancel;
        });
  }

  /** A cancel by due time names a retry by its {@link RetryId}. */
  private static Header withAttempt(Header header, List<Header> all) {
    return RetryAttempt.of(all, Header.lastText(all, HeaderNames.TOPIC).orElse(""))
        .filter(_ -> header.name().equals(HeaderNames.ID))
        .map(retry -> new RetryId(new ApplicationId(header.text()), retry.number()))
        .map(id -> Header.of(HeaderNames.ID, id.toString()))
        .orElse(header);
  }

  /** A bulk resend after an outage must not deliver what its sender declared stale. */
  private boolean isStillExpired(SourceRecord letter) {
    String code = TerminalText.header(letter.headers(), HeaderNames.DELAYED_ERROR);
    return code.equals(RejectReason.EXPIRED.name())
        && !overrides.changes(HeaderNames.EXPIRES_AFTER)
        && !overrides.setsTime();
  }

  /** Resending such a dead letter would deliver a tombstone or a reference to chunks. */
  private static boolean hasNoContent(SourceRecord letter) {
    String code = TerminalText.header(letter.headers(), HeaderNames.DELAYED_ERROR);
    return RejectedRecord.ownHeaders(letter).isEmpty()
        && !code.equals(RejectReason.MISSING_TARGET.name());
  }

  /** A bundle names the delay topic of its records, so a producer's value must not pass for one. */
  private static boolean isBundle(SourceRecord letter) {
    String code = TerminalText.header(letter.headers(), HeaderNames.DELAYED_ERROR);
    return hasNoContent(letter)
        && RejectedRecord.position(letter).isEmpty()
        && code.equals(RejectReason.UNREADABLE.name());
  }

  /** Returns none unless the dead letter is a bundle that can be decoded. */
  static List<DelayedMessage> messagesOfBundle(SourceRecord letter) {
    String origin = TerminalText.header(letter.headers(), HeaderNames.DELAYED_ORIGIN);
    try {
      return isBundle(letter) ? decodeBundle(origin, letter.value()) : List.of();
    } catch (NotResendableException e) {
      return List.of(); // Building the copies reports the cause.
    }
  }

  private List<SourceRecord> unpackBundle(
      String origin, SourceRecord letter, PlannedResend plan, Instant now)
      throws NotResendableException {
    if (!isBundle(letter)) {
      throw new NotResendableException(
          "The record comes from %s, which is not in a delay topic of DELAYLINE_TOPIC. Add its delay topic to that setting, or send the record again yourself."
              .formatted(origin));
    }
    List<SourceRecord> records = new ArrayList<>();
    List<DelayedMessage> messages = decodeBundle(origin, letter.value());
    for (int i = 0; i < messages.size(); i++) {
      DelayedMessage message = messages.get(i);
      String topic = message.source().origin().topic();
      if (message.chunks().isPresent() || !topics.containsKey(topic)) {
        throw new NotResendableException(
            "The bundle refers to payload chunks or an unknown delay topic. Recover the original"
                + " from "
                + message.source().origin()
                + ".");
      }
      if (!plan.isWithdrawn(i)) {
        // A stored replacement has already cancelled its original, so the copy must cancel nothing.
        var headers = limitRequest(overrides.applyTo(pinnedHeaders(message)), Optional.empty());
        records.add(
            new SourceRecord(
                new RecordOrigin(topic, 0, 0),
                now,
                message.source().key(),
                message.source().value(),
                headers));
      }
    }
    return records;
  }

  private static List<DelayedMessage> decodeBundle(String origin, byte @Nullable [] stored)
      throws NotResendableException {
    if (stored == null) {
      throw new NotResendableException(
          "The dead letter has no value and does not come from a configured delay topic.");
    }
    try {
      Bundle bundle =
          origin.startsWith(TABLE_ORIGIN_PREFIX)
              ? new Bundle(stored)
              : BundleBase64.parse(new String(stored, StandardCharsets.UTF_8));
      return new BundleCodec().decode(bundle);
    } catch (NewerBundleVersionException | UnreadableBundleException | IllegalArgumentException e) {
      throw new NotResendableException(
          "Cannot decode the bundle from " + origin + ": " + e.getMessage());
    }
  }

  /**
   * Pins the original due time and ID, so that consumers can recognize duplicates. A retry becomes
   * a first delivery, so that its backoff does not start again, and has the application's id, so
   * that a cancel finds it. An occurrence becomes a single message, so that it cannot restart a
   * stopped series.
   */
  private static List<Header> pinnedHeaders(DelayedMessage message) {
    List<Header> headers = HeaderNormalizer.effective(message.source().headers());
    headers.removeIf(header ->
        HeaderNames.TIMES.contains(header.name())
            || header.name().equals(HeaderNames.FAILURE)
            || HeaderProperty.SCHEDULE.appliesTo(header.name())
            || HeaderProperty.INTERNAL.appliesTo(header.name())
            || header.name().equals(HeaderNames.ID));
    headers.add(Header.of(HeaderNames.UNTIL, Long.toString(message.due().toEpochMilli())));
    headers.add(
        Header.of(
            HeaderNames.ID,
            ApplicationId.of(message.source())
                .map(ApplicationId::text)
                .orElse(message.id().delayId())));
    return headers;
  }
}
