/**
 * Cancels messages wherever they wait, using markers stored in the table under their due second.
 *
 * <ul>
 *   <li>Before delivering, {@link CachedShard} closes the due second by raising the cancel
 *       watermark, and then reads the second's markers once.
 *   <li>To cancel, {@link CancelDecider} writes a marker, and then reads the watermark. The marker
 *       takes effect only if its second was still open.
 * </ul>
 *
 * <p>With {@link CancelLogWriter}, many markers share one item of a log, which is decided like one
 * marker. {@link CancelLog} moves them to their seconds, and {@link UnmovedMarkers} reads the rest.
 *
 * <p>Both sides write before they read, so no reader misses an effective marker. The result depends
 * on the table rather than on clocks, is the same on every replica and is final. While the table is
 * unavailable, cancels and cancellable messages wait.
 */
@NullMarked
package io.delayline.feature.requests.cancel;

import org.jspecify.annotations.NullMarked;
