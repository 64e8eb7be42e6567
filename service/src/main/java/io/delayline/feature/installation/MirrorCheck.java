package io.delayline.feature.installation;

import io.delayline.feature.installation.ConsumerGroups.FirstRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the delay topics of another cluster that may be mirrors, which the replicas would deliver
 * again. Kafka does not mark a mirrored record, so the timestamps must decide. A partition with a
 * committed offset needs no check, because an operator or the mirror has chosen its start.
 *
 * @param formerGroups the groups whose offsets the installation's group is about to get
 */
record MirrorCheck(Installation own, Set<String> formerGroups) {
  /**
   * In a planned move, the producers write to the new cluster for a short time before the replicas
   * stop. An older record with the brokers' timestamp is taken for a copy too.
   */
  private static final Duration MAX_OVERLAP = Duration.ofMinutes(15);

  /** Returns what the operator must decide for each such topic. The replicas must have stopped. */
  List<String> refusals() {
    return own.table().lastTick(own.settings()).stream()
        .flatMap(lastTick ->
            new TreeSet<>(own.settings().delayTopics())
                .stream()
                    .filter(topic -> mayBeMirror(topic, lastTick))
                    .map(topic -> refusal(topic, lastTick)))
        .toList();
  }

  private boolean mayBeMirror(String topic, Instant lastTick) {
    if (formerGroups.stream().anyMatch(it -> own.groups().committedTopics(it).contains(topic))) {
      return false;
    }
    Instant stopped = lastTick.plus(own.settings().tickPeriod());
    List<FirstRecord> records = own.groups().firstRecordsWithoutOffset(own.groupId(), topic);
    return records.stream()
        .anyMatch(it ->
            it.timestamp().isBefore(it.isCreateTime() ? stopped : lastTick.minus(MAX_OVERLAP)));
  }

  private String refusal(String topic, Instant lastTick) {
    var reset = new OffsetReset(own.groupId(), topic);
    return "The delay topic '%s' in this cluster may be a mirror, because it has records from before the replicas stopped. They would deliver those messages again. Choose where they start, and run this command again. For a mirror, run %s. Name an earlier time if the replicas had consumer lag then, or if producers already wrote to this cluster. If only producers have written to the topic, run %s."
        .formatted(topic, reset.toTime(lastTick), reset.toEarliest());
  }
}
