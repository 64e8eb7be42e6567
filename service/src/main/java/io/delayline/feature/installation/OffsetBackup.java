package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import io.delayline.feature.journal.JournalEntry.SavedOffsets.Commit;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The table's copy of the group's offsets, which outlives Kafka's own. It is used only for a topic
 * in which Kafka has no offsets, and it follows them down after a reset.
 */
record OffsetBackup(Installation own, InstantSource wall) {
  /** An older copy is from before a rollback to a release that does not save it. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** Leaves room for the other attributes in DynamoDB's 400 KB. */
  private static final int MAX_BYTES = 350_000;

  /** Covers the partition, the offset and DynamoDB's overhead for an entry of a map. */
  private static final int ENTRY_BYTES = 40;

  /**
   * Saves the offsets of a topic, and returns whether it has saved any.
   *
   * @param log must be read before this call, so that a recreated topic gets no offsets of the old
   */
  boolean save(String topic, String log) {
    // Without a topic id, a recreated topic could not be told from the old one.
    if (log.endsWith("/" + topic)) {
      return false;
    }
    Instant at = Instant.ofEpochMilli(wall.millis());
    Map<Integer, Commit> commits = new TreeMap<>(own.groups().commits(own.groupId(), topic));
    if (commits.values().stream().mapToInt(it -> it.metadata().length() + ENTRY_BYTES).sum()
        > MAX_BYTES) {
      // The log id at the end stays. The records that were read ahead are then repeated.
      commits.replaceAll((_, it) ->
          new Commit(it.offset(), it.metadata().substring(it.metadata().lastIndexOf(' ') + 1)));
    }
    if (!commits.isEmpty()) {
      own.table().journal().put(new SavedOffsets(at, log, commits));
    }
    return !commits.isEmpty();
  }

  /**
   * Returns the copy if it shows where the group has stopped. The copy in a restored table does
   * not, although it matches that table's last tick.
   */
  Optional<SavedOffsets> find(String topic, String log, Instant lastRead) {
    return own.table().journal().read(SavedOffsets.class, Instant.EPOCH).stream()
        .filter(saved -> saved.log().equals(log) && !saved.at().isBefore(lastRead.minus(MAX_AGE)))
        .findAny()
        .filter(saved -> isWithin(saved, own.groups().endOffsets(topic)))
        .filter(_ -> !new ReplacementCheck(own, wall).isTableReplaced());
  }

  private static boolean isWithin(SavedOffsets saved, Map<Integer, Long> ends) {
    return saved.partitions().entrySet().stream()
        .allMatch(it -> it.getValue().offset() <= ends.getOrDefault(it.getKey(), -1L));
  }
}
