/**
 * Scenarios for reading the delay topics: urgent records behind bulk work, records that are read
 * again, and each topic's allowed targets.
 */
@NullMarked
package io.delayline.sim.relay.intake;

import org.jspecify.annotations.NullMarked;
