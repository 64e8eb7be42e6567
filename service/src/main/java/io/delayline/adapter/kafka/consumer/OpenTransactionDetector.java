package io.delayline.adapter.kafka.consumer;

import io.delayline.relay.intake.MessageSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Detects transactions that block a {@code read_committed} consumer. The last stable offset of a
 * partition is the first offset of its oldest open transaction, so it stays below the end offset
 * and does not move. A stream of short transactions also keeps it below the end, but moves it. Not
 * thread-safe.
 */
final class OpenTransactionDetector {
  /** With the measuring interval and the delay of every report, this stays within 30 s. */
  private static final Duration BLOCKED_AFTER = Duration.ofSeconds(8);

  private static final int MAX_NAMED = 3;

  private record OpenTransaction(TopicPartition partition, long offset, long sinceNanos) {}

  private final Set<String> withTargetLists;
  private Map<TopicPartition, OpenTransaction> open = Map.of();

  /**
   * @param withTargetLists the delay topics in which a transaction delays only the listed targets
   */
  OpenTransactionDetector(Set<String> withTargetLists) {
    this.withTargetLists = Set.copyOf(withTargetLists);
  }

  /**
   * Takes one measurement, and describes the blocked partitions, the oldest first.
   *
   * @param ends the end offsets; like {@code stableEnds}, without those that could not be queried
   */
  Optional<String> update(
      Map<TopicPartition, Long> ends, Map<TopicPartition, Long> stableEnds, long nowNanos) {
    Map<TopicPartition, OpenTransaction> stillOpen = new HashMap<>();
    stableEnds.forEach((partition, offset) -> {
      if (offset < ends.getOrDefault(partition, offset)) {
        OpenTransaction before = open.get(partition);
        stillOpen.put(
            partition,
            before != null && before.offset() == offset
                ? before
                : new OpenTransaction(partition, offset, nowNanos));
      }
    });
    open = stillOpen;
    List<OpenTransaction> blocking =
        open.values().stream()
            .filter(
                each -> nowNanos - each.sinceNanos() >= blockedAfter(each.partition()).toNanos())
            .sorted(
                Comparator.comparingLong((OpenTransaction each) -> each.sinceNanos() - nowNanos)
                    .thenComparingInt(each -> each.partition().partition()))
            .toList();
    return blocking.isEmpty() ? Optional.empty() : Optional.of(describe(blocking));
  }

  private Duration blockedAfter(TopicPartition partition) {
    return withTargetLists.contains(partition.topic())
        ? MessageSource.LONG_TRANSACTION
        : BLOCKED_AFTER;
  }

  private static String describe(List<OpenTransaction> blocking) {
    TopicPartition oldest = blocking.getFirst().partition();
    return "an open transaction blocks %s%s. Find its producer with: kafka-transactions.sh --bootstrap-server BROKER describe-producers --topic %s --partition %d"
        .formatted(
            blocking.stream()
                .limit(MAX_NAMED)
                .map(each -> each.partition() + " at offset " + each.offset())
                .collect(Collectors.joining(", ")),
            blocking.size() > MAX_NAMED ? " and " + (blocking.size() - MAX_NAMED) + " more" : "",
            oldest.topic(),
            oldest.partition());
  }
}
