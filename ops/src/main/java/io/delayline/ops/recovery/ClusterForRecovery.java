package io.delayline.ops.recovery;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.adapter.kafka.consumer.ReadAheadMetadata;
import io.delayline.adapter.kafka.consumer.RegularSinceMetadata;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/** The installation's Kafka cluster. */
public final class ClusterForRecovery implements RecoveryKafka {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final KafkaSettings kafka;
  private final String group;
  private final Collection<String> topics;
  private final Instant damagedAt;
  private final Map<TopicPartition, Long> ends = new HashMap<>();
  private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
  private final Map<TopicPartition, ReadAheadMetadata> readAhead = new HashMap<>();
  private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
  private boolean expired;

  /**
   * @param damagedAt where expired offsets are set
   * @throws ConfigurationException if the delay topics or the group's offsets may not be read
   */
  public ClusterForRecovery(DeploymentClient client, Instant damagedAt) {
    this.kafka = client.kafka();
    this.group = client.groupId();
    this.damagedAt = damagedAt;
    this.topics = client.config().topics().delayTopics();
    RecoveryPermissions.requireReads(kafka, topics, group, TIMEOUT);
    readOffsets();
  }

  @Override
  public void readOffsets() {
    List<PartitionLag> partitions = partitions();
    partitions.forEach(partition -> ends.put(key(partition), partition.end()));
    readAhead.clear();
    expired = partitions.stream().allMatch(partition -> partition.committed().isEmpty());
    try (ClusterAdmin admin = admin()) {
      committed = admin.committedOffsets(group);
      offsets.putAll(expired ? offsetsAt(admin, damagedAt) : committed);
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
    if (expired && !RecoveryPermissions.mayCommit(kafka, group, TIMEOUT)) {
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
    admin
        .listOffsets(ends.keySet(), OffsetSpec.forTimestamp(time.toEpochMilli()))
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
    return completeSince(partitions(), (_, oldest) -> oldest);
  }

  /**
   * Returns the time since which the topic has every record that the relay wrote to it. A partition
   * that was idle is complete for its whole retention period, although its oldest record is
   * younger. A delivery's timestamp is the time at which the relay wrote it.
   */
  @Override
  public Optional<Instant> completeSince(String topic) {
    try (ClusterAdmin admin = admin()) {
      Map<String, String> configs = admin.topicConfigs(topic);
      String policy = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG);
      if (policy == null) {
        throw new ConfigurationException(
            KafkaProblems.denied(
                "DescribeConfigs", "DescribeTopicDynamicConfiguration", "topic " + topic));
      }
      if (policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT)) {
        return Optional.of(Instant.MAX);
      }
      long millis = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "-1"));
      long bytes = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_BYTES_CONFIG, "-1"));
      Instant retained = Instant.now().minusMillis(millis);
      boolean onlyByAge = millis >= 0 && bytes < 0;
      return completeSince(
          ConsumerGroupLag.of(kafka, group, List.of(topic), TIMEOUT),
          (partition, oldest) ->
              onlyByAge && retained.isBefore(oldest) && !mayHaveDeletedEarly(admin, partition)
                  ? retained
                  : oldest);
    }
  }

  /**
   * Kafka does not say when a deleted record was written, so this starts from the oldest that
   * remains.
   *
   * @param since maps a partition and the time of its oldest record to the partition's result
   */
  private Optional<Instant> completeSince(
      List<PartitionLag> all, BiFunction<PartitionLag, Instant, Instant> since) {
    try (var consumer = OperatorClients.consumer(kafka)) {
      return all.stream()
          .filter(partition -> partition.begin() > 0)
          .map(partition -> {
            TopicPartition key = key(partition);
            OffsetAndTimestamp oldest = consumer.offsetsForTimes(Map.of(key, 0L)).get(key);
            return since.apply(
                partition,
                oldest == null
                    ? Instant.now().truncatedTo(ChronoUnit.SECONDS)
                    : Instant.ofEpochMilli(oldest.timestamp()));
          })
          .max(Comparator.naturalOrder());
    }
  }

  /**
   * The configs show neither a {@code deleteRecords} call nor a retention that was shorter. Both
   * leave a partition with fewer records than its recent producers have written.
   */
  private static boolean mayHaveDeletedEarly(ClusterAdmin admin, PartitionLag partition) {
    try {
      return admin.recordsOfActiveProducers(key(partition)) > partition.end() - partition.begin();
    } catch (KafkaException _) {
      return true; // Not every cluster describes its producers.
    }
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
    return expired;
  }

  @Override
  public void raiseExpiredOffset(SourcePartition partition, long offset) {
    offsets.computeIfPresent(
        new TopicPartition(partition.topic(), partition.partition()),
        (_, earlier) -> new OffsetAndMetadata(Math.max(earlier.offset(), offset)));
  }

  @Override
  public void commitExpiredOffsets() {
    try (ClusterAdmin admin = admin()) {
      admin.commitOffsets(group, offsets);
    }
  }
}
