package io.delayline.ops.query.find;

import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.PartitionerRule;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.output.Output;
import io.delayline.ops.fact.topic.OutwardSearch;
import io.delayline.ops.fact.topic.OutwardSearch.Place;
import io.delayline.ops.fact.topic.PartitionSizes;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.query.find.MessageSearchEvidence.TargetRecord;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.TopicFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the deliveries of an id and of its retries in their target. Thread-safe. */
final class DeliverySearch {
  /** With LogAppendTime, a delivery has the time of a broker, whose clock may be behind. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

  /**
   * A record of the target topic, and the message that it delivers.
   *
   * @param isOwn false for another application's id that looks like that of a retry
   */
  private record Delivery(MessageId id, TargetRecord record, boolean isOwn) {}

  private final KafkaFacts kafka;
  private final IndexKey key;
  private final GuardedSearch search;
  private final Map<MessageId, List<Delivery>> bySecond = new HashMap<>();
  private final Set<Instant> searchedSince = new HashSet<>();

  DeliverySearch(KafkaFacts kafka, IndexKey key) {
    this.kafka = kafka;
    this.key = key;
    this.search =
        new GuardedSearch(
            kafka,
            source(),
            () -> kafka.isTargetMissing() ? Set.of() : Set.of(key.topic()),
            record -> visit(new Output(record)));
  }

  String source() {
    return "topic " + key.topic();
  }

  private void visit(Output output) {
    MessageId id = output.id().orElse(null);
    if (id == null) {
      return;
    }
    boolean isLiteral = id.delayId().equals(key.delayId());
    if (isLiteral
        || DerivedIds.parseRetryId(id.delayId())
            .filter(retry -> retry.application().equals(key.id()))
            .isPresent()) {
      SourceRecord record = output.record();
      Instant at = record.timestamp();
      long lateness = Duration.between(id.due(), at).toMillis();
      bySecond
          .computeIfAbsent(IdSelector.toSecond(id), _ -> new ArrayList<>())
          .add(
              new Delivery(
                  id,
                  new TargetRecord(record.origin(), at, lateness, output.written().orElse(at)),
                  isLiteral
                      || Header.lastText(record.headers(), HeaderNames.DELAYED_ATTEMPT)
                          .isPresent()));
    }
  }

  /**
   * Returns where a message is expected.
   *
   * @param leaves its due time, or when it was written if that is later
   * @param record gives the key; it is not asked if a first step covers the target anyway
   */
  synchronized Place placeOf(
      MessageId id, Instant leaves, Supplier<Optional<DelayedMessage>> record) {
    List<PartitionRange> ranges = search.ranges();
    boolean isLarge =
        ranges.size() > 1
            && ranges.stream().mapToLong(each -> each.end() - each.begin()).sum()
                > OutwardSearch.FIRST_REACH;
    List<PartitionerRule> partitioners = kafka.sources.config().kafka().partitioners();
    Optional<SourcePartition> partition =
        (isLarge ? record.get() : Optional.<DelayedMessage>empty())
            .map(message -> KafkaEmitter.partitionOf(message, partitioners, ranges.size()))
            .filter(OptionalInt::isPresent)
            .map(number -> new SourcePartition(key.topic(), number.getAsInt()));
    return new Place(leaves, id.due().minus(CLOCK_SKEW), partition);
  }

  /** Returns whether a further step can find the message. */
  synchronized boolean step(MessageId id, Place place, long reach) {
    searchedSince.add(place.earliest());
    MessageId second = IdSelector.toSecond(id);
    return search.step(place, reach, () -> bySecond.containsKey(second));
  }

  /** Looks for the duplicates and the short retries of a message that was found. */
  synchronized void sample(Place place) {
    search.sample(place);
  }

  /** Returns the deliveries of a message that have been found, earliest first. */
  synchronized List<TargetRecord> of(MessageId id) {
    return bySecond.getOrDefault(IdSelector.toSecond(id), List.of()).stream()
        .map(Delivery::record)
        .sorted(Comparator.comparing(TargetRecord::at))
        .toList();
  }

  /** Returns the messages whose deliveries have been found, latest first. */
  synchronized List<MessageId> messages() {
    return bySecond.values().stream()
        .flatMap(List::stream)
        .filter(Delivery::isOwn)
        .sorted(Comparator.comparing((Delivery each) -> each.record().at()).reversed())
        .map(Delivery::id)
        .toList();
  }

  synchronized boolean hasReadAll(Place place) {
    return search.hasReadSince(place.earliest());
  }

  synchronized boolean hasFailed() {
    return search.hasFailed();
  }

  /** Whether the search has left out a part that can have deliveries, without a warning. */
  synchronized boolean isPartial() {
    return !searchedSince.stream().allMatch(search::hasReadSince) && !search.hasFailed();
  }

  /** Whether retention may have deleted what was delivered at this time. */
  synchronized boolean mayHaveDeleted(Instant time) {
    var retention = new TopicRetention(kafka.sources.cluster(), kafka.sources.ids().wall());
    return kafka
        .check(
            source(),
            () ->
                !retention
                    .mayHaveDeletedSince(search.ranges(), time, new PartitionSizes())
                    .isEmpty())
        .orElse(false);
  }

  boolean isCompacted() {
    return kafka
        .check(source(), () -> TopicFacts.of(kafka.sources.cluster(), key.topic()).isCompacted())
        .orElse(false);
  }
}
