package io.delayline.ops.query.pending;

import io.delayline.config.Config;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.TopicReader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far intake was when a listing began. It is read before the table, so a record that is not
 * unread is in a row or in SQS.
 *
 * @param unreadSince the timestamp of the oldest unread record, if that is longer ago than the
 *     guaranteed margin of a cancel
 * @param readAt stands in for the time of the last irregular record, if a commit does not tell it
 */
record IntakeState(
    GroupOffsets offsets, boolean hasReplicas, Optional<Instant> unreadSince, Instant readAt) {
  static IntakeState read(Cluster cluster, Config config, InstantSource wall) {
    GroupOffsets offsets = GroupOffsets.read(cluster, config.topics().delayTopics());
    Instant now = wall.instant();
    return new IntakeState(
        offsets,
        !cluster.members().addresses().isEmpty(),
        unreadSince(cluster, offsets, now.minus(config.cancelPolicy().guaranteedMargin())),
        now);
  }

  /** Returns the times at which the replicas last handled an irregular record. */
  Stream<Instant> irregularTimes() {
    return offsets.commits().values().stream()
        .map(commit -> commit.regularSince().orElse(readAt))
        .distinct();
  }

  private static Optional<Instant> unreadSince(
      Cluster cluster, GroupOffsets offsets, Instant before) {
    Map<SourcePartition, Long> newer = offsets.offsetsAt(cluster, before);
    List<SourcePartition> behind =
        newer.keySet().stream()
            .filter(each -> offsets.unreadFrom(each) < newer.getOrDefault(each, 0L))
            .toList();
    if (behind.isEmpty()) {
      return Optional.empty();
    }
    try (TopicReader reader = cluster.reader()) {
      return behind.stream()
          .flatMap(
              each -> reader.readFirst(each, offsets.unreadFrom(each), Long.MAX_VALUE).stream())
          .map(SourceRecord::timestamp)
          .filter(before::isAfter)
          .min(Comparator.naturalOrder());
    }
  }
}
