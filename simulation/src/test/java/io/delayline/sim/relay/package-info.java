/**
 * Scenarios that involve several stages of the relay, such as crashes, handovers, overload and
 * wrong clocks. The subpackages have the scenarios of single stages.
 */
@NullMarked
package io.delayline.sim.relay;

import org.jspecify.annotations.NullMarked;
