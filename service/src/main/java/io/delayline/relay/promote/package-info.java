/**
 * Moves parked rows to the delay queue shortly before they are due. In each period, the replica
 * that receives the tick raises the frontier and sends one assignment per shard. The replica that
 * receives an assignment promotes that shard's rows up to the frontier.
 *
 * <p>The table owns a row until SQS has acknowledged its bundle and the cursor has passed it. Ticks
 * and assignments are only triggers and may be lost or duplicated; all progress is in the
 * checkpoint. After a failure, the next assignment resumes at the cursor and duplicates at most one
 * page.
 */
@NullMarked
package io.delayline.relay.promote;

import org.jspecify.annotations.NullMarked;
