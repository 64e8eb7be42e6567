/** The simulated applications, which write messages, retries, cancels and series. */
@NullMarked
package io.delayline.sim.harness.workload;

import org.jspecify.annotations.NullMarked;
