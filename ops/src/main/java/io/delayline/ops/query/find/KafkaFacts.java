package io.delayline.ops.query.find;

import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.source.Scan;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Asks Kafka and the replicas about one id of a target. A source that cannot be read gives an empty
 * result and a warning, so that the search goes on. Thread-safe.
 */
final class KafkaFacts {

  private static final int NEWEST_OFFSETS = 10_000;
  private static final Duration NEWEST_TIME = Duration.ofSeconds(2);
  private static final Duration GROUP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The messages of an id whose target has no id index, latest first.
   *
   * @param problem why the delay topics may have more
   */
  record Unindexed(List<IndexedMessage> messages, Optional<String> problem) {}

  private record Probe(boolean isTargetMissing, Optional<RuntimeException> failure) {}

  final FindSources sources;
  final FindOptions options;
  private final IdRecords records;

  private final String topic;
  private final Set<String> warnings = Collections.synchronizedSet(new LinkedHashSet<>());

  /** Comes before every other call, so that none waits for a Kafka that is unreachable. */
  private final Supplier<Probe> probe = new Lazy<>(this::probe);

  private final Supplier<Optional<Boolean>> replicasWait;

  KafkaFacts(FindSources sources, FindOptions options, String topic) {
    this.sources = sources;
    this.records = sources.ids().records();
    this.options = options;
    this.topic = topic;
    this.replicasWait =
        new Lazy<>(() ->
            check(
                "whether the message waits for unread cancels",
                () -> CancelWaitQuery.anyWaits(sources.replicas(), members().addresses(), topic)));
  }

  private Probe probe() {
    try {
      return new Probe(TypingMistakes.isMissing(sources.cluster(), topic), Optional.empty());
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return new Probe(false, Optional.of(e));
    }
  }

  boolean isReachable() {
    Optional<RuntimeException> failure = probe.get().failure();
    failure.ifPresent(e -> warn(MessageStatusText.noKafka(String.valueOf(e.getMessage()))));
    return failure.isEmpty();
  }

  /** Returns false unless the brokers have said so. */
  boolean isTargetMissing() {
    return isReachable() && probe.get().isTargetMissing();
  }

  boolean replicasWaitForCancels() {
    return replicasWait.get().orElse(false);
  }

  Optional<ReplicaQueryResult> replicas(MessageId id) {
    return check(
        "the replicas", () -> ReplicaQueryResult.query(sources.replicas(), members(), topic, id));
  }

  private ConsumerGroupMembers members() {
    return sources.cluster().withTimeout(GROUP_TIMEOUT).members();
  }

  /**
   * Returns the messages of these ids in the delay topics, latest first.
   *
   * @param since empty for the newest records, so that the search of a large topic stays short
   */
  List<DelayedMessage> written(Set<IndexKey> keys, Optional<Instant> since) {
    Scan scan =
        since.isPresent()
            ? records.all().since(since).within(sources.ids().scanTime())
            : records.all().newest(NEWEST_OFFSETS).within(NEWEST_TIME);
    var found = check(MessageStatusText.DELAY_TOPICS, () -> messages(keys, scan));
    if (since.isPresent() && found.filter(each -> !each.isComplete()).isPresent()) {
      warn(MessageStatusText.DELAY_TOPICS_TIMED_OUT);
    }
    return found.map(IdRecords.Messages::latestFirst).orElse(List.of());
  }

  /**
   * Searches the delay topics for one meaning of a text. It does not warn, because another meaning
   * may be the right one.
   *
   * @param isOnlySource whether to throw if Kafka is unreachable
   */
  Unindexed unindexed(IndexKey key, Duration time, boolean isOnlySource) {
    RuntimeException failure = probe.get().failure().orElse(null);
    if (failure != null && isOnlySource) {
      throw failure;
    } else if (failure != null) {
      String cause = String.valueOf(failure.getMessage());
      return new Unindexed(List.of(), Optional.of(MessageStatusText.noKafka(cause)));
    }
    try {
      Scan scan = records.all().since(Optional.ofNullable(options.since())).within(time);
      IdRecords.Messages found = messages(Set.of(key), scan);
      return new Unindexed(
          found.identified(),
          Optional.of(MessageStatusText.DELAY_TOPICS_TIMED_OUT).filter(_ -> !found.isComplete()));
    } catch (ConfigurationException | ServiceUnavailableException e) {
      String cause = String.valueOf(e.getMessage());
      return new Unindexed(
          List.of(),
          Optional.of(MessageStatusText.unchecked(MessageStatusText.DELAY_TOPICS, cause)));
    }
  }

  private IdRecords.Messages messages(Set<IndexKey> keys, Scan scan) {
    return records.messages(keys, scan, sources.ids().withdrawals()::writeOrder);
  }

  /** Returns whether the message was written in the purge's range; empty if that is not known. */
  Optional<Boolean> isWrittenIn(PurgeRule purge, MessageId id) {
    AtomicBoolean isFound = new AtomicBoolean();
    Consumer<DelayedMessage> note =
        message -> isFound.compareAndSet(false, IdSelector.isSameSecond(message.id(), id));
    boolean isComplete =
        check(
                MessageStatusText.DELAY_TOPICS,
                () -> sources.ranges().run(PurgeRange.of(purge), options.scanTime(), note))
            .filter(coverage -> coverage.complete() && !coverage.mayBeDeleted())
            .isPresent();
    return Optional.of(isFound.get()).filter(found -> found || isComplete);
  }

  Optional<DelayedMessage> reread(RecordPosition position) {
    return attempt(() -> records.reread(position), MessageStatusText::unreadRecord)
        .flatMap(record -> record);
  }

  <T> Optional<T> check(String source, Supplier<T> read) {
    return isReachable()
        ? attempt(read, cause -> MessageStatusText.unchecked(source, cause))
        : Optional.empty();
  }

  private <T> Optional<T> attempt(Supplier<T> read, UnaryOperator<String> warning) {
    try {
      return Optional.of(read.get());
    } catch (ConfigurationException | ServiceUnavailableException e) {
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
