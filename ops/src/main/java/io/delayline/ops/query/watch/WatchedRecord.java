package io.delayline.ops.query.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.DerivedIds;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.InheritedHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A record consumed from a target or dead-letter topic, with its Delayline headers parsed. The
 * headers that it only inherited from a delivery to another topic read as missing.
 *
 * @param arrived the record's timestamp, which is the delivery time
 * @param id the delay ID, if a header carries it
 * @param due empty for a dead letter or a record that the relay did not produce
 * @param created timestamp of the source record; empty in the same cases as {@code due}
 * @param error present for a dead letter
 */
public record WatchedRecord(
    SourceRecord record,
    Instant arrived,
    Optional<String> id,
    Optional<Instant> due,
    Optional<Instant> created,
    Optional<ErrorHeaders> error) {

  /** Why a record is in the dead-letter topic. */
  public record ErrorHeaders(String code, String detail) {}

  /** Dead letters keep their original headers, so the topic determines which headers apply. */
  public static WatchedRecord of(SourceRecord record, Set<String> deadLetterTopics) {
    boolean rejected = deadLetterTopics.contains(record.origin().topic());
    return new WatchedRecord(
        record,
        record.timestamp(),
        id(record),
        rejected ? Optional.empty() : instant(record, HeaderNames.DELAYED_UNTIL),
        rejected ? Optional.empty() : instant(record, HeaderNames.DELAYED_CREATED),
        rejected ? rejection(record) : Optional.empty());
  }

  private static Optional<ErrorHeaders> rejection(SourceRecord record) {
    return text(record, HeaderNames.DELAYED_ERROR)
        .map(code ->
            new ErrorHeaders(code, text(record, HeaderNames.DELAYED_ERROR_DETAIL).orElse("")));
  }

  /** Whether this is a delivery or a dead letter, and not a resend marker or a direct record. */
  public boolean isFromRelay() {
    return due.isPresent() || error.isPresent();
  }

  /** Delivery time minus due time; negative if early. */
  public Optional<Duration> lateness() {
    return due.map(dueTime -> Duration.between(dueTime, arrived));
  }

  Optional<String> origin() {
    return text(record, HeaderNames.DELAYED_ORIGIN);
  }

  String position() {
    return record.origin().toString();
  }

  /**
   * {@code delayed-id} without its {@code @<due>}; a rejected record still has the {@code delay-id}
   * it came with.
   */
  private static Optional<String> id(SourceRecord record) {
    return text(record, HeaderNames.DELAYED_ID)
        .map(id -> DerivedIds.parseMessageId(id).map(MessageId::delayId).orElse(id))
        .or(() -> text(record, HeaderNames.ID))
        .or(() -> text(record, HeaderNames.DELAYED_ORIGIN));
  }

  private static Optional<Instant> instant(SourceRecord record, String header) {
    try {
      return text(record, header)
          .map(Long::parseLong)
          .filter(millis -> millis >= 0)
          .map(Instant::ofEpochMilli);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> text(SourceRecord record, String name) {
    return lastValue(record, name)
        .filter(_ -> !HeaderNames.ON_DELIVERY.contains(name) || !InheritedHeaders.areIn(record))
        .map(value -> new String(value, UTF_8));
  }

  /** Returns the bytes of a record's last header with this name. */
  public static Optional<byte[]> lastValue(SourceRecord record, String name) {
    return record.headers().reversed().stream()
        .filter(header -> header.name().equals(name))
        .findFirst()
        .flatMap(header -> Optional.ofNullable(header.value()));
  }
}
