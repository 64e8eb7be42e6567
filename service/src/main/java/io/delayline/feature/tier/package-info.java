/**
 * The optional S3 tier. DynamoDB remains the schedule, and S3 holds the bytes of parked records.
 *
 * <ol>
 *   <li>{@link TieredRowPacker} writes one flush of intake as an object, and returns rows that
 *       refer to its slices.
 *   <li>Promotion sends these references to the delay queue, joined by {@link
 *       SliceReferenceBatcher}. It never calls S3.
 *   <li>The drain passes them to {@link SliceResolver}, which reads the slices and enqueues or
 *       parks their records.
 * </ol>
 *
 * <p>{@link SliceSchedule} explains when each step happens. A reference changes owner exactly as a
 * bundle does. Objects are immutable, and only lifecycle rules delete them.
 */
@NullMarked
package io.delayline.feature.tier;

import org.jspecify.annotations.NullMarked;
