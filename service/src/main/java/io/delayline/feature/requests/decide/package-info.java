/**
 * Writes cancel markers: alone, in batches or in packs. It starts at {@link CancelHandler}.
 *
 * <p>{@link CancelDecider} writes a marker, and then reads the watermark. The marker takes effect
 * only if its second was still open. The result thus depends on the table rather than on clocks, is
 * the same on every replica, and is final. While the table is unavailable, cancels wait.
 */
@NullMarked
package io.delayline.feature.requests.decide;

import org.jspecify.annotations.NullMarked;
