/** Scenarios for many records that are due in the same second. */
@NullMarked
package io.delayline.sim.feature.burst;

import org.jspecify.annotations.NullMarked;
