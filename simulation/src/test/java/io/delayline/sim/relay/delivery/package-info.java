/**
 * Scenarios for delivery: denied and throttled targets, expired records, and consumers' retries.
 */
@NullMarked
package io.delayline.sim.relay.delivery;

import org.jspecify.annotations.NullMarked;
