package io.delayline.ops.action.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.client.Schedule;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.OperatorRecords;
import io.delayline.ops.fact.id.MessageContentReader;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Replaces a pending message with a copy that has another due time, and waits for the result. */
record MessageRescheduler(ChangeRequestSender sender) {

  private static final int MAX_NAMED = 3;
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);
  private static final ChangeResult SERIES_NOT_MOVED =
      ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "The id belongs to a series, so nothing was changed. To change its schedule, send its"
              + " definition again. To move one occurrence, cancel it by its due time and send a"
              + " message with another id.");
  private static final ChangeResult NO_CONTENT =
      ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "Neither the table nor the delay topic has the message's content, so nothing was changed."
              + " Send the content again with the header delay-replaces.");

  ChangeResult reschedule(String topic, String id, @Nullable Instant due, Instant newDue) {
    ChangeCandidates found =
        sender
            .spacing()
            .lookUp(
                () -> find(topic, id, due),
                each -> !each.active().isEmpty() && !each.isBoundToOnePartition());
    return reschedule(found, newDue);
  }

  private ChangeResult reschedule(ChangeCandidates found, Instant newDue) {
    if (found.series().isPresent() || found.active().stream().anyMatch(IndexedMessage::series)) {
      return SERIES_NOT_MOVED;
    }

    Instant now = sender.sources().now();
    List<IndexedMessage> movable =
        found.active().stream().filter(message -> found.isInTimeFor(message, now)).toList();
    // It is too late to cancel, so a replacement would be delivered in addition to the original.
    if (movable.isEmpty()) {
      return found.nothingPending(null);
    }
    List<Instant> dueTimes = movable.stream().map(IndexedMessage::due).distinct().toList();
    if (dueTimes.size() > 1) {
      throw new IllegalArgumentException(
          "Several pending messages have this id, so nothing was changed. Give the due time of the one to move (--due). The latest are due at %s."
              .formatted(
                  dueTimes.stream()
                      .limit(MAX_NAMED)
                      .map(Instant::toString)
                      .collect(Collectors.joining(", "))));
    }
    IndexedMessage pending = movable.getFirst();
    if (!pending.canBeCancelled()) {
      return ChangeResult.of(
          ChangeOutcome.TOO_LATE, null, ChangeResult.LATE_TIMESTAMP + " Nothing was changed.");
    }
    var contents = new MessageContentReader(sender.sources().ids());
    Optional<DelayedMessage> original = contents.read(pending);
    if (original.isEmpty()) {
      return NO_CONTENT;
    }
    if (SeriesHeaderParser.isSeries(original.get().source().headers())) {
      return SERIES_NOT_MOVED; // This command's settings may lack the id index.
    }
    for (IndexedMessage other : movable.subList(1, movable.size())) {
      Optional<DelayedMessage> dropped = contents.read(other);
      if (dropped.isEmpty()) {
        return NO_CONTENT;
      }
      if (!hasSameContent(copy(dropped.get()), copy(original.get()))) {
        throw new IllegalArgumentException(
            "Several pending messages have this id and due time, but differ in their content, so"
                + " nothing was changed. A move would keep only one. Cancel them, and send each"
                + " again with an id of its own.");
      }
    }
    return replace(
        found.byId() ? found : found.only(pending.subject()),
        pending,
        original.get(),
        newDue.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS));
  }

  /** Returns whether one copy can stand for both messages, as after a producer's repeated send. */
  private static boolean hasSameContent(
      ProducerRecord<byte[], byte[]> dropped, ProducerRecord<byte[], byte[]> kept) {
    return Arrays.equals(dropped.key(), kept.key())
        && Arrays.equals(dropped.value(), kept.value())
        && dropped.headers().equals(kept.headers());
  }

  /** A message that was just sent is found only once a replica has stored it. */
  private ChangeCandidates find(String topic, String id, @Nullable Instant due) {
    ChangeCandidates found = ChangeCandidates.findNow(sender.sources(), topic, id, due);
    if (!found.active().isEmpty() || found.series().isPresent()) {
      return found;
    }
    try {
      var _ = sender.sources().intake().await(STALL_TIMEOUT, sender.timeout(), sender.progress());
    } catch (ConfigurationException | ServiceUnavailableException _) {
      return found; // The result names the lag as a possible cause.
    }
    return ChangeCandidates.findNow(sender.sources(), topic, id, due);
  }

  /**
   * Sends the copy that replaces the message. The copy must neither cancel a newer record that the
   * table does not show yet, nor undo the effect of such a record.
   */
  private ChangeResult replace(
      ChangeCandidates found, IndexedMessage pending, DelayedMessage original, Instant movedTo) {
    Instant searchedAt = sender.sources().now();
    IndexedMessage latest = found.active().getFirst();
    // The relay's parser rejects the request for a message with a generated id.
    ApplicationId id = ApplicationId.of(original.source()).orElse(found.selector().application());
    var later =
        LaterRecords.after(
            latest, pending, new IndexKey(found.topic(), id), sender.sources().ids());
    Optional<String> refusal = refusal(found.topic(), pending, later);
    if (refusal.isPresent()) {
      return ChangeResult.of(ChangeOutcome.REJECTED, null, refusal.get());
    }
    // A copy sent through another delay topic would bypass the allow-list of the original's topic.
    String origin = original.source().origin().topic();
    boolean isConsumed = sender.sources().config().topics().delayTopics().contains(origin);
    var records = OperatorRecords.forDelayTopic(isConsumed ? origin : found.delayTopic());
    Schedule schedule = Schedule.at(movedTo).withId(id.text());
    ProducerRecord<byte[], byte[]> record =
        found.byId()
            ? records.reschedule(copy(original), schedule)
            : records.reschedule(copy(original), schedule, original.due());
    keepAttempt(original, record);
    // Only a request that needs the limit gets it, because replicas before 0.3.0 reject it.
    Optional<RecordPosition> upTo =
        Optional.of(latest.position())
            .filter(_ -> later.mayExist())
            .map(order -> new RecordPosition(order.timestamp().plusMillis(1), order.origin()));
    upTo.ifPresent(order -> limit(record, order));
    return sender.send(
        found.inSamePartition(record),
        found.requestTimestamp(searchedAt),
        request ->
            new ChangeResultReader(found, Optional.of(pending))
                .read(request, upTo.orElse(request), movedTo));
  }

  /** Says why the copy could revive a withdrawn message. Reads the table after the search. */
  private Optional<String> refusal(String topic, IndexedMessage pending, LaterRecords later) {
    if (later.unprocessedRequest().isPresent()) {
      return Optional.of(
          "The newer record %s cancels or replaces the message, but no replica has finished processing it. Nothing was changed. Try again when the consumer lag has passed."
              .formatted(later.unprocessedRequest().get()));
    }
    if (later.isLagTooLong()) {
      return Optional.of(
          "The consumer lag is too long to search for a cancel of the message, so nothing was"
              + " changed. Try again when the lag has passed.");
    }
    Withdrawals withdrawals = sender.sources().withdrawals();
    withdrawals.renew();
    if (withdrawals.isCancelled(pending)) {
      return Optional.of("The message has just been cancelled or replaced. Nothing was changed.");
    }
    Instant written = pending.position().timestamp();
    if (sender.sources().stores().purges().read().find(topic, written, pending.due()).isPresent()) {
      return Optional.of(
          "The message is purged, but its copy would be delivered, so nothing was changed. Undo the"
              + " purge first, or send the message again.");
    }
    return Optional.empty();
  }

  /**
   * Copies the headers from which the relay derives a retry's id and history. The client has
   * removed them from the copy.
   */
  private static void keepAttempt(DelayedMessage original, ProducerRecord<byte[], byte[]> copy) {
    HeaderNormalizer.effective(original.source().headers()).stream()
        .filter(header -> Set.of(HeaderNames.RETRY, HeaderNames.FAILURE).contains(header.name()))
        .forEach(header -> copy.headers().add(header.name(), header.value()));
  }

  private static void limit(ProducerRecord<byte[], byte[]> replacement, RecordPosition upTo) {
    Headers headers = replacement.headers();
    String replaces = new String(headers.lastHeader(HeaderNames.REPLACES).value(), UTF_8);
    headers.remove(HeaderNames.REPLACES);
    headers.add(HeaderNames.REPLACES, UpToParameter.limit(replaces, upTo).getBytes(UTF_8));
  }

  private static ProducerRecord<byte[], byte[]> copy(DelayedMessage message) {
    SourceRecord source = message.source();
    var record =
        new ProducerRecord<byte[], byte[]>(
            message.target().topic(), message.target().partition(), source.key(), source.value());
    HeaderNormalizer.effective(source.headers()).stream()
        .filter(header -> !HeaderProperty.OFFSET.appliesTo(header.name())) // The new time is exact.
        .forEach(header -> record.headers().add(header.name(), header.value()));
    return record;
  }
}
