package io.delayline.ops.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.cancel.CancelKey;
import io.delayline.cancel.OffsetOrder;
import io.delayline.cancel.RecordWriteOrder;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import io.delayline.headers.SeriesHeaderParser;
import io.delayline.headers.UpToParameter;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexKey;
import io.delayline.index.IndexOrder;
import io.delayline.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.change.ChangeResult.AffectedMessage;
import io.delayline.ops.client.ConcurrentReads;
import io.delayline.ops.client.DelayTopicSelector;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.find.IndexedMessageLookup;
import io.delayline.ops.find.MessageContentReader;
import io.delayline.ops.series.SeriesQuery;
import io.delayline.ops.series.StoredSeries;
import io.delayline.runtime.ConfigurationException;
import io.delayline.series.SeriesStopper;
import io.delayline.series.SeriesStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Cancels and reschedules messages. It writes the same records as any producer, and reads the
 * result from the cancel markers, which also decide delivery.
 *
 * @param timeout how long to wait for a replica's decision
 */
public record CancelAndRescheduleService(DeploymentClient client, Duration timeout) {
  /** Bounds the reads for the result. The request itself applies to every message. */
  private static final int MAX_REPORTED = 200;

  private static final ChangeResult SERIES_NOT_MOVED =
      ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "The id belongs to a series, so nothing was changed. To change its schedule, send its"
              + " definition again. To move one occurrence, cancel it by its due time and send a"
              + " message with another id.");

  /**
   * The messages of an id before a request is sent, latest first.
   *
   * @param byId whether the request names no due time
   * @param latestIsCancelled whether the most recent message is among the cancelled ones
   * @param series for a request by id, the latest series unless it has ended
   */
  private record Candidates(
      String topic,
      String id,
      boolean byId,
      List<IndexedMessage> active,
      List<IndexedMessage> cancelled,
      boolean latestIsCancelled,
      Optional<StoredSeries> series) {}

  /** Makes a change, which is checked against the {@link ReplicaRules}. */
  public static ChangeResult run(
      DeploymentClient client,
      Duration timeout,
      Function<CancelAndRescheduleService, ChangeResult> change) {
    try (var rules = ReplicaRules.read(client)) {
      return change.apply(new CancelAndRescheduleService(rules.client(), timeout));
    }
  }

  /**
   * Cancels the pending messages with this id, and stops its series.
   *
   * @param due selects one message or occurrence, to the second; null for all, which needs the id
   *     index
   */
  public ChangeResult cancel(String topic, String id, @Nullable Instant due) {
    Candidates found = candidates(topic, id, due);
    var records = new DelayedRecordFactory(delayTopic(found));
    if (due == null) {
      return send(records.cancel(topic, null, id), found);
    }
    if (!found.active().isEmpty()) {
      IndexedMessage message = found.active().getFirst();
      ChangeResult result = send(records.cancel(topic, null, id, due(message)), found);
      return message.series() ? result.withNote("The other occurrences are not affected.") : result;
    }
    if (!found.cancelled().isEmpty()) {
      return nothingPending(found);
    }
    var subject = new CancelKey(topic, new MessageId(id, due.truncatedTo(ChronoUnit.MILLIS)));
    if (!mayBeQueued(due)) { // Without the id index, only its marker shows a cancelled message.
      return client
          .cancels()
          .latestCancel(topic, subject.id())
          .filter(cancel -> cancel.matches(subject.id().due()))
          .map(cancel -> ChangeResult.cancelledEarlier(null, id, cancel.due()))
          .orElseGet(() -> nothingPending(found));
    }
    return new ChangeRequestSender(client, timeout)
        .send(
            records.cancel(topic, null, id, subject.id().due()),
            Instant.now(),
            request -> Optional.of(unconfirmed(subject, request)));
  }

  /**
   * Like a cancel by id, but changes nothing unless the id has a series that has not ended. If the
   * relay no longer accepts requests for the target, this stops the series in the table.
   */
  public ChangeResult stopSeries(String topic, String id) {
    StoredSeries series = index().latestSeries(topic, id).orElse(null);
    if (series == null) {
      return ChangeResult.of(ChangeOutcome.NOT_FOUND, null, SeriesQuery.NOT_FOUND);
    }
    if (!series.isStoppable(Instant.now())) {
      return ChangeResult.endedEarlier(null, series.lastDue());
    }
    if (index().isIndexed(topic) && client.config().cancellation().mode().acceptsCancels()) {
      ChangeResult result = cancel(topic, id, null);
      if (result.outcome() != ChangeOutcome.REJECTED) {
        return result;
      }
    }
    return stopInTable(series);
  }

  /** Needs write permission on the table, which operators have and producers do not. */
  private ChangeResult stopInTable(StoredSeries series) {
    SeriesStore table = client.table().idIndex();
    IndexEntry definition = series.state().definition();
    Duration ttlGrace = client.config().parking().ttlGrace();
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    Instant endsAt = Collections.max(List.of(now, series.position().timestamp().plusMillis(1)));
    // The stop has no record, so its entry borrows the definition's origin.
    var position = new RecordWriteOrder(endsAt, series.position().origin());
    table.put(
        new IndexEntry(definition.key(), definition.kind(), position, Optional.empty()),
        endsAt.plus(ttlGrace));
    Instant claimed =
        SeriesStopper.of(table, InstantSource.system(), ttlGrace)
            .stopUpTo(definition, endsAt, IndexOrder.BY_TIMESTAMP);
    return ChangeResult.stopped(null, List.of(), Collections.max(List.of(claimed, endsAt)))
        .withNote(
            "The relay accepts no request for it, so it was stopped in the table. Other pending"
                + " messages with this id were not cancelled.");
  }

  /**
   * Replaces the pending messages with this id by a copy of the latest, due at {@code newDue}.
   *
   * @param due as for {@link #cancel}
   */
  public ChangeResult reschedule(String topic, String id, @Nullable Instant due, Instant newDue) {
    Candidates found = candidates(topic, id, due);
    if (found.series().isPresent() || found.active().stream().anyMatch(IndexedMessage::series)) {
      return SERIES_NOT_MOVED;
    }
    if (found.active().isEmpty()) {
      return nothingPending(found);
    }
    Duration window = client.config().cancellation().window();
    Instant earliest = Instant.now().plus(window);
    Optional<IndexedMessage> pending =
        found.active().stream().filter(message -> due(message).isAfter(earliest)).findFirst();
    if (pending.isEmpty()) { // A replacement would be delivered in addition.
      return ChangeResult.of(
          ChangeOutcome.TOO_LATE,
          null,
          "The message's due time %s is past or less than %s away. Nothing was changed."
              .formatted(due(found.active().getFirst()), DurationFormat.of(window)));
    }
    Instant written = pending.get().position().timestamp();
    if (client.table().purges().read().rules().stream()
        .anyMatch(rule -> rule.covers(topic, written, due(pending.get())))) {
      return ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "The message is purged, but its copy would be delivered, so nothing was changed. Undo the"
              + " purge first, or send the message again.");
    }
    Optional<DelayedMessage> original = new MessageContentReader(client).read(pending.get());
    if (original.isEmpty()) {
      return ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "Neither the table nor the delay topic has the message's content, so nothing was changed."
              + " Send the content again with the header delay-replaces.");
    }
    if (SeriesHeaderParser.isSeries(original.get().source().headers())) {
      return SERIES_NOT_MOVED; // This command's settings may lack the id index.
    }
    return replace(found, original.get(), newDue.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS));
  }

  /** The copy must neither cancel a record that the table does not show yet, nor undo one. */
  private ChangeResult replace(Candidates found, DelayedMessage original, Instant movedTo) {
    Instant searchedAt = Instant.now();
    IndexedMessage latest = found.active().getFirst();
    var later = LaterRecords.after(latest, new IndexKey(found.topic(), found.id()), client);
    if (later.unprocessedRequest().isPresent()) {
      return ChangeResult.of(
          ChangeOutcome.REJECTED,
          null,
          "The newer record %s cancels or replaces the message, but no replica has finished processing it. Nothing was changed. Try again when the consumer lag has passed."
              .formatted(later.unprocessedRequest().get()));
    }
    // A copy through another delay topic would escape the allow-list of the message's own.
    String origin = original.source().origin().topic();
    boolean isConsumed = client.config().topics().delayTopics().contains(origin);
    var records = new DelayedRecordFactory(isConsumed ? origin : delayTopic(found));
    Schedule schedule = Schedule.at(movedTo).withId(found.id());
    ProducerRecord<byte[], byte[]> record =
        found.byId()
            ? records.reschedule(copy(original), schedule)
            : records.reschedule(copy(original), schedule, original.due());
    // Only a request that needs the limit gets it, because replicas before 0.3.0 reject it.
    Optional<RecordWriteOrder> upTo =
        Optional.of(latest.position())
            .filter(_ -> later.mayExist())
            .map(order -> new RecordWriteOrder(order.timestamp().plusMillis(1), order.origin()));
    upTo.ifPresent(order -> limit(record, order));
    return new ChangeRequestSender(client, timeout)
        .send(
            inPartitionOf(found, record),
            timestamp(found, searchedAt),
            request -> readResult(request, upTo.orElse(request), found, movedTo));
  }

  private static void limit(ProducerRecord<byte[], byte[]> replacement, RecordWriteOrder upTo) {
    Headers headers = replacement.headers();
    String replaces = new String(headers.lastHeader(HeaderNames.REPLACES).value(), UTF_8);
    headers.remove(HeaderNames.REPLACES);
    headers.add(HeaderNames.REPLACES, UpToParameter.limit(replaces, upTo).getBytes(UTF_8));
  }

  private Candidates candidates(String topic, String id, @Nullable Instant due) {
    if (!client.config().cancellation().mode().acceptsCancels()) {
      throw new ConfigurationException(
          "Cancellation is off. Set DELAYLINE_CANCEL=on for the replicas and for this command.");
    }
    List<IndexedMessage> all =
        due == null
            ? latestMessages(topic, id)
            : dueAt(topic, new MessageId(id, due.truncatedTo(ChronoUnit.MILLIS)));
    List<IndexedMessage> active = new ArrayList<>();
    List<IndexedMessage> cancelled = new ArrayList<>();
    Iterator<Boolean> isCancelled = ConcurrentReads.map(all, index().cancelled()::test).iterator();
    all.forEach(message -> (isCancelled.next() ? cancelled : active).add(message));
    if (due != null
        && active.stream().map(CancelAndRescheduleService::due).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "Several messages with this id are due in that second. Give the due time to the"
              + " millisecond.");
    }
    boolean latestIsCancelled = !all.isEmpty() && cancelled.contains(all.getFirst());
    Optional<StoredSeries> series =
        due != null
            ? Optional.empty()
            : SeriesQuery.of(client).definitions(topic, id).stream()
                .findFirst()
                .filter(latest -> latest.isStoppable(Instant.now()));
    return new Candidates(topic, id, due == null, active, cancelled, latestIsCancelled, series);
  }

  /** Omits definitions, because a series is stopped in its index entry and not by a marker. */
  private List<IndexedMessage> latestMessages(String topic, String id) {
    return index().latest(topic, id, MAX_REPORTED).stream()
        .filter(message -> !message.series())
        .toList();
  }

  /** Prefers messages that are due at exactly this time to others of the same second. */
  private List<IndexedMessage> dueAt(String topic, MessageId id) {
    List<IndexedMessage> indexed = index().inSecond(topic, id, MAX_REPORTED);
    if (indexed.isEmpty()) {
      return new MessageContentReader(client).identify(topic, id).stream().toList();
    }
    List<IndexedMessage> exact =
        indexed.stream().filter(message -> due(message).equals(id.due())).toList();
    return exact.isEmpty() ? indexed : exact;
  }

  private ChangeResult send(ProducerRecord<byte[], byte[]> cancel, Candidates found) {
    return new ChangeRequestSender(client, timeout)
        .send(
            inPartitionOf(found, cancel),
            timestamp(found, Instant.now()),
            request ->
                readResult(request, request, found, null)
                    .flatMap(messages -> withSeries(request, found, messages)));
  }

  private Optional<ChangeResult> withSeries(
      RecordWriteOrder request, Candidates found, ChangeResult messages) {
    return found.byId()
        ? SeriesStopResult.of(
            request, SeriesQuery.of(client).definitions(found.topic(), found.id()), messages)
        : Optional.of(messages);
  }

  private static Stream<RecordWriteOrder> positions(Candidates found) {
    return Stream.concat(
        found.active().stream().map(IndexedMessage::position),
        found.series().stream().map(StoredSeries::position));
  }

  /** In the partition of the latest message, the request follows it whatever the clocks say. */
  private ProducerRecord<byte[], byte[]> inPartitionOf(
      Candidates found, ProducerRecord<byte[], byte[]> request) {
    Integer partition =
        positions(found)
            .findFirst()
            .filter(latest -> latest.origin().topic().equals(request.topic()))
            .filter(latest -> client.cancels().offsetOrder().includes(latest))
            .map(latest -> latest.origin().partition())
            .orElse(null);
    return new ProducerRecord<>(
        request.topic(), partition, request.key(), request.value(), request.headers());
  }

  /** In other partitions, a request covers only the messages with an earlier timestamp. */
  private static Instant timestamp(Candidates found, Instant now) {
    return positions(found)
        .map(position -> position.timestamp().plusMillis(1))
        .filter(now.plus(IndexEntry.MAX_TIMESTAMP_AHEAD)::isAfter)
        .max(Comparator.naturalOrder())
        .filter(now::isBefore)
        .orElse(now);
  }

  /** Returns empty while a message that the request overtook is undecided. */
  private Optional<ChangeResult> readResult(
      RecordWriteOrder request,
      RecordWriteOrder upTo,
      Candidates before,
      @Nullable Instant movedTo) {
    List<IndexedMessage> latest =
        before.byId() ? latestMessages(before.topic(), before.id()) : before.active();
    OffsetOrder order = client.cancels().offsetOrder();
    List<IndexedMessage> covered =
        latest.stream()
            .filter(message ->
                order.isAfter(upTo, message.position()) && !before.cancelled().contains(message))
            .toList();
    long closedBefore = client.table().markerStore().readWatermark();
    Iterator<Boolean> cancelled =
        ConcurrentReads.map(covered, index().cancelled()::test).iterator();
    ChangeOutcome success = movedTo == null ? ChangeOutcome.CANCELLED : ChangeOutcome.MOVED;
    List<AffectedMessage> affected = new ArrayList<>();
    for (IndexedMessage message : covered) {
      ChangeOutcome outcome = cancelled.next() ? success : ChangeOutcome.TOO_LATE;
      Instant due = due(message);
      if (outcome != success
          && due.getEpochSecond() >= closedBefore
          && due.isAfter(request.timestamp())) {
        return Optional.empty();
      }
      affected.add(new AffectedMessage(message.subject().id().delayId(), due, outcome));
    }
    if (movedTo == null
        && before.latestIsCancelled()
        && affected.stream().noneMatch(message -> message.due().isAfter(request.timestamp()))) {
      return Optional.of(cancelledEarlier(request.origin(), before));
    }
    ChangeResult result = ChangeResult.decided(request, affected, movedTo);
    return Optional.of(
        latest.size() < MAX_REPORTED
            ? result
            : result.withNote(
                "Only the last %d messages with this id were checked.".formatted(MAX_REPORTED)));
  }

  /** Whether a message that is not in the table may have been promoted to SQS. */
  private boolean mayBeQueued(Instant due) {
    long rowSecond =
        client.slices().map(slices -> slices.schedule().windowOf(due)).orElse(due.getEpochSecond());
    return client.progress().stream()
        .anyMatch(progress -> rowSecond < progress.snapshot().frontier().second());
  }

  private ChangeResult unconfirmed(CancelKey subject, RecordWriteOrder request) {
    Instant due = subject.id().due();
    return client.cancels().isCancelled(subject, request)
        ? ChangeResult.of(
            ChangeOutcome.UNCONFIRMED,
            request.origin(),
            "The message is cancelled only if it is due at exactly %s. SQS cannot be searched to confirm that."
                .formatted(due))
        : ChangeResult.of(
            ChangeOutcome.TOO_LATE,
            request.origin(),
            "A message due at %s can no longer be cancelled.".formatted(due));
  }

  private static ChangeResult nothingPending(Candidates found) {
    return found.cancelled().isEmpty()
        ? ChangeResult.of(
            ChangeOutcome.NOT_FOUND,
            null,
            "No such message was found, so nothing was changed. Check the topic, the id and the due"
                + " time.")
        : cancelledEarlier(null, found);
  }

  private static ChangeResult cancelledEarlier(@Nullable RecordOrigin request, Candidates found) {
    IndexedMessage latest = found.cancelled().getFirst();
    return ChangeResult.cancelledEarlier(request, latest.subject().id().delayId(), due(latest));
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

  /** Prefers the message's own delay topic, which also selects its dead-letter topic. */
  private String delayTopic(Candidates found) {
    var topics = new DelayTopicSelector(client.config());
    return found.active().stream()
        .map(message -> message.position().origin().topic())
        .filter(topic -> topics.allows(topic, found.topic()))
        .findFirst()
        .orElseGet(() -> topics.select(found.topic()));
  }

  private IndexedMessageLookup index() {
    return new IndexedMessageLookup(client);
  }

  private static Instant due(IndexedMessage message) {
    return message.subject().id().due();
  }
}
