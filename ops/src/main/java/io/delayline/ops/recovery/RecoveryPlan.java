package io.delayline.ops.recovery;

import java.time.Instant;
import java.util.List;

/**
 * What a recovery has found and will do. It is also the JSON form.
 *
 * @param restoreTo the time to which a copy of the table should be restored
 * @param needsCopy whether a copy could restore more than this plan does
 * @param queueOnly whether only a lost queue is recovered, while the replicas run
 * @param sources the tables and topics that were read
 * @param messages the single messages to store again
 * @param possibleDuplicates the messages that may also be in the delay queue or have been delivered
 * @param unverified the overdue messages that their targets may have received and deleted again
 * @param series the number of series to check for their next occurrence
 * @param purges the ids of the purges that will be in effect
 * @param unrecoverable what may be lost, each with its fix
 */
public record RecoveryPlan(
    Instant damagedAt,
    Instant restoreTo,
    boolean needsCopy,
    boolean queueOnly,
    List<String> sources,
    long messages,
    long possibleDuplicates,
    long unverified,
    int series,
    List<String> purges,
    boolean replacesCheckpoint,
    boolean commitsOffsets,
    long estimatedSeconds,
    List<String> unrecoverable) {}
