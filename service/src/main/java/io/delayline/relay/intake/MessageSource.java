package io.delayline.relay.intake;

import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Consumes the delay topics as a member of the consumer group, with {@code read_committed}
 * isolation. Not thread-safe.
 */
public interface MessageSource extends AutoCloseable {
  /** Receives assignment changes, from within any call that detects them. */
  interface RebalanceListener {
    void assigned(Collection<SourcePartition> partitions);

    /** The partitions move after this returns; their offsets can still be committed. */
    void revoked(Collection<SourcePartition> partitions);

    /** The partitions already belong to another member; their offsets cannot be committed. */
    void lost(Collection<SourcePartition> partitions);
  }

  /** Returns how long the group is certain to keep a member that sends no heartbeats. */
  Duration session();

  /**
   * Sets the listener that learns of each log, and of changes to it, before {@link #poll} returns
   * the records concerned. Brokers without topic ids report no log.
   */
  default void watchLogs(Consumer<SourceLog> listener) {}

  /**
   * Makes each offset commit carry the time since which no owner of the partition has handled an
   * irregular record. If the previous owner did not commit such a time, the time of the assignment
   * is used. A commit that lists settled records beyond its offset carries no time. Call this
   * before {@link #join}.
   */
  default void reportIrregularRecords(Supplier<Instant> last, InstantSource wall) {}

  /** Joins the group; a no-op for a member. */
  void join(RebalanceListener listener);

  /** Revokes all partitions and leaves the group until {@link #join} is called again. */
  void leave();

  /**
   * Fetches records and keeps the membership alive. Returns no records from the {@code paused}
   * partitions, even if they were just assigned. Omits records that this member or an earlier owner
   * {@linkplain PartitionOffsets#wasReadAhead read ahead}, and those that an earlier owner
   * {@linkplain SettledRanges settled}.
   *
   * @throws io.delayline.model.ServiceUnavailableException if Kafka rejects the call
   */
  List<SourceRecord> poll(Set<SourcePartition> paused, Duration wait);

  /**
   * The result of reading ahead.
   *
   * @param records the records that are not deferrable
   * @param deferred the deferrable records, which {@link #poll} returns again
   * @param caughtUp whether the known end of every partition was reached
   */
  record ReadAheadBatch(List<SourceRecord> records, List<SourceRecord> deferred, boolean caughtUp) {
    /** Selects from all the records that were fetched. */
    public static ReadAheadBatch of(List<SourceRecord> fetched, boolean caughtUp) {
      var deferrable =
          fetched.stream().collect(Collectors.partitioningBy(DeferrableRecords::isDeferrable));
      return new ReadAheadBatch(
          deferrable.getOrDefault(false, List.of()),
          deferrable.getOrDefault(true, List.of()),
          caughtUp);
    }
  }

  /**
   * Fetches beyond the position of {@link #poll}, continuing where the last call ended. Omits the
   * records that an earlier owner settled. Ignores partitions that this member does not own.
   *
   * @throws io.delayline.model.ServiceUnavailableException if Kafka rejects the call
   */
  ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait);

  /**
   * Keeps the membership alive and takes part in rebalances without fetching records.
   *
   * @throws io.delayline.model.ServiceUnavailableException if Kafka rejects the call
   */
  void keepAlive(Duration wait);

  /**
   * The next offsets to read, for partitions where they changed since the last call. Every record
   * below has been returned, or was settled by an earlier owner. A position also moves past offsets
   * without a visible record: transaction markers, and aborted, compacted or deleted records.
   */
  Map<SourcePartition, PartitionOffsets> changedPositions();

  /**
   * How long a transaction may stay open in a delay topic with a list of targets before it is
   * reported: twice the commit interval of a job that commits every five minutes.
   */
  Duration LONG_TRANSACTION = Duration.ofMinutes(10);

  /**
   * How far the group has come in one partition, whichever member owns it.
   *
   * @param end the high watermark, which unlike the last stable offset includes the records behind
   *     an open transaction; empty if the partition is offline
   * @param stableEnd the last stable offset, or {@link Long#MAX_VALUE} if it is unknown
   */
  record PartitionProgress(OptionalLong end, long stableEnd, PartitionOffsets committed) {
    /**
     * Returns whether the brokers return no record from this offset on, although there may be some.
     */
    public boolean isBlockedAt(long offset) {
      return end.isEmpty() || (stableEnd <= offset && offset < end.getAsLong());
    }
  }

  /**
   * Asks the brokers about every partition of the delay topics that exist. Thread-safe.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the partitions or the commits are
   *     unknown
   */
  Map<SourcePartition, PartitionProgress> readGroupProgress();

  /** Asks the brokers for the number of members. Returns 0 if that is unknown. Thread-safe. */
  default int groupSize() {
    return 0;
  }

  /**
   * Asks the brokers for the ids of the other members. Returns empty if they are unknown, or if
   * this consumer is no member. Thread-safe.
   */
  default Optional<Set<String>> otherMembers() {
    return Optional.empty();
  }

  /**
   * Asks the brokers whether every member obeys the lanes of the cancel watermark, and has this
   * member's {@code DELAYLINE_TOPIC_TARGETS}. Returns false if that is unknown. Thread-safe.
   */
  default boolean membersSupportLanes() {
    return false;
  }

  /**
   * Asks the brokers whether every member honours cancels. Returns false if that is unknown.
   * Thread-safe.
   */
  default boolean membersHonourCancels() {
    return false;
  }

  /** Calls whose failures {@link #poll} and {@link #commit} do not throw. */
  enum BackgroundCall {
    FETCH,
    COMMIT,
    LAG,
    /** A fetch that an open transaction keeps from returning later records. */
    BLOCKED_FETCH
  }

  /** The cause for each background call that is currently failing. Does not block. */
  default Map<BackgroundCall, String> failures() {
    return Map.of();
  }

  /**
   * Commits the next offsets to read.
   *
   * @param wait whether to block for the response, for a few seconds at most; otherwise {@link
   *     #acknowledged} or {@link #commitHasFailed} reports the result later
   * @throws io.delayline.model.ServiceUnavailableException if a blocking commit fails
   */
  void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait);

  /** Returns the highest offsets of the asynchronous commits acknowledged since the last call. */
  Map<SourcePartition, PartitionOffsets> acknowledged();

  /**
   * Returns whether an asynchronous commit has failed since the last call, for example during a
   * rebalance. The caller must then commit all offsets again.
   */
  boolean commitHasFailed();

  /** Leaves the group and closes the consumer. Other members reread uncommitted records. */
  @Override
  void close();
}
