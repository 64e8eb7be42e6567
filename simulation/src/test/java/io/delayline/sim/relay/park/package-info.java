/** Scenarios for parking records in the table and promoting them to the queue. */
@NullMarked
package io.delayline.sim.relay.park;

import org.jspecify.annotations.NullMarked;
