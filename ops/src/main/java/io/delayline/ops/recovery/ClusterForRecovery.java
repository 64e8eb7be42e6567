package io.delayline.ops.recovery;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.adapter.kafka.consumer.ReadAheadMetadata;
import io.delayline.adapter.kafka.consumer.RegularSinceMetadata;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.source.TopicScanner;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The installation's Kafka cluster. */
public final class ClusterForRecovery implements RecoveryKafka {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final KafkaSettings kafka;
  private final String group;
  private final TopicRetention retention;
  private final Collection<String> topics;
  private final Instant damagedAt;
  private final Map<TopicPartition, Long> ends = new HashMap<>();
  private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
  private final Map<TopicPartition, ReadAheadMetadata> readAhead = new HashMap<>();
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
  private final Set<String> heldTopics;

  /** The partitions whose offsets the recovery sets. */
  private Set<TopicPartition> expired = Set.of();

  /**
   * @param damagedAt where expired offsets are set
   * @param heldTopics the topics whose offsets have expired, even if the group has some in others
   * @throws ConfigurationException if the delay topics or the group's offsets may not be read
   */
  public ClusterForRecovery(
      DeploymentClient client, Instant damagedAt, Supplier<Set<String>> heldTopics) {
    this.kafka = client.kafka();
    this.group = client.groupId();
    this.damagedAt = damagedAt;
    this.retention = new TopicRetention(client.ports().cluster(), client.ports().wall());
    this.topics = client.config().topics().delayTopics();
    RecoveryPermissions.requireReads(kafka, topics, group, TIMEOUT);
    this.heldTopics = heldTopics.get();
    readOffsets();
  }

  @Override
  public void readOffsets() {
    List<PartitionLag> partitions = partitions();
    partitions.forEach(partition -> ends.put(key(partition), partition.end()));
    readAhead.clear();
    boolean hasNone = partitions.stream().allMatch(partition -> partition.committed().isEmpty());
    expired =
        partitions.stream()
            .filter(it -> it.committed().isEmpty() && (hasNone || heldTopics.contains(it.topic())))
            .map(ClusterForRecovery::key)
            .collect(Collectors.toSet());
    try (ClusterAdmin admin = admin()) {
      committed = admin.committedOffsets(group);
      offsets.putAll(committed);
      if (haveOffsetsExpired()) {
        offsets.putAll(offsetsAt(admin, damagedAt));
      }
    }
    offsets.forEach((partition, commit) ->
        ReadAheadMetadata.of(commit).ifPresent(ahead -> readAhead.put(partition, ahead)));
  }

  /**
   * Checks that expired offsets may be set, which is the last step of a recovery. A dry run only
   * warns, because a read-only operator may make it.
   *
   * @throws ConfigurationException if the permission is missing
   */
  public void checkOffsetPermission(boolean dryRun) {
    if (haveOffsetsExpired() && !RecoveryPermissions.mayCommit(kafka, group, TIMEOUT)) {
      String problem =
          KafkaProblems.denied("Read", "AlterGroup", "group " + group)
              + " The recovery needs it to set the expired offsets. Grant it to your principal.";
      if (!dryRun) {
        throw new ConfigurationException(problem);
      }
      System.err.println("warning  " + problem);
    }
  }

  @Override
  public boolean haveOffsetsMoved() {
    try (ClusterAdmin admin = admin()) {
      return !admin.committedOffsets(group).equals(committed);
    }
  }

  @Override
  public boolean isNew(SourceRecord record) {
    var partition = new TopicPartition(record.origin().topic(), record.origin().partition());
    return record.origin().offset() >= ends.getOrDefault(partition, 0L);
  }

  @Override
  public Optional<Instant> regularSince() {
    try (ClusterAdmin admin = admin()) {
      Map<TopicPartition, OffsetAndMetadata> latest = admin.committedOffsets(group);
      Instant since =
          ends.entrySet().stream()
              .filter(end -> end.getValue() > 0)
              .map(end ->
                  Optional.ofNullable(latest.get(end.getKey()))
                      .filter(commit -> commit.offset() >= end.getValue())
                      .flatMap(RegularSinceMetadata::of)
                      .orElse(Instant.MAX))
              .max(Comparator.naturalOrder())
              .orElse(Instant.EPOCH);
      return Optional.of(since).filter(Instant.MAX::isAfter);
    }
  }

  private List<PartitionLag> partitions() {
    return ConsumerGroupLag.of(kafka, group, topics, TIMEOUT);
  }

  private ClusterAdmin admin() {
    return new KafkaClientFactory(kafka).admin(TIMEOUT);
  }

  /** The end offsets were read first, so a record that is written meanwhile is not skipped. */
  private Map<TopicPartition, OffsetAndMetadata> offsetsAt(ClusterAdmin admin, Instant time) {
    Map<TopicPartition, Long> found = new HashMap<>(ends);
    found.keySet().retainAll(expired);
    admin
        .listOffsets(expired, OffsetSpec.forTimestamp(time.toEpochMilli()))
        .forEach((partition, offset) ->
            found.merge(partition, offset < 0 ? Long.MAX_VALUE : offset, Math::min));
    return found.entrySet().stream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, each -> new OffsetAndMetadata(each.getValue())));
  }

  @Override
  public void read(String topic, Optional<Instant> since, Consumer<SourceRecord> visitor) {
    TopicScanner.scan(
        kafka,
        List.of(topic),
        since,
        TopicScanner.ScanLimit.NONE,
        record -> {
          visitor.accept(record);
          return true;
        });
  }

  /** Trusts metadata that a replica might ignore, which can only cause a duplicate. */
  @Override
  public boolean isSettled(SourceRecord record) {
    long offset = record.origin().offset();
    var partition = new TopicPartition(record.origin().topic(), record.origin().partition());
    OffsetAndMetadata commit = offsets.get(partition);
    ReadAheadMetadata ahead = readAhead.get(partition);
    return (commit != null && offset < commit.offset())
        || (ahead != null
            && (PartitionOffsets.wasReadAhead(record, ahead.offset())
                || (offset < ahead.version1Offset()
                    && !DeferrableRecords.isDeferrableInVersion1(record))
                || ahead.settled().contains(record)));
  }

  @Override
  public Optional<Instant> completeSince() {
    return retention.oldestAfterDeletion(topics);
  }

  @Override
  public Optional<Instant> completeSince(String topic) {
    return retention.completeSince(topic);
  }

  private static TopicPartition key(PartitionLag partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  @Override
  public long delayTopicRecords() {
    return partitions().stream().mapToLong(partition -> partition.end() - partition.begin()).sum();
  }

  @Override
  public int runningReplicas() {
    return ConsumerGroupMembers.of(kafka, group, 0, TIMEOUT).addresses().size();
  }

  @Override
  public boolean haveOffsetsExpired() {
    return !expired.isEmpty();
  }

  @Override
  public void raiseExpiredOffset(SourcePartition partition, long offset) {
    var key = new TopicPartition(partition.topic(), partition.partition());
    if (expired.contains(key)) {
      offsets.computeIfPresent(
          key, (_, earlier) -> new OffsetAndMetadata(Math.max(earlier.offset(), offset)));
    }
  }

  @Override
  public void commitExpiredOffsets() {
    try (ClusterAdmin admin = admin()) {
      Map<TopicPartition, OffsetAndMetadata> restored = new HashMap<>(offsets);
      restored.keySet().retainAll(expired);
      admin.commitOffsets(group, restored);
    }
  }
}
