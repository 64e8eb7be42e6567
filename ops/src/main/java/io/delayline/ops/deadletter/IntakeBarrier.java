package io.delayline.ops.deadletter;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Waits once until the replicas have applied the requests that are in the delay topics. Before
 * that, the table does not show whether a message is cancelled, so a resend could revive a
 * cancelled message. Not thread-safe.
 */
final class IntakeBarrier {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Replicas without lag commit a record within a few seconds. */
  private static final int MAX_WAITS = 10;

  private final Supplier<List<PartitionLag>> offsets;
  private final Sleeper sleeper;
  private Optional<PartitionLag> behind = Optional.empty();
  private boolean hasWaited;

  IntakeBarrier(Supplier<List<PartitionLag>> offsets, Sleeper sleeper) {
    this.offsets = offsets;
    this.sleeper = sleeper;
  }

  /**
   * Returns a partition whose committed offset is still below the end offset that it had at the
   * first call of this method.
   */
  Optional<String> laggingPartition() {
    if (!hasWaited) {
      List<PartitionLag> first = offsets.get();
      behind = firstBehind(first, first);
      for (int i = 0; i < MAX_WAITS && behind.isPresent(); i++) {
        pause();
        behind = firstBehind(first, offsets.get());
      }
      hasWaited = true;
    }
    return behind.map(IntakeBarrier::name);
  }

  private static Optional<PartitionLag> firstBehind(
      List<PartitionLag> first, List<PartitionLag> latest) {
    Map<String, Long> ends =
        first.stream().collect(Collectors.toMap(IntakeBarrier::name, PartitionLag::end));
    return latest.stream()
        .filter(each -> each.end() - each.lag() < ends.getOrDefault(name(each), 0L))
        .findFirst();
  }

  private static String name(PartitionLag partition) {
    return partition.topic() + "-" + partition.partition();
  }

  private void pause() {
    try {
      sleeper.sleep(INTERVAL);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }
}
