package io.delayline.ops.query.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.query.find.MessageSearchEvidence.TargetRecord;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.order.RecordPosition;
import io.delayline.order.TotalWriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.InstantParser;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.KafkaException;

/**
 * What Kafka and the replicas say about one id of a target. A source is read when it is first
 * needed. One that cannot be read gives an empty result and a warning, so that the search goes on.
 * Thread-safe.
 */
final class KafkaFacts {
  private static final int MAX_DELIVERIES = 1_000;

  /** Bounds the memory for an id that is used again and again. */
  private static final int MAX_RECORDS = 1_000;

  private static final ScanLimit NEWEST_RECORDS = new ScanLimit(10_000, Duration.ofSeconds(2));

  /** A record of the target topic, and the message that it delivers. */
  record Delivery(MessageId id, TargetRecord record) {}

  /** The deliveries of an id and its retries, and whether the scan has reached the topic's end. */
  record Deliveries(List<Delivery> all, boolean isComplete) {
    List<TargetRecord> of(MessageId id) {
      return all.stream()
          .filter(each ->
              IndexedMessageLookup.toSecond(each.id()).equals(IndexedMessageLookup.toSecond(id)))
          .map(Delivery::record)
          .toList();
    }
  }

  private final FindSources sources;
  private final FindOptions options;
  private final String topic;
  private final Set<String> warnings = Collections.synchronizedSet(new LinkedHashSet<>());

  /** Empty if Kafka is unreachable, so that no other call waits for it. */
  private final Supplier<Optional<Boolean>> isTargetMissing;

  private final Supplier<Optional<Boolean>> replicasWait;

  KafkaFacts(FindSources sources, FindOptions options, String topic) {
    this.sources = sources;
    this.options = options;
    this.topic = topic;
    this.isTargetMissing =
        new Lazy<>(
            () -> attempt(() -> sources.kafka().isMissing(topic), MessageStatusText::noKafka));
    this.replicasWait =
        new Lazy<>(() ->
            check(
                "whether the message waits for unread cancels",
                () -> sources.kafka().replicasWaitForCancels(topic)));
  }

  /** Returns false unless the brokers have said so. */
  boolean isTargetMissing() {
    return isTargetMissing.get().orElse(false);
  }

  boolean replicasWaitForCancels() {
    return replicasWait.get().orElse(false);
  }

  Optional<ReplicaQueryResult> replicas(MessageId id) {
    return check("the replicas", () -> sources.kafka().queryReplicas(topic, id));
  }

  /** Scans the target from a due time to its end, to find duplicates too. */
  Optional<Deliveries> deliveries(Instant due, BiPredicate<MessageId, SourceRecord> isWanted) {
    if (isTargetMissing()) {
      return Optional.of(new Deliveries(List.of(), true));
    }
    List<Delivery> found = new ArrayList<>();
    Predicate<SourceRecord> collect =
        record -> {
          Header.lastText(record.headers(), HeaderNames.DELAYED_ID)
              .flatMap(DerivedIds::parseMessageId)
              .filter(id -> isWanted.test(id, record))
              .ifPresent(id -> found.add(deliveryOf(id, record)));
          return found.size() < MAX_DELIVERIES;
        };
    var limit = ScanLimit.of(options.scanTime());
    return check(
            "topic " + topic,
            () ->
                sources
                    .kafka()
                    .scan(List.of(topic), Optional.of(due.minusSeconds(1)), limit, collect))
        .map(isComplete -> new Deliveries(found, isComplete));
  }

  private static Delivery deliveryOf(MessageId id, SourceRecord record) {
    Instant at = record.timestamp();
    Instant written =
        Header.lastText(record.headers(), HeaderNames.DELAYED_CREATED)
            .flatMap(InstantParser::parse)
            .orElse(at);
    return new Delivery(
        id,
        new TargetRecord(record.origin(), at, Duration.between(id.due(), at).toMillis(), written));
  }

  Optional<DeadLetterListing> deadLetters(Predicate<DeadLetterMetadata> filter) {
    var listing =
        check(
            MessageStatusText.DEAD_LETTERS,
            () -> sources.kafka().deadLetters(options.scanTime(), filter));
    if (listing.filter(found -> !found.complete()).isPresent()) {
      warn(MessageStatusText.timedOut(MessageStatusText.DEAD_LETTERS));
    }
    return listing;
  }

  /**
   * Returns the messages of these ids in the delay topics, latest first.
   *
   * @param since empty for the newest records, so that the search of a large topic stays short
   */
  List<DelayedMessage> written(Set<IndexKey> keys, Optional<Instant> since) {
    Deque<DelayedMessage> found = new ArrayDeque<>();
    BiPredicate<RecordPosition, DecodedRecord> collect =
        (_, record) -> {
          record.messageToDeliver().map(KafkaFacts::withoutContent).ifPresent(found::addLast);
          if (found.size() > MAX_RECORDS) {
            found.removeFirst();
          }
          return true;
        };
    ScanLimit limit = since.isPresent() ? ScanLimit.of(options.scanTime()) : NEWEST_RECORDS;
    if (check("the delay topics", () -> sources.scanIds(keys, since, limit, collect))
            .equals(Optional.of(false))
        && since.isPresent()) {
      warn(MessageStatusText.DELAY_TOPICS_TIMED_OUT);
    }
    Function<DelayedMessage, RecordPosition> position = each -> RecordPosition.of(each.source());
    if (found.size() < 2) {
      return List.copyOf(found);
    }
    var order =
        TotalWriteOrder.of(sources.arrivals().writeOrder(), found.stream().map(position).toList());
    return found.stream().sorted(Comparator.comparing(position, order.reversed())).toList();
  }

  private static DelayedMessage withoutContent(DelayedMessage message) {
    SourceRecord source = message.source();
    return new DelayedMessage(
        new SourceRecord(source.origin(), source.timestamp(), null, null, source.headers()),
        message.target(),
        message.id());
  }

  /** Returns whether the message was written in the purge's range; empty if that is not known. */
  Optional<Boolean> isWrittenIn(PurgeRule purge, MessageId id) {
    Set<MessageId> found = new HashSet<>();
    MessageId wanted = IndexedMessageLookup.toSecond(id);
    Consumer<DelayedMessage> collect =
        message -> {
          if (IndexedMessageLookup.toSecond(message.id()).equals(wanted)) {
            found.add(wanted);
          }
        };
    boolean isComplete =
        check(
                "the delay topics",
                () -> sources.kafka().scanRange(purge, options.scanTime(), collect))
            .orElse(false);
    return Optional.of(!found.isEmpty()).filter(isFound -> isFound || isComplete);
  }

  Optional<DelayedMessage> reread(RecordPosition position) {
    return attempt(() -> sources.reread(position), MessageStatusText::unreadRecord)
        .flatMap(record -> record);
  }

  private <T> Optional<T> check(String source, Supplier<T> read) {
    return isTargetMissing
        .get()
        .flatMap(_ -> attempt(read, cause -> MessageStatusText.unchecked(source, cause)));
  }

  private <T> Optional<T> attempt(Supplier<T> read, UnaryOperator<String> warning) {
    try {
      return Optional.of(read.get());
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      warn(warning.apply(String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  void warn(String text) {
    warnings.add(text);
  }

  /** Returns why the facts that were read so far may be incomplete. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
