package io.delayline.ops.recovery.plan;

import java.time.Instant;
import java.util.List;

/**
 * What a recovery has found and will do. It is also the JSON form.
 *
 * @param restoreTo the time to which a copy of the table should be restored
 * @param needsCopy whether a copy could restore more than this plan does
 * @param queueOnly whether only a lost queue is recovered, while the replicas run
 * @param searchesFurther whether the whole table and topic have yet to be searched
 * @param sources the tables and topics that were read
 * @param messages the single messages to store again, except those known to be cancelled or purged
 * @param possibleDuplicates the most deliveries of single messages beyond their first
 * @param unverified the overdue messages that their targets may have received and deleted again
 * @param series the number of series to check for their next occurrence
 * @param purges the ids of the purges that will be in effect
 * @param unrecoverable the warnings and the gaps, each with its fix
 * @param gaps what no source covers; the recovery is incomplete if there is any
 */
public record RecoveryPlan(
    Instant damagedAt,
    Instant restoreTo,
    boolean needsCopy,
    boolean queueOnly,
    boolean searchesFurther,
    List<String> sources,
    long messages,
    long possibleDuplicates,
    long unverified,
    int series,
    List<String> purges,
    boolean replacesCheckpoint,
    boolean commitsOffsets,
    long estimatedSeconds,
    List<String> unrecoverable,
    List<String> gaps) {}
