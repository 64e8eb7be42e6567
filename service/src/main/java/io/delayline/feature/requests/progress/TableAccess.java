package io.delayline.feature.requests.progress;

import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * Tells an outage of the table from a refusal of this replica alone. Such a replica cannot apply
 * the requests of its partitions, so all targets would wait until it leaves the group.
 *
 * <p>While an owner is busy, every replica reads the table and reports its successes in its
 * commits. A replica is cut off if it has no success for a while in which another has. In an outage
 * no replica reports one, so all stay. Thread-safe.
 */
public final class TableAccess {
  private static final Duration CUT_OFF_AFTER = Duration.ofSeconds(15);

  /** Shorter than {@link #CUT_OFF_AFTER}, so that no report from before an outage is enough. */
  private static final long RECENT_SECONDS = 8;

  private final Host host;
  private OptionalLong othersReadSinceNanos = OptionalLong.empty();
  private volatile long readAt;
  private volatile boolean hasBusyOwner;
  private volatile boolean isCutOff;

  public TableAccess(Host host) {
    this.host = host;
  }

  /** Notes a successful read of the table. */
  synchronized void onRead() {
    readAt = host.wall().instant().getEpochSecond();
    rejoin();
  }

  synchronized void rejoin() {
    othersReadSinceNanos = OptionalLong.empty();
    isCutOff = false;
  }

  /** Takes a reading of the consumer group. */
  synchronized void update(Collection<MessageSource.PartitionProgress> partitions) {
    List<RequestProgress> reports =
        partitions.stream().flatMap(each -> each.committed().requests().stream()).toList();
    hasBusyOwner = hasRecent(reports, RequestProgress::busyAt);
    long nanos = host.nanos().getAsLong();
    othersReadSinceNanos =
        hasRecent(reports, RequestProgress::tableReadAt)
            ? OptionalLong.of(othersReadSinceNanos.orElse(nanos))
            : OptionalLong.empty();
    if (nanos - othersReadSinceNanos.orElse(nanos) >= CUT_OFF_AFTER.toNanos()) {
      isCutOff = true;
    }
  }

  private boolean hasRecent(List<RequestProgress> reports, ToLongFunction<RequestProgress> time) {
    return reports.stream().mapToLong(time).anyMatch(this::isRecent);
  }

  private boolean isRecent(long second) {
    return Math.abs(host.wall().instant().getEpochSecond() - second) <= RECENT_SECONDS;
  }

  boolean needsReads() {
    return hasBusyOwner || isCutOff;
  }

  /** Returns {@link RequestProgress#tableReadAt} for this replica's commits. */
  public long readToReport() {
    return hasBusyOwner && isRecent(readAt) ? readAt : 0;
  }

  public boolean isCutOff() {
    return isCutOff;
  }
}
