/**
 * Decides which remote calls fail or are slow, and describes each failure as a {@link Disruption}
 * for the oracles.
 */
@NullMarked
package io.delayline.sim.harness.fault;

import org.jspecify.annotations.NullMarked;
