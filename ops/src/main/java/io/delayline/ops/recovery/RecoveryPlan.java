package io.delayline.ops.recovery;

import java.time.Instant;
import java.util.List;

/**
 * What a recovery has found and will do. It is also the JSON form.
 *
 * @param restoreTo the time to which a copy of the table should be restored
 * @param sources the tables and topics that were read
 * @param messages the single messages to store again
 * @param possibleDuplicates the messages that may also be in the delay queue or have been delivered
 * @param series the number of series to check for their next occurrence
 * @param purges the ids of the purges that will be in effect
 * @param unrecoverable what may be lost, each with its fix
 */
public record RecoveryPlan(
    Instant damagedAt,
    Instant restoreTo,
    List<String> sources,
    long messages,
    long possibleDuplicates,
    int series,
    List<String> purges,
    boolean replacesCheckpoint,
    boolean commitsOffsets,
    List<String> unrecoverable) {}
