package io.delayline.feature.journal;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Something that happened at about the time {@link #at}. */
public sealed interface JournalEntry {
  Instant at();

  /**
   * A replica has started with other settings than the previous one.
   *
   * @param values by variable name; those that are set and describe the installation, and since
   *     0.9.0 the effective cancel mode and id index
   * @param isNewTable whether no replica had used the table before
   */
  record Settings(Instant at, Map<String, String> values, boolean isNewTable)
      implements JournalEntry {}

  /**
   * A replica has found a queue with other attributes than were last recorded.
   *
   * @param queue its name, not its URL
   * @param attributes by their names in SQS; only those that can be set
   */
  record QueueSettings(Instant at, String queue, Map<String, String> attributes)
      implements JournalEntry {
    /** Returns the entries of one queue, oldest first. */
    public static List<QueueSettings> history(JournalStore journal, String nameOrUrl) {
      return journal.read(QueueSettings.class, Instant.EPOCH).stream()
          .filter(entry -> entry.queue.equals(nameOf(nameOrUrl)))
          .toList();
    }

    public static String nameOf(String nameOrUrl) {
      return List.of(nameOrUrl.split("/")).getLast();
    }
  }

  /**
   * An installation has claimed the table.
   *
   * @param isMove whether an operator has moved the table here. Otherwise the first claim counts.
   */
  record Owner(Instant at, String cluster, String group, boolean isMove) implements JournalEntry {}

  /**
   * The consumer group has committed offsets in a delay topic, or has lost them.
   *
   * @param log the ids of the cluster and the topic
   * @param lostAfter when the group last read the topic, if it has lost the offsets
   */
  record GroupOffsets(Instant at, String log, Optional<Instant> lostAfter)
      implements JournalEntry {}

  /**
   * The consumer group's offsets in a delay topic. It replaces the earlier entry of its log, and is
   * returned only by a read from the epoch on.
   *
   * @param log the ids of the cluster and the topic
   */
  record SavedOffsets(Instant at, String log, Map<Integer, Commit> partitions)
      implements JournalEntry {
    /** What the group has committed in one partition. */
    public record Commit(long offset, String metadata) {}
  }

  /**
   * The installation uses the table or the queue that AWS has created at a certain time.
   *
   * @param resource {@code table}, or {@code queue:} and the name
   */
  record Creation(Instant at, String resource, Instant createdAt) implements JournalEntry {}

  /**
   * An operator has allowed replicas to start without a queue, a delay topic or a bucket.
   *
   * @param resource {@code queue:}, {@code topic:} or {@code bucket:}, and the name
   */
  record RemovalAccepted(Instant at, String resource) implements JournalEntry {}

  /** Intake has read a record with this timestamp, which was more than a minute old. */
  record Lag(Instant at, Instant oldest) implements JournalEntry {}

  /** Records that are due beyond the delay queue's range went to SQS instead of the table. */
  record Overflow(Instant at) implements JournalEntry {}

  /**
   * A replica has tried to deliver messages that are over half an hour late.
   *
   * @param oldestDue by target. The key {@link #OTHER_TARGETS} stands for any target.
   */
  record Overdue(Instant at, Map<String, Instant> oldestDue) implements JournalEntry {
    public static final String OTHER_TARGETS = "*";

    /** Keeps the item below 30 KB. */
    private static final int MAX_TARGETS = 100;

    Overdue plus(Overdue other) {
      Map<String, Instant> all = new HashMap<>(oldestDue);
      other.oldestDue.forEach((target, due) ->
          all.merge(
              all.size() < MAX_TARGETS || all.containsKey(target) ? target : OTHER_TARGETS,
              due,
              BinaryOperator.minBy(Instant::compareTo)));
      return new Overdue(at.isAfter(other.at) ? at : other.at, all);
    }
  }

  /** All records of the mixed slices with these checksums have a new owner. */
  record Regrouped(Instant at, Set<String> checksums) implements JournalEntry {}

  /** A recovery has taken purge rules from a copy, which may lack later purges and undos. */
  record PurgesRestored(Instant at) implements JournalEntry {}

  /** A replica is about to create the checkpoint, so it promotes any kept rows again. */
  record CheckpointCreated(Instant at) implements JournalEntry {}

  /**
   * A queue was lost before this time, and a recovery treats the table's rows as proof that their
   * messages are still stored.
   */
  record QueueLost(Instant at) implements JournalEntry {}

  /**
   * A recovery is about to replace the checkpoint of a restored copy of the table. That checkpoint
   * shows when the copy was taken, so this entry keeps the time.
   */
  record CopyAdopted(Instant at, Instant copiedAt) implements JournalEntry {}
}
