/**
 * Sets up and runs a simulation. A test scripts a {@link Scenario}, whose {@link SimEnvironment}
 * connects the replicas to the engine, fakes, faults and oracles of the subpackages.
 */
@NullMarked
package io.delayline.sim.harness;

import org.jspecify.annotations.NullMarked;
