/** Scenarios for receiving from the queue: its cost, its rate, its leases and its memory. */
@NullMarked
package io.delayline.sim.relay.drain;

import org.jspecify.annotations.NullMarked;
