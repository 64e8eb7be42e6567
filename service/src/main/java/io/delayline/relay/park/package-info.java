/**
 * Stores bundles that are due beyond the delay queue's limit as table rows, partitioned by due
 * second and shard.
 *
 * <p>Bundles come from intake and from the drain. The caller owns a message until its row is
 * written and has passed the {@code LateWriteCheck}, or until the delay queue has acknowledged it
 * instead. When the table throttles or fails, bundles overflow to the delay queue and are routed
 * again when received.
 */
@NullMarked
package io.delayline.relay.park;

import org.jspecify.annotations.NullMarked;
