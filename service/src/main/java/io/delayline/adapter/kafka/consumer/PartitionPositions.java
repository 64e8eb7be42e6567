package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.ClusterPin;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.internals.ConsumerInternals;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SettledRanges;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the consumer's position in each assigned partition, and the topic id that it refers to.
 *
 * <p>Kafka's consumer keeps its position when a topic is recreated, and so skips the first records
 * of the new topic. It also moves back silently after a log truncation. Both make a partition
 * <em>invalid</em>: it is neither read nor committed until {@link #initialize} has positioned it
 * again. A newly assigned partition starts invalid.
 *
 * <p>Commits carry {@code <cluster id>/<topic id>} as metadata, so that the next owner recognizes
 * an offset of the old topic that was committed late. They also carry the {@link ReadAheadMetadata}
 * or else the {@link RegularSinceMetadata}. Used by the polling thread only.
 */
final class PartitionPositions {
  private static final Logger log = LoggerFactory.getLogger(PartitionPositions.class);
  private static final Duration OFFSET_FETCH_TIMEOUT = Duration.ofMillis(500);

  private static final class PositionState {
    boolean valid;
    Uuid topicId = Uuid.ZERO_UUID;
    long position;
    long readAhead;
    SettledRanges settled = SettledRanges.NONE;
    Optional<RequestProgress> inheritedRequests = Optional.empty();
    long version1ReadAhead;
    Instant regularSince = Instant.EPOCH;

    /** The leader epoch at the position or at {@link #skipsBelow}, whichever is higher. */
    Optional<Integer> leaderEpoch = Optional.empty();

    PartitionOffsets reported = PartitionOffsets.at(0);
    long truncatedTo = Long.MAX_VALUE;

    /** Records below this offset may be skipped, so their offsets must not have been reused. */
    long skipsBelow() {
      return Math.max(readAhead, settled.end());
    }
  }

  private final Consumer<byte[], byte[]> consumer;
  private final ConsumerInternals internals;
  private final Map<TopicPartition, PositionState> states = new HashMap<>();
  private final Set<TopicPartition> invalidated = new HashSet<>();
  private final Map<String, SourceLog> logs = new HashMap<>();
  private Predicate<String> isHeld = _ -> false;
  private Predicate<Cluster> isOwnCluster = _ -> true;
  private Optional<String> failure = Optional.empty();
  private Optional<Supplier<Instant>> lastIrregular = Optional.empty();
  private InstantSource wall = InstantSource.fixed(Instant.EPOCH);

  PartitionPositions(Consumer<byte[], byte[]> consumer, ConsumerInternals internals) {
    this.consumer = consumer;
    this.internals = internals;
  }

  void reportIrregularRecords(Supplier<Instant> last, InstantSource clock) {
    lastIrregular = Optional.of(last);
    wall = clock;
  }

  void hold(Predicate<String> topics) {
    isHeld = topics;
  }

  /** Makes all partitions invalid for good once another cluster has answered. */
  void stayIn(ClusterPin pin) {
    isOwnCluster = it -> pin.accepts(ClusterPin.Client.CONSUMER, it.clusterResource().clusterId());
  }

  void add(Collection<TopicPartition> partitions) {
    partitions.forEach(partition -> states.put(partition, new PositionState()));
  }

  void remove(Collection<TopicPartition> partitions) {
    partitions.forEach(states::remove);
    partitions.forEach(invalidated::remove);
  }

  Set<TopicPartition> assigned() {
    return Set.copyOf(states.keySet());
  }

  boolean isValid(TopicPartition partition) {
    PositionState state = states.get(partition);
    return state != null && state.valid;
  }

  /** The last known position; 0 if there is none. */
  long position(TopicPartition partition) {
    PositionState state = states.get(partition);
    return state == null ? 0 : state.position;
  }

  /** Whether polling must omit the record, because it was read ahead or is settled. */
  boolean isHandled(TopicPartition partition, SourceRecord record) {
    return PartitionOffsets.wasReadAhead(record, state(partition).readAhead)
        || (record.origin().offset() < state(partition).version1ReadAhead
            && record.skipped() == null
            && !DeferrableRecords.isDeferrableInVersion1(record))
        || isSettled(partition, record);
  }

  /** Whether an earlier owner has settled the record. */
  boolean isSettled(TopicPartition partition, SourceRecord record) {
    return state(partition).settled.contains(record);
  }

  /** Where reading ahead continues. The leader epoch lets the consumer detect a truncation. */
  OffsetAndMetadata furthest(TopicPartition partition) {
    PositionState state = state(partition);
    return new OffsetAndMetadata(Math.max(state.position, state.readAhead), state.leaderEpoch, "");
  }

  /** Returns false, without advancing, if the records came from a recreated or truncated log. */
  boolean advanceReadAhead(
      TopicPartition partition,
      List<? extends ConsumerRecord<?, ?>> records,
      OffsetAndMetadata next,
      Cluster fetchedFrom) {
    PositionState state = state(partition);
    if (!isOwnCluster.test(fetchedFrom)
        || isRecreated(state, fetchedFrom.topicId(partition.topic()))) {
      return false;
    }
    if (records.stream().anyMatch(record -> reusesReadAheadOffset(record, state))) {
      discardReadAhead(partition);
      return false;
    }
    if (next.offset() > furthest(partition).offset()) { // An empty fetch has no leader epoch.
      state.leaderEpoch =
          next.offset() > state.skipsBelow() ? next.leaderEpoch() : state.leaderEpoch;
      state.readAhead = next.offset();
    }
    return true;
  }

  /** Invalidates the partition if it was read ahead, because those offsets may be reused. */
  void discardReadAhead(TopicPartition partition) {
    PositionState state = state(partition);
    if (state.skipsBelow() > state.position) {
      log.warn(
          "The log of {} was truncated or deleted below the read-ahead offset {}. Short delays from"
              + " offset {} on are read again and may be delivered twice. Check the topic's"
              + " retention, and the brokers for an unclean leader election.",
          partition,
          state.skipsBelow(),
          state.position);
      state.truncatedTo = state.position;
      invalidate(partition);
    }
  }

  private void invalidate(TopicPartition partition) {
    state(partition).valid = false;
    invalidated.add(partition);
  }

  /** The partitions that became invalid since the last {@link #initialize}. */
  List<TopicPartition> invalidated() {
    return List.copyOf(invalidated);
  }

  private PositionState state(TopicPartition partition) {
    return Objects.requireNonNull(states.get(partition));
  }

  /** The log of each topic in which a partition was positioned. */
  Collection<SourceLog> logs() {
    return logs.values();
  }

  /** Why the last {@link #initialize} failed. */
  Optional<String> failure() {
    return failure;
  }

  /**
   * Positions the invalid partitions at their committed offsets. They stay invalid on failure, and
   * if they have no offset in a topic that is held.
   */
  void initialize() {
    invalidated.clear();
    failure = Optional.empty();
    Cluster cluster = internals.cluster();
    Set<TopicPartition> invalid =
        states.keySet().stream()
            .filter(each -> !isValid(each) && cluster.partition(each) != null)
            .collect(Collectors.toSet());
    if (!isOwnCluster.test(cluster) || invalid.isEmpty()) {
      return;
    }
    try {
      var committed = consumer.committed(invalid, OFFSET_FETCH_TIMEOUT);
      invalid.removeIf(each -> committed.get(each) == null && isHeld.test(each.topic()));
      internals.discardFetched(invalid);
      invalid.forEach(partition -> seek(partition, committed.get(partition), cluster));
    } catch (KafkaException e) {
      failure =
          Optional.of("the committed offsets are unavailable: " + KafkaErrorClassifier.describe(e));
    }
  }

  private void seek(
      TopicPartition partition, @Nullable OffsetAndMetadata committed, Cluster cluster) {
    PositionState state = state(partition);
    state.topicId = cluster.topicId(partition.topic());
    logs.put(
        partition.topic(), new SourceLog(partition.topic(), logId(cluster, state.topicId), false));
    state.reported = PartitionOffsets.at(committed == null ? 0 : committed.offset());
    state.regularSince =
        committed == null
            ? Instant.EPOCH
            : RegularSinceMetadata.of(committed).orElseGet(wall::instant);
    state.readAhead = 0;
    state.settled = SettledRanges.NONE;
    state.version1ReadAhead = 0;
    state.inheritedRequests = Optional.empty();
    state.leaderEpoch = Optional.empty();
    if (committed == null
        || isOfDeletedTopic(committed, cluster.clusterResource().clusterId(), state.topicId)) {
      state.position = 0;
      consumer.seekToBeginning(List.of(partition));
    } else {
      state.position = Math.min(committed.offset(), state.truncatedTo);
      consumer.seek(partition, state.position);
      ReadAheadMetadata.of(committed)
          .filter(stored ->
              state.truncatedTo == Long.MAX_VALUE
                  && stored.logId().equals(logId(cluster, state.topicId)))
          .filter(stored -> Math.max(stored.offset(), stored.settled().end()) > state.position)
          .map(ReadAheadMetadata::forOwnZoneRules)
          .ifPresent(stored -> {
            PartitionOffsets resumed = stored.offsets(state.position).forNextOwner();
            state.readAhead = resumed.readAhead();
            state.settled = resumed.settled();
            state.inheritedRequests = resumed.requests();
            state.version1ReadAhead = stored.version1Offset();
            state.leaderEpoch = Optional.of(stored.leaderEpoch());
          });
    }
    state.truncatedTo = Long.MAX_VALUE;
    state.valid = true;
  }

  /** Offsets without metadata, or mirrored from another cluster, are trusted. */
  static boolean isOfDeletedTopic(OffsetAndMetadata committed, String clusterId, Uuid topicId) {
    String logId = committed.metadata().substring(committed.metadata().lastIndexOf(' ') + 1);
    return !topicId.equals(Uuid.ZERO_UUID)
        && logId.startsWith(clusterId + "/")
        && !logId.equals(clusterId + "/" + topicId);
  }

  /** Omits a read-ahead offset that the next owner could not check against the log. */
  private String commitMetadata(Cluster cluster, PositionState state, PartitionOffsets offsets) {
    String logId = logId(cluster, state.topicId);
    return state
        .leaderEpoch
        .filter(_ ->
            Math.max(offsets.readAhead(), offsets.settled().end()) > offsets.next()
                && !logId.isEmpty())
        .map(epoch ->
            new ReadAheadMetadata(
                    offsets.readAhead(),
                    epoch,
                    state.version1ReadAhead,
                    ReadAheadMetadata.ZONE_RULES,
                    offsets.settled(),
                    logId,
                    offsets.requests())
                .format(offsets.next()))
        .or(() -> offsets.requests().map(_ -> ReadAheadMetadata.formatRequestsOnly(offsets, logId)))
        .or(() ->
            lastIrregular.map(last ->
                RegularSinceMetadata.format(
                    Collections.max(List.of(state.regularSince, last.get())), logId)))
        .orElse(logId);
  }

  private static String logId(Cluster cluster, Uuid topicId) {
    return topicId.equals(Uuid.ZERO_UUID)
        ? ""
        : cluster.clusterResource().clusterId() + "/" + topicId;
  }

  /** Moves the consumer back to the positions that the last {@link #update} recorded. */
  void rewind() {
    states.forEach((partition, state) -> {
      if (state.valid && internals.position(partition).orElse(0) > state.position) {
        consumer.seek(partition, state.position);
      }
    });
  }

  /** Records the result of a poll. */
  void update(ConsumerRecords<?, ?> polled) {
    Cluster cluster = internals.cluster();
    boolean isOwn = isOwnCluster.test(cluster);
    states.forEach((partition, state) -> {
      if (state.valid
          && !(isOwn && advance(partition, state, polled, cluster.topicId(partition.topic())))) {
        invalidate(partition);
      }
    });
  }

  private boolean advance(
      TopicPartition partition, PositionState state, ConsumerRecords<?, ?> polled, Uuid topicId) {
    if (isRecreated(state, topicId)) {
      log.warn(
          "Topic {} was recreated. Partition {} is read from its beginning. Resend any records that"
              + " the old topic held unread.",
          partition.topic(),
          partition.partition());
      return false;
    }
    var records = polled.records(partition);
    long polledTo = records.isEmpty() ? state.position : records.getLast().offset() + 1;
    long position = internals.position(partition).orElse(polledTo);
    long resumedAt = records.isEmpty() ? position : records.getFirst().offset();
    if (resumedAt < state.position) {
      log.warn(
          "The position in {} moved back from {} to {} because the log was truncated. Records that"
              + " are read again may be delivered twice. Check the brokers for an unclean leader"
              + " election.",
          partition,
          state.position,
          resumedAt);
      state.truncatedTo = resumedAt;
      return false;
    }
    if (records.stream().anyMatch(record -> reusesReadAheadOffset(record, state))) {
      discardReadAhead(partition);
      return false;
    }
    if (position > Math.max(state.position, state.skipsBelow())) {
      state.leaderEpoch =
          Optional.ofNullable(polled.nextOffsets().get(partition))
              .flatMap(OffsetAndMetadata::leaderEpoch);
    }
    state.position = position;
    return true;
  }

  /** Leader epochs never fall along a log, so such a record was written after a truncation. */
  private static boolean reusesReadAheadOffset(ConsumerRecord<?, ?> record, PositionState state) {
    return record.offset() < state.skipsBelow()
        && record.leaderEpoch().orElse(-1) > state.leaderEpoch.orElse(-1);
  }

  /** The id is zero for a missing topic, and on brokers without topic ids. */
  private static boolean isRecreated(PositionState state, Uuid topicId) {
    return !topicId.equals(state.topicId)
        && !topicId.equals(Uuid.ZERO_UUID)
        && !state.topicId.equals(Uuid.ZERO_UUID);
  }

  /** The positions that changed since the last call, or that differ from the initial commit. */
  Map<SourcePartition, PartitionOffsets> takeChanged() {
    Map<SourcePartition, PartitionOffsets> changed = new HashMap<>();
    states.forEach((partition, state) -> {
      var current =
          new PartitionOffsets(
              state.position, state.readAhead, state.settled, state.inheritedRequests);
      if (state.valid && !current.equals(state.reported)) {
        state.reported = current;
        changed.put(new SourcePartition(partition.topic(), partition.partition()), current);
      }
    });
    return changed;
  }

  /** Omits offsets of partitions that another member owns, or whose log no longer exists. */
  Map<TopicPartition, OffsetAndMetadata> committable(Map<SourcePartition, PartitionOffsets> next) {
    Cluster cluster = internals.cluster();
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    next.forEach((source, offset) -> {
      TopicPartition partition = new TopicPartition(source.topic(), source.partition());
      PositionState state = states.get(partition);
      if (state != null
          && state.valid
          && isOwnCluster.test(cluster)
          && cluster.partition(partition) != null
          && !isRecreated(state, cluster.topicId(source.topic()))) {
        offsets.put(
            partition,
            new OffsetAndMetadata(offset.next(), commitMetadata(cluster, state, offset)));
      }
    });
    return offsets;
  }
}
