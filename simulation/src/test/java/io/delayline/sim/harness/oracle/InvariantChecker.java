package io.delayline.sim.harness.oracle;

import io.delayline.model.SourcePartition;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.workload.CancelIntent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The invariants that must hold after every run. Each check returns its violations. {@link
 * DeliveryDeadlines} judges lateness.
 */
public final class InvariantChecker {
  /** A row's TTL grace period, plus the 15 days by which its payload outlives it. */
  private static final Duration MAX_CHUNK_RETENTION = Duration.ofDays(7 + 15);

  private final SimEnvironment env;

  public InvariantChecker(SimEnvironment env) {
    this.env = env;
  }

  /** Every record was delivered, dead-lettered for a cause, cancelled on request, or purged. */
  public List<String> lost() {
    Stream<String> missing =
        env.ledger().entries().stream()
            .filter(entry -> !isFinished(entry))
            .map(entry -> "lost: " + entry);
    return Stream.concat(missing, env.deadLetters().violations().stream()).toList();
  }

  public boolean isFinished(SimLedger.TrackedRecord entry) {
    return entry.delivered()
        || !entry.rejectedBy.isEmpty()
        || CancelIntent.cancels(entry)
        || env.cancelResults().isCancelled(entry)
        || env.purges().mayDrop(entry);
  }

  /** Delivered and dead-lettered values equal the produced values. */
  public List<String> altered() {
    return env.ledger().entries().stream()
        .filter(entry -> entry.altered)
        .map(entry -> "altered: " + entry)
        .toList();
  }

  /**
   * The chunks of settled records are deleted or will expire.
   *
   * @param expectDeleted whether all must be deleted, because no fault could have orphaned any
   */
  public List<String> orphanedChunks(boolean expectDeleted) {
    List<ChunkStore.Chunk> left = env.table().contents().chunks();
    Instant latest = env.scheduler().instant().plus(MAX_CHUNK_RETENTION);
    long lasting = left.stream().filter(chunk -> chunk.expiresAt().isAfter(latest)).count();
    return lasting > 0 || (expectDeleted && !left.isEmpty())
        ? List.of(
            "chunks: %d are left, %d of them with an excessive TTL".formatted(left.size(), lasting))
        : List.of();
  }

  /**
   * No record is appended before its due time, in true time.
   *
   * @param allowed the clock skew that can go undetected
   */
  public List<String> early(Duration allowed) {
    return env.ledger().entries().stream()
        .filter(SimLedger.TrackedRecord::delivered)
        .filter(entry -> entry.firstDeliveredAt().plus(allowed).isBefore(entry.due))
        .map(entry ->
            "early: %s by %s (allowed %s), clock of %s off by %s"
                .formatted(
                    entry,
                    Duration.between(entry.firstDeliveredAt(), entry.due),
                    allowed,
                    entry.appends.getFirst().by(),
                    entry.appends.getFirst().skew()))
        .toList();
  }

  /** Each duplicate is explained by a fault that occurred while the record was in flight. */
  public List<String> duplicates() {
    return env.ledger().entries().stream()
        .filter(entry -> {
          int duplicateCount = entry.appends.size() + entry.rejectedBy.size() - 1;
          return duplicateCount > entry.allowedDuplicates;
        })
        .map(entry ->
            "duplicates: %s was delivered %d times and rejected %d times, %d duplicates allowed"
                .formatted(
                    entry, entry.appends.size(), entry.rejectedBy.size(), entry.allowedDuplicates))
        .toList();
  }

  /** No SQS message, unpromoted row or uncommitted offset remains, and no cursor moved back. */
  public List<String> unfinishedWork() {
    List<String> left = new ArrayList<>();
    if (env.burstQueue().size() > 0) {
      left.add("left in the burst queue: " + env.burstQueue().size() + " messages");
    }
    if (env.queue().size() > 0) {
      left.add("left in the queue: " + env.queue().size() + " messages");
    }
    left.addAll(tableRegressions());
    int rows = env.table().unpromotedRows();
    if (rows > 0) {
      left.add("left in the table: " + rows + " rows");
    }
    left.addAll(uncommittedOffsets());
    return left;
  }

  public List<String> tableRegressions() {
    Set<String> items = env.table().writes().regressions();
    return items.isEmpty() ? List.of() : List.of("went back in the table: " + items);
  }

  /** Every offset is committed. */
  public List<String> uncommittedOffsets() {
    List<String> left = new ArrayList<>();
    for (SourcePartition partition : env.topics().partitions()) {
      long end = env.topics().end(partition);
      long committed = env.topics().committed(partition);
      if (committed < end) {
        left.add("stuck: %s is committed to %d of %d".formatted(partition, committed, end));
      }
    }
    return left;
  }

  /** The most deliveries of any one record. */
  public int maxDeliveries() {
    return env.ledger().entries().stream().mapToInt(entry -> entry.appends.size()).max().orElse(0);
  }
}
