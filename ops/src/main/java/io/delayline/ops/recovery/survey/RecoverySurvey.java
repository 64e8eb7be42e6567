package io.delayline.ops.recovery.survey;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a recovery has read, as plain values. {@code RecoveryPlanner} turns it into the plan.
 *
 * @param sources the tables and topics that were read
 * @param topicSince the delay topics may have deleted records that were written earlier
 */
public record RecoverySurvey(
    Mode mode,
    List<String> sources,
    PromotionStart start,
    PurgeRecovery purges,
    Messages messages,
    int series,
    List<String> gapsInSeries,
    Optional<String> doubtAboutSeries,
    Optional<Instant> topicSince) {
  /**
   * The missing single messages.
   *
   * @param arriving those that are restored, and not known to be cancelled or purged
   * @param vanished those that their sources have deleted before they could be restored
   * @param withoutContent the large ones of which the sources have only a reference
   * @param incompleteTargets the targets that may have deleted the unverified ones
   * @param overdueFrom the earliest due time before the cutoff whose message has not arrived
   */
  public record Messages(
      long arriving,
      long unverified,
      long vanished,
      int withoutContent,
      int lostSlices,
      List<String> unreadTopics,
      List<String> incompleteTargets,
      List<String> doubtsAboutSettings,
      Optional<Instant> overdueFrom) {
    /**
     * Combines these findings with those of a later search, whose message counts already include
     * the earlier ones.
     */
    public Messages followedBy(Messages later) {
      return new Messages(
          later.arriving,
          later.unverified,
          later.vanished,
          later.withoutContent,
          Math.max(lostSlices, later.lostSlices),
          union(unreadTopics, later.unreadTopics),
          union(incompleteTargets, later.incompleteTargets),
          union(doubtsAboutSettings, later.doubtsAboutSettings),
          later.overdueFrom.or(() -> overdueFrom));
    }

    public String describeUnverified() {
      return "%d overdue messages are not in their targets, but compaction or retention may have removed them there (%s). With --unverified restore, they are delivered, perhaps again and after a newer record of their key. With --unverified skip, those that never arrived are lost."
          .formatted(unverified, String.join(", ", incompleteTargets));
    }

    private static List<String> union(List<String> first, List<String> second) {
      return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
  }

  /** What only one kind of recovery finds. */
  public sealed interface Mode {}

  /**
   * The findings about a lost queue.
   *
   * @param writtenFrom the timestamp from which records may have been in the queue
   * @param counted the messages due soon after the damage, by the replicas' approximate counts
   * @param found the messages of the same time that the sources have
   * @param lacksRows whether the delay topic has confirmed that the table lacks many of them
   */
  public record QueueOnly(
      boolean searchesFurther, Instant writtenFrom, long counted, long found, boolean lacksRows)
      implements Mode {}

  /**
   * The findings of a full comparison.
   *
   * @param copyTime empty without a copy that has a checkpoint
   * @param isTableLost whether the table is missing, or is itself the copy
   * @param repeats the further deliveries that a new checkpoint or new offsets can cause
   * @param requests the requests that the table lacks
   * @param readingTime the time in which each source was read once
   */
  public record Full(
      Optional<Instant> copyTime,
      boolean isTableLost,
      boolean offsetsExpired,
      Optional<String> doubtAboutOffsets,
      long repeats,
      long requests,
      Duration readingTime)
      implements Mode {}
}
