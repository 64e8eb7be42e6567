package io.delayline.ops.query.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.client.DelayedHeaders;
import io.delayline.model.DerivedIds;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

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
    ConsumerRecord<byte[], byte[]> record,
    Instant arrived,
    Optional<String> id,
    Optional<Instant> due,
    Optional<Instant> created,
    Optional<ErrorHeaders> error) {

  /** Why a record is in the dead-letter topic. */
  public record ErrorHeaders(String code, String detail) {}

  /** Dead letters keep their original headers, so the topic determines which headers apply. */
  public static WatchedRecord of(
      ConsumerRecord<byte[], byte[]> record, Set<String> deadLetterTopics) {
    boolean rejected = deadLetterTopics.contains(record.topic());
    return new WatchedRecord(
        record,
        Instant.ofEpochMilli(record.timestamp()),
        id(record),
        rejected ? Optional.empty() : instant(record, HeaderNames.DELAYED_UNTIL),
        rejected ? Optional.empty() : instant(record, HeaderNames.DELAYED_CREATED),
        rejected ? rejection(record) : Optional.empty());
  }

  private static Optional<ErrorHeaders> rejection(ConsumerRecord<byte[], byte[]> record) {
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
    return record.topic() + "-" + record.partition() + "-" + record.offset();
  }

  /**
   * {@code delayed-id} without its {@code @<due>}; a rejected record still has the {@code delay-id}
   * it came with.
   */
  private static Optional<String> id(ConsumerRecord<byte[], byte[]> record) {
    return text(record, HeaderNames.DELAYED_ID)
        .map(id -> DerivedIds.parseMessageId(id).map(MessageId::delayId).orElse(id))
        .or(() -> text(record, HeaderNames.ID))
        .or(() -> text(record, HeaderNames.DELAYED_ORIGIN));
  }

  private static Optional<Instant> instant(ConsumerRecord<byte[], byte[]> record, String header) {
    try {
      return text(record, header)
          .map(Long::parseLong)
          .filter(millis -> millis >= 0)
          .map(Instant::ofEpochMilli);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> text(ConsumerRecord<byte[], byte[]> record, String name) {
    @Nullable Header header = record.headers().lastHeader(name);
    if (header == null
        || header.value() == null
        || (HeaderNames.ON_DELIVERY.contains(name) && isCopy(record))) {
      return Optional.empty();
    }
    return Optional.of(new String(header.value(), UTF_8));
  }

  /**
   * Returns whether the record inherited its headers from a delivery to another topic. {@code
   * DelayedHeaders} hides inherited headers when it is given the record, but not when it is given
   * only the headers.
   */
  private static boolean isCopy(ConsumerRecord<byte[], byte[]> record) {
    DelayedHeaders own = DelayedHeaders.of(record);
    DelayedHeaders all = DelayedHeaders.of(record.headers());
    return !own.due().equals(all.due()) || !own.deliveryId().equals(all.deliveryId());
  }
}
