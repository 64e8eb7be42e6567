/**
 * Simulated time, threads and processes. {@link EventScheduler} runs one thread at a time, in an
 * order that the seed determines.
 */
@NullMarked
package io.delayline.sim.harness.engine;

import org.jspecify.annotations.NullMarked;
