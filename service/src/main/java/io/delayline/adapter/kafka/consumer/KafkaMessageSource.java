package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.internals.ClassicConsumerInternals;
import io.delayline.adapter.kafka.internals.ConsumerInternals;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.MessageSource.BackgroundCall;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The delay topics, read by a Kafka consumer in the relay's consumer group. */
public final class KafkaMessageSource implements MessageSource {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaMessageSource.class);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration COMMIT_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** After a broker has rejected the size of a commit, the full form is tried again this late. */
  private static final Duration SHORT_METADATA_TIME = Duration.ofMinutes(10);

  /**
   * How soon added partitions are noticed. A low {@code metadata.max.age.ms} would do the same, but
   * would also expire the preferred read replica each time.
   */
  private static final Duration METADATA_REFRESH = Duration.ofSeconds(1);

  private final Consumer<byte[], byte[]> consumer;
  private final ConsumerInternals internals;
  private final PartitionPositions positions;
  private final FetchFailureDetector fetchFailures;
  private final Supplier<ReadAheadConsumer> openReadAhead;
  private final ConsumerLagMonitor lag;
  private final Supplier<Map<SourcePartition, PartitionProgress>> groupProgress;
  private final Supplier<Set<String>> memberIds;
  private final BooleanSupplier membersSupportLanes;
  private final BooleanSupplier membersHonourCancels;
  private final PollPacer pacer;
  private final Optional<FollowerFetching> followers;
  private final List<String> topics;
  private final Duration session;
  private final LongSupplier nanos;
  private Predicate<SourcePartition> paused = any -> false;
  private @Nullable RebalanceForwarder listener;
  private Optional<ReadAheadConsumer> readAhead = Optional.empty();
  private SourceLogReporter logs = new SourceLogReporter(_ -> {});
  private volatile String memberId = "";
  private long metadataRequestedAt;
  private @Nullable String commitError;
  private OptionalLong commitPendingSince = OptionalLong.empty();
  private OptionalLong metadataRejectedAt = OptionalLong.empty();
  private long commitCompletedAt;
  private boolean commitHasFailed;
  private Map<SourcePartition, PartitionOffsets> acknowledged = new HashMap<>();

  KafkaMessageSource(
      Consumer<byte[], byte[]> consumer,
      ConsumerInternals internals,
      Supplier<ReadAheadConsumer> openReadAhead,
      ConsumerLagMonitor lag,
      Supplier<Map<SourcePartition, PartitionProgress>> groupProgress,
      Supplier<Set<String>> memberIds,
      BooleanSupplier membersSupportLanes,
      BooleanSupplier membersHonourCancels,
      Collection<String> topics,
      Duration session,
      Optional<String> rack,
      LongSupplier nanos) {
    this.consumer = consumer;
    this.internals = internals;
    this.positions = new PartitionPositions(consumer, internals);
    this.fetchFailures =
        new FetchFailureDetector(positions::position, lag::lastStableOffset, nanos);
    this.openReadAhead = openReadAhead;
    this.lag = lag;
    this.groupProgress = groupProgress;
    this.memberIds = memberIds;
    this.membersSupportLanes = membersSupportLanes;
    this.membersHonourCancels = membersHonourCancels;
    this.pacer = new PollPacer(nanos);
    this.followers =
        rack.map(
            name -> new FollowerFetching(name, internals, lag::hasEndOffset, nanos, LOG::warn));
    this.topics = List.copyOf(topics);
    this.session = session;
    this.nanos = nanos;
    this.metadataRequestedAt = nanos.getAsLong();
    internals.onFailedFetch((partition, error) -> {
      fetchFailures.failed(partition, error);
      consumer.pause(List.of(partition));
    });
  }

  /**
   * Opens a consumer. It does not join the group until {@link #join} is called.
   *
   * @param withTargetLists the delay topics that have a list of targets
   */
  public static KafkaMessageSource open(
      KafkaSettings settings,
      String groupId,
      Collection<String> topics,
      Set<String> withTargetLists) {
    Optional<String> rack = settings.rack().resolve();
    if (rack.isEmpty() && !settings.rack().value().isBlank()) {
      LOG.warn(
          "No subnet in the consumer's client.rack contains an address of this replica, so it"
              + " fetches from the leaders. Add its subnet to DELAYLINE_CONSUMER_CLIENT_RACK.");
    }
    Consumer<byte[], byte[]> consumer = new KafkaClientFactory(settings).consumer(groupId);
    var internals = ClassicConsumerInternals.install(consumer, settings.maxRecordBytes());
    ConsumerLagMonitor lag = new ConsumerLagMonitor(groupId, topics, withTargetLists);
    // The consumer's credentials have all the permissions that these readings need.
    Admin admin = new KafkaClientFactory(settings).consumerAdmin(ADMIN_TIMEOUT);
    lag.start(admin, Sleeper.real(), System::nanoTime);
    var group = new GroupProgressReader(admin, groupId, topics, System::nanoTime);
    var lanes = new LaneMembers(settings.consumerClientId());
    var source =
        new KafkaMessageSource(
            consumer,
            internals,
            () -> ReadAheadConsumer.open(settings),
            lag,
            group::read,
            group::memberIds,
            () -> group.describeGroup().filter(lanes::allAgree).isPresent(),
            () -> group.describeGroup().filter(LaneMembers::allHonourCancels).isPresent(),
            topics,
            settings.maxSafeStall(),
            rack,
            System::nanoTime);
    source.positions.stayIn(settings.cluster());
    return source;
  }

  /**
   * Leaves the partitions of these topics unread while they have no committed offset, instead of
   * starting at their beginning. More replicas would not read them either, so they have no lag.
   * Call it before {@link #join}.
   */
  public void hold(Predicate<String> topics) {
    positions.hold(topics);
    lag.ignore(topics);
  }

  /** The readable records above the committed offsets of this member's partitions. Thread-safe. */
  public double lag() {
    return (double) lag.records();
  }

  @Override
  public Map<SourcePartition, PartitionProgress> readGroupProgress() {
    return groupProgress.get();
  }

  @Override
  public int groupSize() {
    return memberIds.get().size();
  }

  @Override
  public Optional<Set<String>> otherMembers() {
    if (memberId.isEmpty()) {
      return Optional.empty();
    }
    Set<String> others = new HashSet<>(memberIds.get());
    return others.remove(memberId) ? Optional.of(others) : Optional.empty();
  }

  @Override
  public boolean membersSupportLanes() {
    return membersSupportLanes.getAsBoolean();
  }

  @Override
  public boolean membersHonourCancels() {
    return membersHonourCancels.getAsBoolean();
  }

  @Override
  public Duration session() {
    return session;
  }

  @Override
  public void reportIrregularRecords(Supplier<Instant> last, InstantSource wall) {
    positions.reportIrregularRecords(last, wall);
  }

  @Override
  public void watchLogs(java.util.function.Consumer<SourceLog> onLog) {
    logs = new SourceLogReporter(onLog);
  }

  @Override
  public void join(RebalanceListener ownership) {
    if (listener == null) {
      RebalanceForwarder joining = new RebalanceForwarder(ownership);
      consumer.subscribe(topics, joining);
      listener = joining;
    }
  }

  @Override
  public void leave() {
    if (listener == null) {
      return;
    }
    try {
      consumer.unsubscribe();
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Leaving the Kafka consumer group", e);
    }
    listener = null;
  }

  @Override
  public List<SourceRecord> poll(Set<SourcePartition> toPause, Duration wait) {
    return poll(Set.copyOf(toPause)::contains, wait);
  }

  @Override
  public void keepAlive(Duration wait) {
    poll(any -> true, wait);
  }

  private List<SourceRecord> poll(Predicate<SourcePartition> toPause, Duration wait) {
    paused = toPause;
    RebalanceForwarder member = listener;
    if (member == null) {
      return List.of();
    }
    try {
      refreshMetadata();
      if (readAhead.filter(ReadAheadConsumer::isIdle).isPresent()) {
        closeReadAhead();
      }
      member.restart(positions.invalidated());
      positions.initialize();
      reconcilePauses();
      followers.ifPresent(each -> each.update(consumer.assignment(), fetchFailures.isStalled()));
      LockSupport.parkNanos(pacer.pauseNanos(wait, this::hasCaughtUp));
      ConsumerRecords<byte[], byte[]> polled = pollOrRewind(wait);
      positions.update(polled);
      logs.report(positions.logs(), polled);
      Set<TopicPartition> unpaused = new HashSet<>(consumer.assignment());
      unpaused.removeAll(consumer.paused());
      fetchFailures.polled(unpaused, polled.partitions(), hasReadAll(polled.partitions()));
      pacer.onPolled(polled.count());
      List<SourceRecord> records = new ArrayList<>(polled.count());
      for (TopicPartition partition : polled.partitions()) {
        if (positions.isValid(partition)) {
          polled.records(partition).stream()
              .map(ConsumerRecordMapper::of)
              .filter(record -> !positions.isHandled(partition, record))
              .forEach(records::add);
        }
      }
      return records;
    } catch (KafkaException e) {
      throw KafkaErrorClassifier.failed("Polling Kafka topics " + topics, e);
    }
  }

  /** Returns whether the last fetch of every partition has reached its end. */
  private boolean hasCaughtUp() {
    return consumer.paused().isEmpty() && hasReadAll(consumer.assignment());
  }

  private boolean hasReadAll(Set<TopicPartition> partitions) {
    return partitions.stream().allMatch(each -> consumer.currentLag(each).orElse(1) == 0);
  }

  /**
   * A poll that throws may have advanced past records of other partitions without returning them.
   */
  private ConsumerRecords<byte[], byte[]> pollOrRewind(Duration wait) {
    try {
      return consumer.poll(wait);
    } catch (RuntimeException e) {
      positions.rewind();
      throw e;
    }
  }

  @Override
  public ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait) {
    try {
      ReadAheadConsumer reader = readAhead.orElseGet(openReadAhead);
      readAhead = Optional.of(reader);
      return reader.poll(
          partitions.stream()
              .map(each -> new TopicPartition(each.topic(), each.partition()))
              .toList(),
          positions,
          wait);
    } catch (KafkaException | ConfigurationException e) {
      throw KafkaErrorClassifier.failed("Reading ahead in Kafka topics " + topics, e);
    }
  }

  private void closeReadAhead() {
    readAhead.ifPresent(ReadAheadConsumer::close);
    readAhead = Optional.empty();
  }

  private void refreshMetadata() {
    long now = nanos.getAsLong();
    if (now - metadataRequestedAt >= METADATA_REFRESH.toNanos()) {
      metadataRequestedAt = now;
      internals.requestMetadataUpdate();
    }
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> changedPositions() {
    return positions.takeChanged();
  }

  @Override
  public Map<BackgroundCall, String> failures() {
    Map<BackgroundCall, String> failures = new EnumMap<>(BackgroundCall.class);
    if (listener != null) {
      fetchFailures
          .cause(internals.cluster(), topics)
          .or(positions::failure)
          .ifPresent(cause -> failures.put(BackgroundCall.FETCH, cause));
    }
    long now = nanos.getAsLong();
    // A failed commit can be the last one, because an idle assignment has nothing to commit.
    boolean isCommitting =
        commitPendingSince.isPresent()
            || now - commitCompletedAt < COMMIT_RESPONSE_TIMEOUT.toNanos();
    if (commitError != null && isCommitting) {
      failures.put(BackgroundCall.COMMIT, commitError);
    } else if (now - commitPendingSince.orElse(now) >= COMMIT_RESPONSE_TIMEOUT.toNanos()) {
      failures.put(BackgroundCall.COMMIT, "the group coordinator does not respond");
    }
    lag.failure().ifPresent(cause -> failures.put(BackgroundCall.LAG, cause));
    lag.openTransactions().ifPresent(cause -> failures.put(BackgroundCall.BLOCKED_FETCH, cause));
    return failures;
  }

  @Override
  public void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait) {
    Map<TopicPartition, OffsetAndMetadata> offsets =
        committable(!wait && wasMetadataJustRejected() ? shortened(next) : next);
    try {
      if (!wait) {
        commitHasFailed |= offsets.size() < next.size();
        commitAsync(offsets, Map.copyOf(next));
        return;
      }
      commitSync(offsets, next);
    } catch (KafkaException e) {
      if (wait) {
        throw KafkaErrorClassifier.failed("Committing Kafka offsets", e);
      }
      onCommitCompleted(e);
    }
    if (wait && offsets.size() < next.size()) {
      throw new ServiceUnavailableException(
          "Committing Kafka offsets failed: some partitions now belong to another member, are"
              + " denied or were deleted");
    }
  }

  /** Omits denied partitions, for which Kafka would report the whole commit as failed. */
  private Map<TopicPartition, OffsetAndMetadata> committable(
      Map<SourcePartition, PartitionOffsets> next) {
    Map<TopicPartition, OffsetAndMetadata> offsets = positions.committable(next);
    offsets.keySet().removeIf(fetchFailures::isDenied);
    return offsets;
  }

  @Override
  public void close() {
    lag.close();
    closeReadAhead();
    consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    listener = null;
  }

  private void commitSync(
      Map<TopicPartition, OffsetAndMetadata> offsets, Map<SourcePartition, PartitionOffsets> next) {
    try {
      consumer.commitSync(offsets, COMMIT_TIMEOUT);
    } catch (OffsetMetadataTooLarge e) {
      onMetadataRejected();
      consumer.commitSync(committable(shortened(next)), COMMIT_TIMEOUT);
    }
  }

  private void onMetadataRejected() {
    metadataRejectedAt = OptionalLong.of(nanos.getAsLong());
    LOG.warn(
        "The broker rejected the metadata of an offset commit as too large, so commits omit the"
            + " settled records and the lagging targets. A rebalance then causes duplicates, and a"
            + " lagging target delays the others. Raise the broker setting"
            + " offset.metadata.max.bytes to its default of 4096.");
  }

  private static Map<SourcePartition, PartitionOffsets> shortened(
      Map<SourcePartition, PartitionOffsets> next) {
    Map<SourcePartition, PartitionOffsets> shortened = new HashMap<>(next);
    shortened.replaceAll((_, full) ->
        new PartitionOffsets(full.next(), full.readAhead())
            .with(full.requests().map(RequestProgress::withoutTargets)));
    return shortened;
  }

  private boolean wasMetadataJustRejected() {
    return metadataRejectedAt.isPresent()
        && nanos.getAsLong() - metadataRejectedAt.getAsLong() < SHORT_METADATA_TIME.toNanos();
  }

  private void commitAsync(
      Map<TopicPartition, OffsetAndMetadata> offsets,
      Map<SourcePartition, PartitionOffsets> requested) {
    if (!offsets.isEmpty()) {
      commitPendingSince = OptionalLong.of(commitPendingSince.orElseGet(nanos));
      consumer.commitAsync(
          offsets,
          (committed, error) -> {
            if (error instanceof OffsetMetadataTooLarge && !wasMetadataJustRejected()) {
              onMetadataRejected();
            }
            // The commit of partitions that are gone is not retried, so its error is not reported.
            onCommitCompleted(
                offsets.keySet().stream().anyMatch(positions::isValid) ? error : null);
            if (error == null) {
              acknowledge(committed.keySet(), requested);
            }
          });
    }
  }

  /**
   * Includes read-ahead offsets that the commit omitted for lack of a topic id or leader epoch.
   * Their records would otherwise count as uncommitted and keep the partition paused forever.
   */
  private void acknowledge(
      Set<TopicPartition> committed, Map<SourcePartition, PartitionOffsets> requested) {
    requested.forEach((source, offsets) -> {
      if (committed.contains(new TopicPartition(source.topic(), source.partition()))) {
        acknowledged.merge(source, offsets, PartitionOffsets::max);
      }
    });
  }

  private void onCommitCompleted(@Nullable Exception error) {
    if (error != null && commitError == null) {
      LOG.warn(
          "Committing offsets for {} failed and will be retried: {}. If this persists, check"
              + " the group coordinator and the Read permission on the consumer group.",
          topics,
          KafkaErrorClassifier.describe(error));
    } else if (error == null && commitError != null) {
      LOG.info("Offset commits have recovered");
    }
    commitError = error == null ? null : KafkaErrorClassifier.describe(error);
    commitPendingSince = OptionalLong.empty();
    commitCompletedAt = nanos.getAsLong();
    commitHasFailed |= error != null;
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> acknowledged() {
    Map<SourcePartition, PartitionOffsets> taken = acknowledged;
    acknowledged = new HashMap<>();
    return taken;
  }

  @Override
  public boolean commitHasFailed() {
    boolean failed = commitHasFailed;
    commitHasFailed = false;
    return failed;
  }

  private void reconcilePauses() {
    Set<TopicPartition> wanted = partitionsToPause(consumer.assignment());
    Set<TopicPartition> resumed = new HashSet<>(consumer.paused());
    resumed.removeAll(wanted);
    consumer.resume(resumed);
    consumer.pause(wanted);
  }

  private Set<TopicPartition> partitionsToPause(Collection<TopicPartition> partitions) {
    Set<TopicPartition> wanted = new HashSet<>();
    for (TopicPartition partition : partitions) {
      if (paused.test(sourcePartition(partition))
          || !positions.isValid(partition)
          || fetchFailures.isBackingOff(partition)) {
        wanted.add(partition);
      }
    }
    return wanted;
  }

  private static SourcePartition sourcePartition(TopicPartition partition) {
    return new SourcePartition(partition.topic(), partition.partition());
  }

  /** Forwards rebalances to intake. Applies pauses to new partitions before the poll reads them. */
  private final class RebalanceForwarder implements ConsumerRebalanceListener {
    private final RebalanceListener ownership;

    RebalanceForwarder(RebalanceListener ownership) {
      this.ownership = ownership;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      memberId = consumer.groupMetadata().memberId();
      positions.add(partitions);
      positions.initialize();
      lag.assigned(positions.assigned());
      consumer.pause(partitionsToPause(partitions));
      forward(partitions, ownership::assigned);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      try {
        forward(partitions, ownership::revoked);
      } finally {
        remove(partitions);
      }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      remove(partitions);
      forward(partitions, ownership::lost);
    }

    /** Makes intake forget its offsets in partitions whose log was replaced or truncated. */
    void restart(Collection<TopicPartition> partitions) {
      forward(partitions, ownership::revoked);
      fetchFailures.remove(partitions);
      readAhead.ifPresent(reader -> reader.forget(partitions));
      forward(partitions, ownership::assigned);
    }

    private void remove(Collection<TopicPartition> partitions) {
      positions.remove(partitions);
      fetchFailures.remove(partitions);
      readAhead.ifPresent(reader -> reader.forget(partitions));
      lag.assigned(positions.assigned());
      commitError = null;
      commitPendingSince = OptionalLong.empty();
    }

    private static void forward(
        Collection<TopicPartition> partitions,
        java.util.function.Consumer<List<SourcePartition>> callback) {
      if (!partitions.isEmpty()) {
        callback.accept(partitions.stream().map(KafkaMessageSource::sourcePartition).toList());
      }
    }
  }
}
