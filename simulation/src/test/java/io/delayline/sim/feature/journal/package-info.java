/** Scenarios for the journal that replicas write for a later recovery. */
@NullMarked
package io.delayline.sim.feature.journal;

import org.jspecify.annotations.NullMarked;
