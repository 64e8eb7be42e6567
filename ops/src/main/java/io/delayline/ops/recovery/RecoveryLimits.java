package io.delayline.ops.recovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the gaps between the sources of a recovery. Each text names what to do about it. */
record RecoveryLimits(
    RecoveryContext context, Optional<RecoveryTable> table, PromotionStart start) {

  List<String> ofTimes() {
    List<String> limits = new ArrayList<>();
    limits.add(
        "Messages that were due before %s count as delivered. If deliveries or promotion were already late then, pass the time when that began as --damaged-at."
            .formatted(context.cutoff()));
    if (start.lowestCursor().isBefore(context.cutoff())) {
      limits.add(
          "Promotion has only reached %s, so the rows from there on will be delivered. If the table is itself a restored copy, pass its name as --restored-table, or those rows are duplicates."
              .formatted(start.lowestCursor()));
    }
    return limits;
  }

  List<String> ofTable(PurgeRecovery purges) {
    List<String> limits = new ArrayList<>();
    context.kafka().completeSince().map(this::retentionGap).ifPresent(limits::add);
    if (!purges.isComplete()) {
      limits.add(
          "The delay topic does not record purges, and the table has no record of them%s. If there were any, repeat those purges and undos before you start the replicas. The log lines 'The purge rules are now' show them."
              .formatted(copyTime().map(time -> " after " + time).orElse("")));
    }
    return limits;
  }

  List<String> ofSources(int lostSlices, PastResults results, long unverified) {
    List<String> limits = new ArrayList<>();
    if (lostSlices > 0) {
      limits.add(
          "%d slices are missing from S3 or corrupt. Their messages are restored only if the delay topic still has them, and a recovery with stopped replicas deletes their rows. If you have a backup of the bucket, restore it first."
              .formatted(lostSlices));
    }
    if (!results.unreadTopics().isEmpty()) {
      limits.add(
          "These topics cannot be read: %s. Without a target, its recent deliveries are repeated. Without the events or dead-letter topic, a rejected message or a late cancel can take effect. Check that they exist, and your Read and DescribeConfigs permissions."
              .formatted(String.join(", ", results.unreadTopics())));
    }
    if (unverified > 0) {
      limits.add(unverified(results, unverified));
    }
    return limits;
  }

  static String unverified(PastResults results, long messages) {
    return "%d overdue messages are not in their targets, but compaction or retention may have removed them there (%s). With --unverified restore, they are delivered, perhaps again and after a newer record of their key. With --unverified skip, those that never arrived are lost."
        .formatted(messages, String.join(", ", results.incompleteTargets()));
  }

  /**
   * Only a copy has the purge rules of a lost table, and the records that the topic has deleted.
   */
  boolean needsCopy() {
    return copyTime().isEmpty() && (start.isNew() || context.kafka().completeSince().isPresent());
  }

  private String retentionGap(Instant completeSince) {
    String deleted =
        "The delay topic has deleted records that were written before " + completeSince + ". ";
    String restore =
        "a copy of the table to %s and pass it as --restored-table.".formatted(context.restoreTo());
    Optional<Instant> copyTime = copyTime();
    if (copyTime.isEmpty()) {
      return deleted
          + "Their messages, cancels and series are lost unless the table has them. To get them"
          + " back, restore "
          + restore;
    }
    if (copyTime.get().isAfter(context.restoreTo().plus(RecoveryContext.MARGIN))) {
      return deleted
          + "The copy from about %s lacks those that were in the delay queue or already lost then. Unless only the table was deleted, restore %s"
              .formatted(copyTime.get(), restore);
    }
    return deleted
        + (completeSince.isAfter(copyTime.get())
                ? "The copy is from about %s. Messages and cancels that were written between"
                    + " these times are lost unless the table has them; send them again."
                : "The copy from about %s has them, except those that the replicas had not"
                    + " parked by then, or whose S3 object is gone.")
            .formatted(copyTime.get());
  }

  /** The frontier shows the time of a table's last tick. */
  private Optional<Instant> copyTime() {
    return (context.tableIsCopy() ? table : context.copy())
        .flatMap(copy -> PromotionStart.read(context, copy))
        .map(checkpoint ->
            Instant.ofEpochSecond(checkpoint.frontier().second())
                .minus(context.config().shortDelay().shortDelayMax()));
  }
}
