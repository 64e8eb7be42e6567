/**
 * Runs without a script: a {@link CombinedRun} derives the features, the workload and the faults
 * from a seed.
 */
@NullMarked
package io.delayline.sim.combined;

import org.jspecify.annotations.NullMarked;
