package io.delayline.ops.fact.topic;

import io.delayline.model.SourcePartition;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Waits until the replicas have stored and indexed the records that the delay topics have now. */
public record IntakeWait(Cluster cluster, Set<String> delayTopics, Host host) {
  private static final Duration INTERVAL = Duration.ofMillis(300);

  /**
   * Blocks, and reports the records that remain.
   *
   * @param stallTimeout how long the lag may stay the same
   * @param limit how long the wait may take in all
   * @return the number of records that are still unread
   */
  public long await(Duration stallTimeout, Duration limit, Consumer<String> progress) {
    Map<SourcePartition, Long> ends = new HashMap<>();
    Deadline total = Deadline.after(limit, host);
    Deadline stallDeadline = Deadline.after(stallTimeout, host);
    long previous = Long.MAX_VALUE;
    while (true) {
      GroupOffsets offsets = GroupOffsets.read(cluster, delayTopics);
      long unread = 0;
      for (PartitionRange range : offsets.ranges().values()) {
        long end = ends.computeIfAbsent(range.partition(), _ -> range.stableEnd());
        unread += Math.max(0, end - offsets.unreadFrom(range.partition()));
      }
      if (unread == 0 || total.hasPassed() || (unread >= previous && stallDeadline.hasPassed())) {
        return unread;
      } else if (unread < previous) {
        previous = unread;
        stallDeadline = Deadline.after(stallTimeout, host);
      }
      progress.accept("waiting until the replicas have read %d records".formatted(unread));
      Deadline.after(INTERVAL, host).await();
    }
  }
}
