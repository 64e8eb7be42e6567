/**
 * Sends the bundles of a burst to a second queue, so that other records do not wait behind them.
 * Start with {@link BurstRouter}.
 */
@NullMarked
package io.delayline.feature.burst;

import org.jspecify.annotations.NullMarked;
