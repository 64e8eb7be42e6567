package io.delayline.feature.requests.progress;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.feature.requests.watermark.HeldPartitions;
import io.delayline.model.SourcePartition;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RequestProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes from repeated readings of the consumer group which due seconds have no unapplied timely
 * request, for all targets and for those that do not lag. It leaves out a partition that is stuck
 * while the others are read. Not thread-safe.
 */
final class GroupProgress {
  /** A lane leaves out a target this long before its messages wait, so that no other does. */
  static final Duration ABOUT_TO_WAIT = Duration.ofSeconds(10);

  /** A lane for possible repeats leaves out the targets that lag by more than this. */
  private static final Duration USUAL_LAG = Duration.ofSeconds(4);

  /** The partition that messages wait for. */
  record Laggard(SourcePartition partition, PartitionWatch.Cause cause) {}

  private final long marginSeconds;
  private final Duration stuckAfter;
  private final Map<String, TopicPatterns> topicTargets;
  private final Map<SourcePartition, PartitionWatch> partitions =
      new TreeMap<>(
          Comparator.comparing(SourcePartition::topic)
              .thenComparingInt(SourcePartition::partition));
  private long healthySinceNanos;
  private long updatedAtNanos;
  private long readAt;

  /**
   * @param margin a request is timely if it is written this long before the due time
   * @param topicTargets the targets that each delay topic may write to, if that is restricted
   */
  GroupProgress(
      Duration margin, Duration stuckAfter, Map<String, TopicPatterns> topicTargets, long nanos) {
    this.marginSeconds = margin.toSeconds();
    this.stuckAfter = stuckAfter;
    this.topicTargets = topicTargets;
    this.healthySinceNanos = nanos;
    this.updatedAtNanos = nanos;
  }

  /**
   * Takes a reading, and returns the epoch seconds before which each lane may be closed.
   *
   * @param time no later than the start of the reading
   * @param hasJustCommitted whether this replica has, which it does regularly even for idle
   *     partitions
   */
  Watermarks update(
      Map<SourcePartition, MessageSource.PartitionProgress> readings,
      Instant time,
      long nanos,
      boolean hasJustCommitted) {
    readAt = time.getEpochSecond();
    partitions.keySet().retainAll(readings.keySet());
    readings.forEach((key, reading) ->
        partitions
            .computeIfAbsent(key, _ -> new PartitionWatch(marginSeconds, stuckAfter))
            .update(reading, time, nanos));
    updateStuck(hasJustCommitted, nanos);
    long ofAll =
        awaited()
            .mapToLong(each -> each.getValue().closableBefore())
            .reduce(readAt + marginSeconds, Math::min);
    // The first lane also includes the targets that lag, but are still on time.
    return Watermarks.NONE
        .raise(Lane.ALL, ofAll)
        .max(laneBeyond(readAt))
        .max(laneBeyond(readAt + ABOUT_TO_WAIT.toSeconds()))
        .withoutPassedLanes();
  }

  /**
   * Returns the lane of the targets that did not lag at the last reading. A possible repeat needs
   * it, because it waits for the newest requests, and not only for timely ones.
   */
  Watermarks laneWithoutLag() {
    return laneBeyond(readAt + marginSeconds - USUAL_LAG.toSeconds());
  }

  /**
   * Returns the lane of the targets that can be closed beyond an epoch second. Any choice of
   * targets is safe, because the lane rises only as far as every partition allows for all of them.
   */
  private Watermarks laneBeyond(long second) {
    Set<String> excepted = new HashSet<>();
    long closableBefore = readAt + marginSeconds;
    for (Map.Entry<SourcePartition, PartitionWatch> partition : awaited().toList()) {
      TopicPatterns permitted = topicTargets.get(partition.getKey().topic());
      if (permitted != null && partition.getValue().closableForOthers() <= second) {
        excepted.addAll(permitted.globs());
        continue;
      }
      for (Map.Entry<String, Long> target : partition.getValue().closableByTarget().entrySet()) {
        if (target.getValue() <= second && !target.getKey().equals(RequestProgress.OTHER_TARGETS)) {
          excepted.add(target.getKey());
        } else {
          closableBefore = Math.min(closableBefore, target.getValue());
        }
      }
    }
    return excepted.contains("*")
        ? Watermarks.NONE
        : Watermarks.NONE.raise(Lane.except(excepted), closableBefore);
  }

  private void updateStuck(boolean hasJustCommitted, long nanos) {
    boolean followsAGap = nanos - updatedAtNanos >= PartitionWatch.STALLED_AFTER.toNanos();
    updatedAtNanos = nanos;
    if (followsAGap || !areOthersRead(nanos)) {
      healthySinceNanos = nanos;
    }
    Set<String> online = topicsWith(each -> !each.isOffline());
    Set<String> committing = topicsWith(PartitionWatch::hasChanged);
    partitions.forEach((key, partition) -> {
      if (!topicTargets.containsKey(key.topic())) {
        partition.updateStuck(healthySinceNanos, hasJustCommitted || !committing.isEmpty(), nanos);
      } else if (partition.isBehindTransaction() || !online.contains(key.topic())) {
        // With a list, a team's transaction or lost ACL delays only the targets of its own topic.
        partition.updateStuck(nanos, false, nanos);
      } else {
        // A topic that may be described but not read looks online. None of its offsets moves.
        partition.updateStuck(healthySinceNanos, committing.contains(key.topic()), nanos);
      }
    });
  }

  private Set<String> topicsWith(Predicate<PartitionWatch> condition) {
    return partitions.entrySet().stream()
        .filter(each -> condition.test(each.getValue()))
        .map(each -> each.getKey().topic())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether at least half of the partitions are read, and all of those keep up. In an
   * outage or under overload, a partition can stand still only because others have taken the
   * memory.
   */
  private boolean areOthersRead(long nanos) {
    List<PartitionWatch> read =
        partitions.values().stream().filter(each -> !each.isStalled(nanos)).toList();
    return 2 * read.size() >= partitions.size()
        && read.stream().allMatch(each -> !each.isBusy() && each.closableBefore() > readAt);
  }

  private Stream<Map.Entry<SourcePartition, PartitionWatch>> awaited() {
    return partitions.entrySet().stream().filter(each -> !each.getValue().isStuck());
  }

  /**
   * Returns the lists of the delay topics that lag because of a long transaction. Returns none if
   * any other partition holds back this epoch second.
   */
  List<TopicPatterns> listsBehindTransactions(long second) {
    Set<TopicPatterns> lists = new LinkedHashSet<>();
    for (Map.Entry<SourcePartition, PartitionWatch> partition : awaited().toList()) {
      TopicPatterns list = topicTargets.get(partition.getKey().topic());
      if (list != null && partition.getValue().followsLongTransaction(updatedAtNanos)) {
        lists.add(list);
      } else if (partition.getValue().closableBefore() <= second) {
        return List.of();
      }
    }
    return List.copyOf(lists);
  }

  /** Returns how far each partition has come, whether it is stuck or not. */
  Map<SourcePartition, HeldPartitions.Progress> byPartition() {
    return partitions.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().progress()));
  }

  List<SourcePartition> stuck() {
    return partitions.entrySet().stream()
        .filter(each -> each.getValue().isStuck())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the partition that is furthest behind. One that delays all targets goes first. */
  Optional<Laggard> slowest() {
    Comparator<Map.Entry<SourcePartition, PartitionWatch>> sparesOthers =
        Comparator.comparing(each ->
            topicTargets.containsKey(each.getKey().topic())
                || each.getValue().closableForOthers() > readAt);
    return awaited()
        .min(sparesOthers.thenComparingLong(each -> each.getValue().closableBefore()))
        .map(this::laggard)
        .map(this::allowForOverload);
  }

  /** Whether the partition's delay topic has a list of targets. */
  boolean hasList(SourcePartition partition) {
    return topicTargets.containsKey(partition.topic());
  }

  private Laggard laggard(Map.Entry<SourcePartition, PartitionWatch> partition) {
    return new Laggard(partition.getKey(), partition.getValue().cause(updatedAtNanos));
  }

  /**
   * An overloaded owner does not reach all of its partitions, and commits nothing in those that
   * wait for their turn. The other partitions then show the cause.
   */
  private Laggard allowForOverload(Laggard slowest) {
    if (slowest.cause() != PartitionWatch.Cause.NO_COMMITS) {
      return slowest;
    }
    if (partitions.values().stream().anyMatch(each -> each.isCatchingUp(updatedAtNanos))) {
      return new Laggard(slowest.partition(), PartitionWatch.Cause.BACKLOG);
    }
    return awaited()
        .map(this::laggard)
        .filter(each -> each.cause() == PartitionWatch.Cause.BUSY_OWNER)
        .findFirst()
        .orElse(slowest);
  }
}
