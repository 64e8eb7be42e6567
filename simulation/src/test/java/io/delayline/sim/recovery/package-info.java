/**
 * Runs {@code delayline recover} after an {@link Incident} has damaged a simulated installation.
 */
@NullMarked
package io.delayline.sim.recovery;

import org.jspecify.annotations.NullMarked;
